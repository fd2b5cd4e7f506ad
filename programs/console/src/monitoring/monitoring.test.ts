import { expect, test } from 'vitest';
import { example, matter } from '../live/moduleView.fixture';
import { checkersOf, hasDiverged, hasVirtualIps, heartbeatOf, replicationOf } from './links';
import { summaryOf } from './summary';
import { incidentsOf, occurrencesIn, siteLossesIn } from './incidents';
import { sharedSteps, sharedText, sharedWhat } from './shared';
import { groupsOf, isOvertaken, type Matter, verdictOf } from './verdict';

const mirror = (...sides: Parameters<typeof example>[1][]) => example('mirror', ...sides);

function verdictWith(...matters: Matter[]) {
  const { status } = mirror('PRIM Ready', 'SECOND Ready');
  return verdictOf({ ...status, level: matters[0]?.level ?? 'well', matters }, false);
}

test('all is well only while the connection is current', () => {
  expect(verdictWith().key).toBe('well');
  expect(verdictOf(mirror('PRIM Ready', 'SECOND Ready').status, true).key).toBe('stale');
});

test('a report that all is well does not outlast the loss of the primary', () => {
  const lost = mirror({ state: 'PRIM Ready', link: 'cut off' }, 'SECOND Ready');
  expect(isOvertaken(lost.status, [lost.view])).toBe(true);
  const paired = mirror('PRIM Ready', 'SECOND Ready');
  expect(isOvertaken(paired.status, [paired.view])).toBe(false);
});

test('a problem needs no code in the console, and counts once with its consequences', () => {
  const cause = matter('NEW_CODE');
  const effect = matter('NEW_EFFECT', { causedBy: cause.id, title: 'db is on fire' });
  expect(verdictWith(cause, effect)).toMatchObject({ key: 'attention', count: 1 });
  expect(verdictWith({ ...effect, level: 'down' }, cause)).toMatchObject({
    tone: 'danger',
    worst: [{ title: effect.title }],
  });
});

test('a requested transition is no alarm', () => {
  expect(verdictWith(matter('TAKING_OVER', { level: 'down', expected: true })).tone).toBe('info');
  expect(summaryOf(mirror('SECOND Ready', 'SECOND Ready').view).tone).toBe('info');
});

test('the virtual IP address is where a node reports it', () => {
  const has = (state: string, value: string) => ({ state, resources: { 'vip.assigned': value } });
  const { view } = mirror(
    has('PRIM Ready', 'no'),
    has('SECOND Transient', 'yes'),
    has('STOP NotReady', 'yes'),
    'PRIM Ready',
  );
  expect(view.nodes.map(hasVirtualIps)).toEqual([false, true, false, undefined]);
});

test('a card lists the active checkers, the failing ones first', () => {
  const resources = { 'ping.a': 'up', 'tcp.b': 'down', 'tcp.c': 'init', 'heartbeat.a': 'up' };
  const { view } = mirror(
    { state: 'ALONE Ready', resources },
    { state: 'STOP NotReady', resources },
  );
  expect(view.nodes.map((node) => checkersOf(node).map(({ name }) => name))).toEqual([
    ['tcp.b', 'ping.a'],
    [],
  ]);
});

test('a resync does not begin with the 100 % of the previous one', () => {
  const { view } = mirror('SECOND Transient', {
    state: 'ALONE Ready',
    resources: { 'rfs.rei_progress': '100%' },
  });
  expect(replicationOf(view).percent).toBeUndefined();
});

test('a failed start script shows on the card', () => {
  for (const facts of [mirror('PRIM Ready', 'SECOND Ready'), example('light', 'UP Ready')]) {
    const view = { ...facts.view, hasFailedStart: true };

    expect(summaryOf(view)).toMatchObject({ key: 'failedStart', tone: 'warning' });
  }
});

