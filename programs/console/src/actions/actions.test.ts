import { describe, expect, test } from 'vitest';
import { example } from '../live/moduleView.fixture';
import { commandsOf, expectedStates, type Kind, obstacleTo } from './action';
import { effectsOf } from './effects';
import { isFirstStart, offersFor } from './offers';

const mirror = (...sides: Parameters<typeof example>[1][]) => example('mirror', ...sides).view;
const on = (node: string, kind: Kind) => ({ kind, module: 'db', node });
const pair = mirror('PRIM Ready', 'SECOND Ready');
const bereft = mirror('WAIT NotReady', { state: 'ALONE Ready', link: 'lost' });

describe('a dialog', () => {
  test('expects the states on the screen, and that a lost peer stays away', () => {
    expect(expectedStates(pair)).toBe('node1=PRIM Ready,node2=SECOND Ready');
    expect(expectedStates(bereft)).toBe('node1=WAIT NotReady,node2=UNKNOWN');
    const justCutOff = mirror('PRIM Ready', { state: 'SECOND Ready', link: 'cut off' });
    expect(expectedStates(justCutOff)).toBe('node1=PRIM Ready');
  });

  test('promises a takeover only if there will be one', () => {
    const stop = (view: typeof pair) => effectsOf(on('node1', 'stop'), view);
    const off = { state: 'SECOND Ready', resources: { 'usersetting.failover': 'off' } };
    expect(stop(pair)).toEqual({ service: 'stopPrimary', data: 'oneCopy' });
    expect(stop({ ...pair, level: 'attention' }).risk).toBe('outage');
    expect(stop(mirror('SECOND Ready', { state: 'PRIM Ready', link: 'lost' })).risk).toBe('outage');
    expect(stop(mirror('PRIM Ready', off)).risk).toBe('outage');
    expect(stop(mirror('ALONE Ready', 'SECOND Transient')).risk).toBe('outage');
    expect(stop(mirror('PRIM Ready', { state: 'SECOND Ready', link: 'cut off' })).risk).toBe(
      'outage',
    );
    expect(stop(example('farm', 'UP Ready', 'UP Ready').view).service).toBe('stopMember');
    expect(stop(example('farm', 'UP Ready', 'STOP NotReady').view).risk).toBe('outage');
  });

  test('warns of data loss before a start as primary without the peer', () => {
    expect(effectsOf(on('node1', 'prim'), bereft).risk).toBe('loss');
    expect(commandsOf(on('node1', 'prim'), bereft).map((words) => words.join(' '))).toEqual([
      'safekit stop -m db',
      'safekit waitstop -m db',
      'safekit prim -m db',
    ]);
  });

  test('that is forced does not promise the protection of an arbiter', () => {
    const alone = mirror('WAIT NotReady', { state: 'PRIM Ready', link: 'lost' });
    expect(effectsOf(on('node1', 'primforce'), alone).service).toBe('forceBlind');
  });

  test('says so if the other node is known to have newer data', () => {
    const parted = { state: 'STOP NotReady', copy: 'same' };
    const behind = mirror(parted, 'STOP NotReady');
    expect(effectsOf(on('node1', 'prim'), behind).data).toBe('outdated');
    expect(effectsOf(on('node1', 'primforce'), behind).data).toBe('forcedOutdated');
    expect(effectsOf(on('node2', 'prim'), behind).data).toBe('peerFollows');
    expect(effectsOf(on('node1', 'prim'), mirror(parted, parted)).data).toBe('peerFollows');
    const old = { ...parted, copy: 'old' };
    expect(effectsOf(on('node1', 'prim'), mirror(old, old)).risk).toBe('loss');
  });

  test('mentions failover and replication only in the maintenance of a mirror', () => {
    const farm = example('farm', 'UP Ready', 'UP Ready').view;
    expect(effectsOf(on('', 'maintenanceOn'), pair).service).toBe('maintenanceOn');
    expect(effectsOf(on('', 'maintenanceOn'), farm).service).toBe('monitoringOff');
    expect(effectsOf(on('', 'maintenanceOff'), farm).service).toBe('monitoringOn');
  });

  test('is not offered in a state that forbids the action', () => {
    expect(obstacleTo(on('node2', 'swap'), pair)).toBeUndefined();
    expect(obstacleTo(on('node1', 'swap'), pair)).toBe('notInSync');
    expect(obstacleTo(on('node2', 'swap'), { ...pair, staleSince: 1 })).toBe('stale');
    expect(obstacleTo(on('node2', 'stop'), bereft)).toBe('unreachable');
    expect(obstacleTo(on('node1', 'prim'), mirror('STOP NotReady', 'ALONE Ready'))).toBe(
      'otherPrimary',
    );
  });
});

describe('a remedy', () => {
  const step = (node: string, operation: string, values: Record<string, string> = {}) => ({
    when: '',
    node,
    command: 'the command',
    action: { operation, module: 'db', arguments: values },
  });

  test('for the node that the administrator chooses has a button for each node', () => {
    expect(offersFor(step('', 'prim'), 'node1', pair)).toMatchObject([
      { action: on('node1', 'prim') },
      { action: on('node2', 'prim') },
    ]);
  });

  test('that is a switchover names the secondary', () => {
    expect(offersFor(step('node1', 'swap'), 'node1', pair)).toMatchObject([
      { action: on('node2', 'swap') },
    ]);
  });

  test('that only shows something leads to a page', () => {
    expect(offersFor(step('node2', 'log'), 'node1', pair)).toMatchObject([
      { to: '/monitoring/modules/db/nodes/node2/logs' },
    ]);
  });

  test('stays a command unless a button does exactly the same', () => {
    for (const each of [
      step('node2', 'second', { discard: 'true' }),
      step('node2', 'prim', { fullsync: 'true' }),
      step('node2', '-E', { nodes: 'node1,node2' }),
      step('node2', 'a later operation'),
      { when: '', node: 'node2', command: 'the command' },
    ]) {
      expect(offersFor(each, 'node1', pair)).toEqual([{ command: 'the command', node: 'node2' }]);
    }
  });

  test.each(['promote-all', 'failback-all'])('%s is a button for the replica', (kind) => {
    expect(offersFor(step('node3', `replica ${kind}`), 'node1')).toEqual([
      { recovery: { kind, node: 'node3' } },
    ]);
  });

  test('that keeps a node goes to that node', () => {
    expect(offersFor(step('', 'keep', { node: 'node2' }), 'node1', pair)).toEqual([
      { action: on('node2', 'keep') },
    ]);
  });

  test('for a new mirror is the first start', () => {
    const fresh = { state: 'STOP NotReady', copy: 'new' };
    expect(isFirstStart([step('', 'prim')], mirror(fresh, fresh))).toBe(true);
    expect(isFirstStart([step('', 'prim')], mirror(fresh, 'STOP NotReady'))).toBe(false);
  });
});
