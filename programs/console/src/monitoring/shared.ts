import type { Schema } from '../api/types';

type Matter = Schema<'ClusterStatusFinding'>;

/** The same problem in one or more modules. `safekit status` has these rules in SharedProblem. */
export type Shared = [Matter, ...Matter[]];

/** A time, a number of seconds or a percentage. Other numbers, such as ports, are names. */
const FIGURE = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\dZ?|(?<=\s)\d+(?=\s(?:s(?!\p{L})|%))/gu;
const DATE_LENGTH = '2027-01-05 '.length;
const BY_VALUE = new Intl.Collator('en', { numeric: true });

export function groupBy<T>(items: T[], keyOf: (item: T) => string): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return [...groups.values()];
}

/** Equal for problems that differ only in their module and their measurements. */
export function keyOf(matter: Matter): string {
  const { id, module, code, level, expected, node, cause } = matter;
  if (!module) return id;
  const shapes = [generalWhat(matter), cause].map((text) => text.split(FIGURE));
  return JSON.stringify([code, level, expected, node, shapes]);
}

/** An item can be named after its module, as the module on a promoted replica is. */
function generalWhat({ what, item, module }: Matter): string {
  return item.startsWith(module + '-') ? what.replace(item, '…' + item.slice(module.length)) : what;
}

/** One text for several of the same shape, with a range wherever their figures differ. */
export function sharedText(texts: string[]): string {
  const figures = texts.map((text) => text.match(FIGURE) ?? []);
  let index = 0;
  return (texts[0] ?? '').replace(FIGURE, (own) => {
    const values = figures.map((each) => each[index] ?? own).sort(BY_VALUE.compare);
    const [least = own, most = own] = [values[0], values.at(-1)];
    index++;
    if (least === most) return least;
    const isSameDay = least.includes(':') && most.startsWith(least.slice(0, DATE_LENGTH));
    return `${least}–${isSameDay ? most.slice(DATE_LENGTH) : most}`;
  });
}

export function sharedWhat(shared: Shared): string {
  return shared.length === 1 ? shared[0].what : sharedText(shared.map(generalWhat));
}

/** The steps that are the same for all the modules, such as the promotion of all replicas. */
export function sharedSteps([first, ...others]: Shared): Matter['steps'] {
  return first.steps.filter(({ command, node }) =>
    others.every(({ steps }) => steps.some((it) => it.command === command && it.node === node)),
  );
}

export function modulesOf(items: { module: string }[]): string[] {
  return [...new Set(items.map(({ module }) => module))].sort(BY_VALUE.compare);
}
