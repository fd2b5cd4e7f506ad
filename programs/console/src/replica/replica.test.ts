import { expect, test } from 'vitest';
import { obstacleTo } from '../actions/action';
import type { Schema } from '../api/types';
import { moduleNames, moduleView, needsFirstStart, nodeNames } from '../live/moduleView';
import { example } from '../live/moduleView.fixture';
import { summaryOf } from '../monitoring/summary';
import { lastRecovery } from './recovery';
import { formOf, invalidNumbers, wordsOf } from './settings';
import { streamOf } from './state';
import { nearest, timelineOf } from './timeline';

const LIVE = { cluster: {}, loaded: true };
const LAYOUT = { mode: 'mirror', nodes: ['node1', 'node2', 'node3'] } as Schema<'LayoutModule'>;
const LOST = { state: '', link: 'lost' } as const;

function statusWith(state: string, ...sides: Parameters<typeof example>[1][]) {
  return {
    ...example('mirror', ...sides).status,
    replicas: [{ module: 'db', node: 'node3', state }],
  };
}

test('a lost replica is not taken for a node of the pair', () => {
  const view = moduleView('db', statusWith('streaming', 'ALONE Ready', LOST, LOST), LIVE, LAYOUT);
  expect(nodeNames(view.nodes)).toEqual(['node1', 'node2']);
  expect(view.replica && streamOf(view.replica).key).toBe('unknown');
});

test('the pair of a promoted replica cannot be started, even on new servers', () => {
  const fresh = { state: 'STOP NotReady', copy: 'new' };
  const view = moduleView('db', statusWith('promoted', fresh, fresh), LIVE);
  expect(summaryOf(view).key).toBe('promoted');
  expect(needsFirstStart(view)).toBe(false);
  for (const kind of ['start', 'startAll', 'primforce', 'repair'] as const) {
    expect(obstacleTo({ kind, module: 'db', node: 'node1' }, view)).toBe('promoted');
  }
});

test('a module stays visible when only its replica is left', () => {
  const status = { ...statusWith('idle', LOST, LOST), modules: [] };
  expect(moduleNames(status, LIVE)).toEqual(['db']);
  expect(summaryOf(moduleView('db', status, LIVE)).key).toBe('unknown');
});

test('the module on a promoted replica has no second node', () => {
  const status = statusWith('promoted', LOST, LOST, 'ALONE Ready');
  status.modules = status.modules.map((each) => ({ ...each, module: 'db-replica' }));
  expect(nodeNames(moduleView('db-replica', status, LIVE, LAYOUT).nodes)).toEqual(['node3']);
  expect(moduleView('db', status, LIVE).replica?.runsApplication).toBe(true);
  expect(moduleNames(status, LIVE)).toEqual(['db', 'db-replica']);
  expect(moduleNames({ ...statusWith('idle'), modules: status.modules }, LIVE)).toEqual(['db']);
});

test('empty fields clear the address and the bandwidth limit, but keep the store', () => {
  const form = formOf(undefined, 'node3');
  expect(wordsOf(form).join(' ')).toBe(
    '--address none --bandwidth 0 --keep-hours 48 --compression on',
  );
  expect(wordsOf({ ...form, address: 'a, b' }).join(' ')).toContain('--address a --address b');
  expect(invalidNumbers({ ...form, size: '1.5' })).toEqual(['size']);
});

test('the timeline has room for the last minutes, and tolerates a clock that is ahead', () => {
  const times = ['2027-01-03T12:00:09Z', '2027-01-03T11:55:00Z', '2027-01-01T12:00:00Z'];
  const { place } = timelineOf(times, Date.parse('2027-01-03T12:00:00Z'), true);
  const points = times.map((time) => ({ time, x: place(time) }));
  expect(points.map(({ x }) => Math.round(x))).toEqual([100, 78, 0]);
  expect(nearest(points, 60)).toBe(times[1]);
});

test('the axis has round times that do not crowd each other, over any span', () => {
  const now = Date.parse('2027-01-03T12:07:13Z');
  for (const seconds of [5, 600, 48 * 3600, 31 * 86400]) {
    const { ticks } = timelineOf([new Date(now - seconds * 1000).toISOString()], now, true);
    const gaps = ticks.map(({ x }, index) => (ticks[index + 1]?.x ?? 100) - x);
    expect(Math.min(...gaps)).toBeGreaterThan(9);
  }
  const { ticks } = timelineOf(['2027-01-01T12:00:00Z'], now, true);
  expect(ticks[0]).toEqual({ x: 0, day: '2027-01-01', clock: '12:00' });
  expect(ticks[1]?.clock).toMatch(/:00$/);
});

test('the tab shows the last recovery that included its module, for a day', () => {
  const job = (id: number, node: string, operation: string, module = '') =>
    ({
      id,
      node,
      operation,
      module,
      author: '',
      state: 'FAILED',
      started: '',
      ended: '2027-01-08T12:00:00Z',
    }) as const;
  const jobs = [
    job(5, 'node1', 'replica add', 'db'),
    job(4, 'node4', 'replica promote-all'),
    job(3, 'node1', 'replica restore', 'web'),
    job(2, 'node3', 'replica failback-all'),
    job(1, 'node3', 'replica promote', 'db'),
  ];
  const last = (module: string, now: string) =>
    lastRecovery(jobs, module, 'node3', Date.parse(now))?.id;
  expect(last('db', '2027-01-09T00:00:00Z')).toBe(2);
  expect(last('web', '2027-01-09T00:00:00Z')).toBe(3);
  expect(last('db', '2027-01-10T00:00:00Z')).toBeUndefined();
});
