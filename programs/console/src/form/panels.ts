import type texts from '../locales/en/form.json';
import type { NewElement } from '../xml/edit';

export const MODES = ['mirror', 'farm', 'light'] as const;

export type Mode = (typeof MODES)[number];

/** One attribute of the XML. */
export interface Field {
  key: keyof typeof texts.fields;
  attribute: string;
  /** Whose attribute it is, if not the row's: of the enclosing <interface>, or the child <to>. */
  of?: 'interface' | 'to';
  /** A text unless stated: a list of values, a lan of the cluster, on or off, or a radio button. */
  input?: readonly string[] | 'lan' | 'switch' | 'flow';
  /** What the product assumes without the attribute. Such a field may be empty. */
  fallback?: string;
  /** Choosing the fallback removes the attribute. */
  omitsFallback?: boolean;
  /** The fallback of a checker with when="pre". */
  fallbackBeforeStart?: string;
}

/** A part of the form. It has a row for each element of one name. */
export interface Panel {
  key: keyof typeof texts.panels;
  element: string;
  fields: Field[];
  /** What "Add" writes, and into which descendant of <service>. Without it, the rows are fixed. */
  add?: { label: keyof typeof texts.add; into: string[]; element: NewElement; once?: boolean };
}

const ACTIONS = ['restart', 'stopstart', 'stop', 'noaction'];
const IDENT: Field = { key: 'ident', attribute: 'ident' };
const ADDRESS: Field = { key: 'address', attribute: 'addr', of: 'to' };
const LAN: Field = { key: 'lan', attribute: 'name', input: 'lan' };

export const MACROS: Panel = {
  key: 'macros',
  element: 'macro',
  fields: [{ key: 'macro', attribute: 'value', fallback: '' }],
};

const BOOT: Panel = {
  key: 'boot',
  element: 'service',
  fields: [
    { key: 'boot', attribute: 'boot', input: ['on', 'auto', 'off', 'ignore'], fallback: 'ignore' },
    { key: 'bootDelay', attribute: 'boot_delay', fallback: '0' },
  ],
};

const DIRECTORIES = list('directories', ['rfs'], element('replicated', { dir: '' }), [
  { key: 'directory', attribute: 'dir' },
  { key: 'image', attribute: 'image', fallback: '', omitsFallback: true },
]);

const REPLICATION: Panel = {
  key: 'replication',
  element: 'rfs',
  fields: [
    {
      key: 'commit',
      attribute: 'commit',
      input: ['write', 'sync'],
      fallback: 'write',
      omitsFallback: true,
    },
  ],
};

const RULES = list(
  'rules',
  ['vip', 'loadbalancing_list', 'group'],
  element('rule', { port: '80', proto: 'tcp', filter: 'on_addr' }),
  [
    { key: 'rulePort', attribute: 'port', fallback: '*' },
    { key: 'protocol', attribute: 'proto', input: ['tcp', 'udp'] },
    { key: 'filter', attribute: 'filter', input: ['on_addr', 'on_port'] },
  ],
);

const SPLIT_BRAIN: Panel = {
  key: 'splitbrain',
  element: 'splitbrain',
  fields: [IDENT, { key: 'witness', attribute: 'arg' }],
  add: {
    label: 'splitbrain',
    into: ['check'],
    element: element('splitbrain', { ident: 'witness', exec: 'ping', arg: '' }),
    once: true,
  },
};

/** The panels that fit a mode. `freeLan` is the lan for a new heartbeat. */
export function panelsOf(mode: Mode, freeLan: string): Panel[] {
  const lan = { name: freeLan };
  const flow: Field = { key: 'flow', attribute: 'ident', input: 'flow' };
  const ofMode = {
    mirror: [
      list('heartbeats', ['heart'], element('heartbeat', lan), [LAN, flow]),
      virtualIps(element('real_interface', {}), 'one_side_alias'),
      DIRECTORIES,
      REPLICATION,
    ],
    farm: [
      list('heartbeats', ['farm'], element('lan', lan), [LAN]),
      virtualIps(element('virtual_interface', { type: 'vmac_directed' }), 'alias'),
      RULES,
    ],
    light: [],
  };
  const splitBrain = mode === 'mirror' ? [SPLIT_BRAIN] : [];
  return [BOOT, MACROS, ...ofMode[mode], ...processes(mode), ...checkers(mode), ...splitBrain];
}

