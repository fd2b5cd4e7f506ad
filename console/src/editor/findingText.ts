import type { Schema } from '../api/types';
import { sentence } from '../ui/text';

export type Finding = Schema<'ConfigFinding'>;

/** A finding as sentences. The correction gets no period, because it may end with a command. */
export function wordsOf({ what, why, correction }: Finding, isAtField = false) {
  const subject = isAtField ? what.replace(/ for the attribute \w+( of <\w+>)?/, '') : what;
  return {
    what: sentence(withCapital(subject)),
    why: why && sentence(withCapital(withLines(why))),
    correction: withLines(correction),
  };
}

/** A first word such as action="wait" is XML, and keeps its spelling. */
function withCapital(text: string): string {
  return text.replace(/^[a-z](?=[a-z]*[ :])/, (letter) => letter.toUpperCase());
}

/** The product writes a position as LINE:COLUMN, which reads like a time of day. */
function withLines(text: string): string {
  return text.replace(/\b(at|since) (\d+):\d+(?![\w:])/g, '$1 line $2');
}
