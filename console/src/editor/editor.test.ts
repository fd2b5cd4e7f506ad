import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { diffRows } from './diffRows';
import { difference, rangeOf } from './positions';

it('marks the word at a finding, even if the text has become shorter', () => {
  const doc = Text.of(['<a', '  name="v"/>']);
  expect(rangeOf(doc, { line: 1, column: 1 })).toEqual({ from: 0, to: 2 });
  expect(rangeOf(doc, { line: 2, column: 3 })).toEqual({ from: 5, to: 9 });
  expect(rangeOf(doc, { line: 9, column: 99 })).toEqual({ from: doc.length, to: doc.length });
});

it('finds the smallest replacement', () => {
  expect(difference('aa', 'aa')).toBeUndefined();
  expect(difference('aa', 'aaa')).toEqual({ from: 2, to: 2, insert: 'a' });
  expect(difference('abc', 'ac')).toEqual({ from: 1, to: 2, insert: '' });
});

it('numbers the lines of a diff and marks the changed words', () => {
  const rows = diffRows('a\nport 1\nz\n', 'new\na\nport 2\nz\n').flat();
  const shown = rows.map(
    ({ kind, line, pieces }) =>
      `${kind} ${line} ${pieces.map((p) => (p.isChanged ? `[${p.text}]` : p.text)).join('')}`,
  );
  expect(shown).toEqual([
    'added 1 new',
    'same 2 a',
    'removed 2 port [1]',
    'added 3 port [2]',
    'same 4 z',
  ]);
});
