import type { Schema } from '../api/types';

export type Item = Schema<'PointFilesItem'>;

/** Characters that hide or reorder text. U+FFFD stands for bytes that are not UTF-8. */
const UNSAFE = /[\p{Cc}\p{Bidi_Control}\u2028\u2029\uFFFD]/gu;

/** File names are untrusted, so such characters are shown as escapes. */
export function printable(name: string): string {
  return name.replace(UNSAFE, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Whether the path can be a word of a command that is pasted into a terminal. */
export function isPastable(path: string): boolean {
  return printable(path) === path;
}

export function isBelow(path: string, directory: string): boolean {
  return path.startsWith(directory + '/');
}

/** `--only` refuses a path inside another one, so a directory replaces what was selected in it. */
export function toggled(selected: string[], path: string): string[] {
  return selected.includes(path)
    ? selected.filter((each) => each !== path)
    : [...selected.filter((each) => !isBelow(each, path)), path];
}

/** The directories from the root to this one. */
export function ancestry(directory: string): { name: string; path: string }[] {
  const names = directory.split('/').filter(Boolean);
  const below = names.map((name, index) => ({
    name,
    path: '/' + names.slice(0, index + 1).join('/'),
  }));
  return [{ name: '/', path: '/' }, ...below];
}

/** Lists the first directory that is replicated or offers a choice, starting at the root. */
export async function firstListing(
  list: (path: string) => Promise<Schema<'PointFiles'>>,
  replicated: string[],
  path = '/',
): Promise<Schema<'PointFiles'> & { path: string }> {
  const listing = await list(path);
  const [first, second] = listing.files;
  return first?.type === 'directory' && !second && !replicated.includes(path)
    ? firstListing(list, replicated, first.path)
    : { ...listing, path };
}
