import type { Schema } from '../api/types';
import { expect, test } from 'vitest';
import { example } from '../live/moduleView.fixture';
import { hasDiverged, heartbeatOf, replicationOf } from './links';
import { summaryOf } from './summary';
import { disagreementsOf, groupsOf, verdictOf } from './verdict';

const mirror = (...sides: Parameters<typeof example>[1][]) => example('mirror', ...sides);

function matter(code: string, others: Partial<Schema<'ClusterStatusFinding'>> = {}) {
  const texts = { what: '', cause: '', title: code, manual: '', since: '', severity: '' };
  const subject = { id: code, code, module: '', node: '', item: '' };
  return {
    ...texts,
    ...subject,
    level: 'attention',
    steps: [],
    parameters: {},
    expected: false,
    ...others,
  };
}

function verdict({ status, view }: ReturnType<typeof example>, isStale = false) {
  return verdictOf({ status, modules: [view], disagreements: disagreementsOf(view), isStale }).key;
}

test('all is well only while the report is current', () => {
  expect(verdict(mirror('PRIM Ready', 'SECOND Ready'))).toBe('well');
  expect(verdict(mirror('PRIM Ready', 'SECOND Ready'), true)).toBe('stale');
  const overtaken = { state: 'STOP NotReady', reported: 'SECOND Ready' };
  expect(verdict(mirror('PRIM Ready', overtaken))).toBe('checking');
  expect(verdict(mirror('PRIM Ready', { state: 'SECOND Ready', link: 'cut off' }))).toBe('silent');
});

test('a module is not down if the events already show its new primary', () => {
  const between = (state: string) => {
    const facts = mirror('SECOND Ready', { state, reported: 'SECOND Ready' });
    const matters = [matter('TAKING_OVER', { level: 'down', module: 'db' })];
    return verdict({ ...facts, status: { ...facts.status, level: 'down', matters } });
  };
  expect(between('SECOND Ready')).toBe('down');
  expect(between('PRIM Ready')).toBe('checking');
});

test('a failed start script shows on the card', () => {
  for (const facts of [mirror('PRIM Ready', 'SECOND Ready'), example('light', 'UP Ready')]) {
    const view = { ...facts.view, hasFailedStart: true };

    expect(summaryOf(view)).toMatchObject({ key: 'failedStart', tone: 'warning' });
  }
});

test('a module that was running on a lost node is the headline', () => {
  expect(verdict(example('light', { state: 'UP Ready', link: 'lost' }))).toBe('maybeDown');
  const stopped = example('light', { state: 'STOP NotReady', link: 'lost' });
  expect(verdict(stopped)).toBe('silent');
  expect(summaryOf(stopped.view).key).toBe('stoppedWhenLost');
});

test('a disagreement is the headline, but a last known state is none', () => {
  const deaf = { state: 'ALONE Ready', resources: { 'state.remote': 'UNKNOWN Unknown' } };
  expect(verdict(mirror(deaf, 'WAIT NotReady'))).toBe('disagreement');
  expect(verdict(mirror(deaf, deaf))).toBe('splitBrain');
  expect(disagreementsOf(mirror(deaf, 'STOP NotReady').view)).toEqual([]);
  expect(summaryOf(mirror(deaf, { state: 'PRIM Ready', link: 'lost' }).view)).toMatchObject({
    key: 'peerUnreachable',
    active: ['node1'],
  });
});

test('a role does not prove that the application runs', () => {
  const { view } = mirror('PRIM Ready', 'SECOND Ready');
  expect(summaryOf(view).key).toBe('protected');
  expect(summaryOf({ ...view, level: 'attention' }).key).toBe('withProblem');
  expect(summaryOf({ ...view, report: { serving: [], safe: true } }).key).toBe('failing');
  expect(summaryOf({ ...view, report: { serving: ['node1'], safe: false } }).key).toBe('unsafe');
});

test('two copies are up to date only while the nodes are paired', () => {
  expect(hasDiverged(mirror('PRIM Ready', 'SECOND Ready').view)).toBe(false);
  expect(hasDiverged(mirror('ALONE Ready', 'ALONE Ready').view)).toBe(true);
  const outdated = { state: 'STOP NotReady', copy: 'old' };
  expect(hasDiverged(mirror('ALONE Ready', outdated).view)).toBe(false);
});

test('a resync has a direction and the progress that its source reports', () => {
  const resources = { 'rfs.rei_progress': '42%', 'rfs.rei_eta': '-' };
  const { view } = mirror('SECOND Transient', { state: 'ALONE Ready', resources });
  expect(replicationOf(view)).toEqual({
    key: 'resync',
    tone: 'info',
    source: 'node2',
    percent: 42,
  });
});

test('a heartbeat is judged by both nodes, unless one is stopped', () => {
  const hears = (value: string) => ({ state: 'ALONE Ready', resources: { 'heartbeat.a': value } });
  const beat = (...sides: Parameters<typeof mirror>) =>
    heartbeatOf(mirror(...sides).view, 'heartbeat.a');
  expect(beat(hears('up'), hears('down'))).toMatchObject({ key: 'oneWay', node: 'node2' });
  expect(beat(hears('down'), { ...hears('up'), link: 'lost' }).key).toBe('down');
  expect(beat(hears('up'), hears('up')).key).toBe('up');
  expect(beat(hears('up'), { ...hears('up'), link: 'lost' }).key).toBe('unknown');
  expect(beat(hears('down'), 'STOP NotReady').key).toBe('idle');
});

test('a missing module is a step of the setup, unless there is a real problem too', () => {
  const { status } = mirror('STOP NotReady', 'STOP NotReady');
  const problem = matter('NODE_UNREACHABLE');
  const setup = matter('NO_MODULE');
  const verdictWith = (...matters: typeof status.matters) =>
    verdictOf({
      status: { ...status, level: 'attention', modules: [], matters },
      modules: [],
      disagreements: [],
      isStale: false,
    });
  expect(verdictWith(setup).key).toBe('setup');
  expect(verdictWith(setup, problem)).toMatchObject({ key: 'attention', count: 1 });
  expect(verdictWith(matter('RESYNCING', { expected: true })).key).toBe('planned');
});

test('a consequence is listed under its cause, and gives the group its level', () => {
  const cause = matter('CHECKER_DOWN');
  const effect = matter('MIRROR_STOPPED', { level: 'down', causedBy: cause.id });
  expect(groupsOf([effect, cause])).toEqual([{ cause, effects: [effect], worst: effect }]);
});
