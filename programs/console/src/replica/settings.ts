import type { Schema } from '../api/types';

export type Form = ReturnType<typeof formOf>;

export function formOf(plan: Schema<'ReplicaPlan'> | undefined, node: string) {
  return {
    node: plan?.node ?? node,
    address: plan?.addresses.join(', ') ?? '',
    store: '',
    size: '',
    bandwidth: String(plan?.megabits || ''),
    keepHours: String(plan?.keepHours ?? 48),
    compression: plan?.compression ?? true,
  };
}

export const isNumberOrEmpty = (text: string) => /^\s*\d{0,9}\s*$/.test(text);

export function invalidNumbers(form: Form): string[] {
  return (['size', 'bandwidth', 'keepHours'] as const).filter(
    (name) => !isNumberOrEmpty(form[name]),
  );
}

/** The options of `replica add`. An omitted one keeps its value, so clearing must be explicit. */
export function optionsOf(form: Form) {
  const addresses = form.address.split(/[\s,]+/).filter(Boolean);
  const number = (text: string) => (text.trim() ? Number(text) : undefined);
  return {
    address: addresses.length > 0 ? addresses : ['none'],
    store: form.store.trim() || undefined,
    size: number(form.size),
    bandwidth: number(form.bandwidth) ?? 0,
    'keep-hours': number(form.keepHours),
    compression: form.compression ? ('on' as const) : ('off' as const),
  };
}

export function wordsOf(form: Form): string[] {
  return optionWords(optionsOf(form));
}

/** The members of a request as the options of its command. */
export function optionWords(
  options: Record<string, string | number | string[] | undefined>,
): string[] {
  return Object.entries(options).flatMap(([name, values]) =>
    [values ?? []].flat().flatMap((value) => [`--${name}`, String(value)]),
  );
}