test('a card does not take the last state of a lost node for the current one', () => {
  const stopped = example('light', { state: 'STOP NotReady', link: 'lost' });
  expect(summaryOf(stopped.view).key).toBe('stoppedWhenLost');
  expect(
    summaryOf(mirror('ALONE Ready', { state: 'PRIM Ready', link: 'lost' }).view),
  ).toMatchObject({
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
  const problem = matter('NODE_UNREACHABLE');
  const setup = matter('NO_MODULE', { expected: true });
  expect(verdictWith(setup).key).toBe('setup');
  expect(verdictWith(setup, problem)).toMatchObject({ key: 'attention', count: 1 });
  expect(verdictWith(matter('CHANGING_STATE', { expected: true })).key).toBe('planned');
  expect(verdictWith(matter('NEVER_STARTED', { expected: true })).key).toBe('unprotected');
});

test('a consequence is listed under its cause, and gives the group its level', () => {
  const cause = matter('CHECKER_DOWN');
  const effect = matter('MIRROR_STOPPED', { level: 'down', causedBy: cause.id });
  const note = matter('ACKNOWLEDGED', { level: 'well', item: cause.id });
  expect(groupsOf([effect, note, cause])).toEqual([
    { cause: [cause], effects: [[effect]], worst: effect, notes: [note] },
  ]);
});

const inModules = (code: string, others: (module: string) => Partial<Matter>) =>
  ['db', 'web'].map((module) => matter(code, { id: code + module, module, ...others(module) }));

test('the same consequence in several modules is listed once', () => {
  const dead = matter('NODE_UNREACHABLE');
  const effects = inModules('HEARTBEAT_MISSING', (module) => ({
    causedBy: dead.id,
    what: `no heartbeat from node1 for ${module === 'db' ? 12 : 9} s`,
  }));
  expect(groupsOf([dead, ...effects]).flatMap((each) => each.effects.map(sharedWhat))).toEqual([
    'no heartbeat from node1 for 9–12 s',
  ]);
  expect(groupsOf(inModules('PORT', (module) => ({ what: `port ${module.length}` })))).toHaveLength(
    2,
  );
  expect(verdictWith(...inModules('STOPPED', () => ({}))).count).toBe(1);
  expect(sharedText(['2027-01-05 06:00:09', '2027-01-05 06:00:01'])).toBe(
    '2027-01-05 06:00:01–06:00:09',
  );
});

test('the promotion of all replicas comes first, and once', () => {
  const step = (command: string) => ({ when: '', node: 'node3', command });
  const lost = inModules('REPLICA_WITHOUT_PAIR', (module) => ({
    steps: [step('safekit replica promote-all'), step(`safekit replica promote -m ${module}`)],
  }));
  const [first] = groupsOf([matter('NODE_UNREACHABLE'), ...lost]);
  expect(first && sharedSteps(first.cause)).toEqual([step('safekit replica promote-all')]);
});

test('a promotion is listed before the warnings about the lost nodes, but after an outage', () => {
  const matters = [
    matter('STOPPED', { level: 'down' }),
    matter('NODE_UNREACHABLE'),
    matter('REPLICA_PROMOTED'),
  ];
  expect(groupsOf(matters).map(({ worst }) => worst.code)).toEqual([
    'STOPPED',
    'REPLICA_PROMOTED',
    'NODE_UNREACHABLE',
  ]);
});

test('the loss of a site is an incident for a week, and a planned move is none', () => {
  const [recent, old] = ['2027-01-08T00:00:00Z', '2027-01-01T00:00:00Z'];
  const replicas = [
    { module: 'db', node: 'node3', state: 'streaming', takeover: recent },
    { module: 'dns', node: 'node3', state: 'streaming', takeover: old },
    { module: 'web', node: 'node3', state: 'promoted', promoted: recent },
  ];
  const status = { ...mirror().status, replicas };
  expect(siteLossesIn(status, Date.parse('2027-01-09T00:00:00Z'))).toMatchObject([
    { kind: 'siteLost', module: 'db', node: 'node3', time: recent },
  ]);
});

test('one failure is one incident, and a takeover that was given up is none', () => {
  const logged = (module: string, minute: number, ...lines: [number, string?][]) =>
    occurrencesIn(
      lines.map(([key, state], id) => ({
        id,
        key,
        text: `Local state ${state}`,
        time: new Date(minute * 60_000).toISOString(),
      })),
      { module, node: 'node2', peer: 'node1' },
    );
  const incidents = incidentsOf([
    ...logged('db', 0, [505], [512, 'ALONE Transient'], [512, 'ALONE Ready']),
    ...logged('web', 1, [505], [512, 'ALONE Ready']),
    ...logged('dns', 1, [505], [512, 'WAIT NotReady'], [512, 'ALONE Ready']),
    ...logged('db', 60, [512, 'PRIM Ready'], [514], [512, 'ALONE Ready']),
    ...logged('web', 60, [512, 'PRIM Ready'], [512, 'ALONE Ready']),
  ]);
  expect(incidents.map((each) => [each[0].kind, ...each.map(({ module }) => module)])).toEqual([
    ['secondaryLost', 'db'],
    ['failover', 'db', 'web'],
  ]);
});
