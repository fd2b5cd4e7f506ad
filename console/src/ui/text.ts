/** Ends a message of the product with a period. Its first word may be a name, so it stays as it is. */
export function sentence(text: string): string {
  return /[.?!:]$/.test(text) ? text : text + '.';
}