/** Each address gets an <interface> of its own, since it may be on another network. */
function virtualIps(holder: NewElement, where: string): Panel {
  const address = element('virtual_addr', { addr: '', where, check: 'on' });
  const added = element('interface', { check: 'on' }, { ...holder, children: [address] });
  const check = { attribute: 'check', input: 'switch', fallback: 'on' } as const;
  return {
    key: 'virtualIps',
    element: address.name,
    fields: [
      { key: 'virtualIp', attribute: 'addr' },
      { key: 'interface', of: 'interface', attribute: 'name', fallback: '' },
      { key: 'interfaceCheck', of: 'interface', ...check },
      { key: 'ipCheck', ...check },
    ],
    add: { label: 'virtualIps', into: ['vip', 'interface_list'], element: added },
  };
}

function processes(mode: Mode): Panel[] {
  const action: Field = {
    key: 'action',
    attribute: 'action',
    input: ACTIONS,
    fallback: 'stopstart',
  };
  const added = element('proc', { name: '', action: 'restart', class: activeRole(mode) });
  return [
    {
      key: 'services',
      element: 'services',
      fields: [{ key: 'services', attribute: 'names', fallback: '' }, action],
    },
    list('processes', ['errd'], added, [
      { key: 'process', attribute: 'name' },
      { key: 'processType', attribute: 'service', input: ['no', 'yes'], fallback: 'no' },
      action,
    ]),
  ];
}

function checkers(mode: Mode): Panel[] {
  const roles = mode === 'mirror' ? ['prim', 'second', 'both', 'pre'] : ['both', 'pre'];
  const when: Field = { key: 'when', attribute: 'when', input: roles };
  const action: Field = { key: 'action', attribute: 'action', input: [...ACTIONS, 'wait'] };
  const active = { when: activeRole(mode), action: 'restart' };
  const tcp = element('tcp', { ident: '', ...active }, element('to', { addr: '', port: '' }));
  const waits = { ident: '', when: 'pre', action: 'wait' };
  return [
    list('tcp', ['check'], tcp, [
      IDENT,
      ADDRESS,
      { key: 'port', attribute: 'port', of: 'to' },
      when,
      { ...action, fallback: 'restart', fallbackBeforeStart: 'wait' },
    ]),
    list('ping', ['check'], element('ping', waits, element('to', { addr: '' })), [
      IDENT,
      ADDRESS,
      { ...when, fallback: 'pre' },
      { ...action, fallback: 'wait' },
    ]),
    list('custom', ['check'], element('custom', { ident: '', exec: '', ...active }), [
      IDENT,
      { key: 'program', attribute: 'exec' },
      { key: 'arguments', attribute: 'arg', fallback: '' },
      when,
      { ...action, fallback: 'noaction' },
    ]),
    list('modules', ['check'], element('module', { name: '' }), [
      { key: 'module', attribute: 'name' },
      { key: 'moduleAddress', attribute: 'addr', of: 'to', fallback: '' },
    ]),
  ];
}

/** The role in which a node runs the application. */
export function activeRole(mode: Mode): string {
  return mode === 'mirror' ? 'prim' : 'both';
}

function list(
  key: keyof typeof texts.add,
  into: string[],
  added: NewElement,
  fields: Field[],
): Panel {
  return { key, element: added.name, fields, add: { label: key, into, element: added } };
}

function element(name: string, attributes: Record<string, string>, ...children: NewElement[]) {
  return { name, attributes, children } satisfies NewElement;
}
