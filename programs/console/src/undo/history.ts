import type { Schema } from '../api/types';

export type Form = ReturnType<typeof formOf>;

export function formOf(plan?: Schema<'HistoryPlan'>) {
  return {
    node: plan?.node ?? '',
    store: plan?.directory ?? '',
    size: String(plan?.maxGibibytes || ''),
    keepHours: String(plan?.keepHours ?? 48),
  };
}

/** The options of `point enable`. An omitted one keeps its value, so no limit must be sent as 0. */
export function optionsOf(form: Form) {
  return {
    store: form.store.trim() || undefined,
    size: Number(form.size),
    'keep-hours': form.keepHours.trim() ? Number(form.keepHours) : undefined,
  };
}

/** Whether these settings begin a new store, which lacks the existing recovery points. */
export function movesStore(form: Form, plan: Schema<'HistoryPlan'>): boolean {
  return form.node !== plan.node || (optionsOf(form).store ?? plan.directory) !== plan.directory;
}

/** The rule of PointName.isValid. */
export function isPointName(name: string): boolean {
  return /^[A-Za-z][\w.-]{0,63}$/.test(name);
}

export type Reach = { key: 'off' | 'unknown' | 'empty' } | { key: 'oldest'; time: string };

/** How far back a source goes. `times` is undefined if its recovery points cannot be listed. */
export function reachOf(isSetUp: boolean, times?: string[]): Reach {
  if (!isSetUp) return { key: 'off' };
  if (!times) return { key: 'unknown' };
  const [time] = times.toSorted((a, b) => Date.parse(a) - Date.parse(b));
  return time ? { key: 'oldest', time } : { key: 'empty' };
}
