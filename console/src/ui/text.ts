/** Ends a message of the product with a period. Its first word may be a name, so it stays as it is. */
export function sentence(text: string): string {
  return /[.?!:]$/.test(text) ? text : text + '.';
}

const COMMON_WORD =
  /^(the|an?|this|that|there|its?|no|nothing|only|if|cannot|first|run|use|see|check|choose|correct|change|give|start|stop|try|wait|add|remove)\s/;

/** Begins a message of the product with a capital, unless its first word may be a name. */
export function capitalized(text: string): string {
  return text.replace(COMMON_WORD, (word) => word.charAt(0).toUpperCase() + word.slice(1));
}
