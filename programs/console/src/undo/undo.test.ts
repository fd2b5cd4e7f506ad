import { expect, test } from 'vitest';
import type { NodeJob } from '../actions/jobs';
import { lastRestore, type Recovery, wordsOfRecovery } from '../replica/recovery';
import { optionWords } from '../replica/settings';
import { ancestry, firstListing, isPastable, printable, toggled } from './files';
import { formOf, isPointName, movesStore, optionsOf, reachOf } from './history';

const PLAN = { module: 'db', node: 'node2', directory: '/store', keepHours: 24, maxGibibytes: 9 };

test('a name cannot hide or reorder text, or send control characters to a terminal', () => {
  expect(printable('a\nb\u001b[2J\u202Etxt.exe')).toBe('a\\u000ab\\u001b[2J\\u202etxt.exe');
  expect(['/a\nb', '/a\u0003', '/a\u202E', '/caf\uFFFD'].filter(isPastable)).toEqual([]);
  expect(["/it's $(a) <b>", '/été/日本'].every(isPastable)).toBe(true);
});

test('a selected directory replaces what was selected in it', () => {
  expect(toggled(['/a/b/c', '/a/bc'], '/a/b')).toEqual(['/a/bc', '/a/b']);
  expect(toggled(['/a/bc', '/a/b'], '/a/b')).toEqual(['/a/bc']);
});

test('each ancestor of a directory can be opened', () => {
  expect(ancestry('/srv/www').map(({ path }) => path)).toEqual(['/', '/srv', '/srv/www']);
  expect(ancestry('/')).toHaveLength(1);
});

test('browsing begins at the replicated directory, or where there is a choice', async () => {
  const tree: Record<string, string[]> = {
    '/': ['/a'],
    '/a': ['/a/b'],
    '/a/b': ['/a/b/c', '/a/b/d'],
  };
  const list = async (directory: string) => ({
    point: '',
    truncated: false,
    files: (tree[directory] ?? []).map((path) => ({
      path,
      type: 'directory',
      bytes: 0,
      modified: '',
    })),
  });
  expect((await firstListing(list, ['/a'])).path).toBe('/a');
  expect((await firstListing(list, ['/a/b/c', '/a/b/d'])).path).toBe('/a/b');
});

test('an empty size removes the limit, and other empty fields keep their values', () => {
  const words = (form: ReturnType<typeof formOf>) => optionWords(optionsOf(form)).join(' ');
  expect(words(formOf(PLAN))).toBe('--store /store --size 9 --keep-hours 24');
  expect(words({ node: 'node2', store: ' ', size: '', keepHours: '' })).toBe('--size 0');
});

test('only another node or directory leaves the recovery points behind', () => {
  const form = formOf(PLAN);
  expect(movesStore({ ...form, store: '', size: '20' }, PLAN)).toBe(false);
  expect(movesStore({ ...form, store: '/other' }, PLAN)).toBe(true);
  expect(movesStore({ ...form, node: 'node1' }, PLAN)).toBe(true);
});

test('a name cannot be taken for a time or an option', () => {
  expect(['before-1.2_b', '20m', '--yes', '', 'a b', 'a'.repeat(65)].filter(isPointName)).toEqual([
    'before-1.2_b',
  ]);
});

test('a source that cannot be read is not reported as empty or off', () => {
  expect([reachOf(false), reachOf(true), reachOf(true, [])].map(({ key }) => key)).toEqual([
    'off',
    'unknown',
    'empty',
  ]);
  const time = '2027-01-03T12:30:00+02:00';
  expect(reachOf(true, [time, '2027-01-03T11:00:00Z'])).toEqual({ key: 'oldest', time });
});

test('each source has its own command', () => {
  const command = (recovery: Recovery) => wordsOfRecovery(recovery).slice(1).join(' ');
  const target = { node: 'node1', module: 'db', point: 'P' };
  expect(command({ ...target, source: 'point', kind: 'rollback' })).toBe(
    'point rollback -m db --at P',
  );
  expect(command({ ...target, source: 'backup', kind: 'restore' })).toBe('backup restore -m db P');
  expect(command({ ...target, kind: 'restore' })).toBe('replica restore -m db --at P');
  expect(command({ node: 'node3', kind: 'promote-all' })).toBe('replica promote-all');
});

test('the tab shows the last rollback or restore of its module', () => {
  const jobs = [
    { id: 4, module: 'db', operation: 'point create' },
    { id: 3, module: 'web', operation: 'backup restore' },
    { id: 2, module: 'db', operation: 'point rollback' },
    { id: 1, module: 'db', operation: 'replica restore' },
  ] as NodeJob[];
  expect(['db', 'web', 'wiki'].map((module) => lastRestore(jobs, module, 0)?.id)).toEqual([
    2,
    3,
    undefined,
  ]);
});
