import type { Schema } from '../../api/types';
import { formatTime } from '../../ui/format';

export type Change = Schema<'TimelineChange'>;

const NOTABLE_OFFSET_MS = 500;

/** Groups changes by their day, such as "2026-12-20", and keeps their order. */
export function byDay(changes: Change[], utc: boolean): [string, Change[]][] {
  const days = new Map<string, Change[]>();
  for (const change of changes) {
    const day = formatTime(change.time, utc).slice(0, 10);
    days.set(day, [...(days.get(day) ?? []), change]);
  }
  return [...days];
}

/** The clocks that differ by clearly more than the error of the measurement. */
export function skewedClocks({ clocks }: Schema<'Timeline'>) {
  return clocks.filter(
    ({ offsetMillis, errorMillis }) => Math.abs(offsetMillis) - errorMillis > NOTABLE_OFFSET_MS,
  );
}
