import type { Schema } from '../api/types';
import { formatTime } from '../ui/format';

const KINDS = ['restore', 'promotion', 'failback'] as const;

export interface Mark {
  kind: (typeof KINDS)[number];
  time: string;
}

export type Store = Pick<Schema<'ReplicaStore'>, 'points' | 'marks' | 'kept'>;

/** A node of a later version may report other kinds. */
export function marksOf({ marks = [] }: Partial<Store>): Mark[] {
  return marks.filter((mark): mark is Mark => KINDS.some((kind) => kind === mark.kind));
}

/** Where the axis would have its times if they were not rounded, in percent. */
const TICKS = [12.5, 25, 37.5, 50, 62.5, 75, 87.5];
const STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800]
  .concat([1, 2, 3, 6, 12, 24].map((hours) => hours * 3600))
  .map((seconds) => seconds * 1000);
const MINUTE = 60_000;

/**
 * Places times between 0 and 100 %, which is now. The scale is logarithmic, because older recovery
 * points are further apart.
 */
export function timelineOf(times: string[], now: number, isUtc: boolean) {
  const span = times.reduce((most, time) => Math.max(most, now - Date.parse(time)), MINUTE);
  const scale = Math.log1p(span / MINUTE);
  const placeAt = (time: number) =>
    100 * (1 - Math.log1p(Math.max(0, now - time) / MINUTE) / scale);
  const timeAt = (x: number) => now - MINUTE * Math.expm1((1 - x / 100) * scale);
  const round = (x: number) => {
    const room = timeAt(x + 3) - timeAt(x);
    const step = STEPS.findLast((each) => each <= room) ?? 1000;
    const offset = isUtc ? 0 : -new Date(timeAt(x)).getTimezoneOffset() * MINUTE;
    return { time: Math.round((timeAt(x) + offset) / step) * step - offset, step };
  };
  const ticks = [{ time: now - span, step: round(0).step }, ...TICKS.map(round)];
  return {
    place: (time: string) => placeAt(Date.parse(time)),
    ticks: ticks.map(({ time, step }) => {
      const text = formatTime(time, isUtc);
      const clock = text.slice(11, step < MINUTE ? 19 : 16);
      return { x: placeAt(time), day: text.slice(0, 10), clock };
    }),
  };
}

export function nearest(points: { time: string; x: number }[], x: number): string {
  return [...points].sort((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x))[0]?.time ?? '';
}
