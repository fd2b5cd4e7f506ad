import { expect, test } from 'vitest';
import type { Schema } from '../api/types';
import type { LiveNode } from '../live/cluster';
import { defaultNode, nodesOf, nodeToAsk } from './nodes';

function live(link: string, state?: string): LiveNode {
  const modules: LiveNode['modules'] = state ? { db: { state, since: 'set', resources: {} } } : {};
  return { link, reason: '', since: 'linked', modules };
}

function status(known: boolean): Schema<'ClusterStatus'> {
  const db = { module: 'db', mode: 'mirror', serving: [], known, data: '', safe: true, nodes: [] };
  const nodes = ['a', 'b', 'c'].map((node) => ({ node, heard: true, silence: '' }));
  return { level: 'well', exit: 0, node: 'a', nodes, modules: [db], matters: [] };
}

test('a node without the module is neither listed nor asked', () => {
  const nodes = nodesOf('db', status(true), {
    a: live('CONNECTED'),
    b: live('CONNECTED', 'SECOND Ready'),
    c: live('CONNECTED', 'PRIM Ready'),
  });
  expect(nodes.map(({ name }) => name)).toEqual(['b', 'c']);
  expect(nodeToAsk(nodes, 'a')?.name).toBe('b');
  expect(defaultNode(nodes, 'a')?.name).toBe('c');
});

test('a primary that is down is listed, but not chosen', () => {
  const nodes = nodesOf('db', status(false), {
    a: live('CONNECTED', 'WAIT NotReady'),
    b: live('UNREACHABLE', 'PRIM Ready'),
    c: live('CONNECTED'),
  });
  expect(nodes[1]).toMatchObject({ name: 'b', isDown: true, since: 'linked' });
  expect(defaultNode(nodes, 'c')?.name).toBe('a');
});

test('a node that was never heard is listed only if it might have the module', () => {
  const cluster = { a: live('CONNECTED', 'ALONE Ready'), b: live('UNREACHABLE') };
  expect(nodesOf('db', status(false), cluster)).toHaveLength(2);
  expect(nodesOf('db', status(true), cluster)).toHaveLength(1);
  expect(nodesOf('constructor', status(false), cluster)).toEqual([]);
});
