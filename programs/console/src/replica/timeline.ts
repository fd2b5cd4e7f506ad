const MARKED_AGES = [300, 4 * 3600, 7 * 86400];

/**
 * Places recovery points and the marks of the axis between 0 and 100 %, which is now. The scale is
 * logarithmic, because older points are further apart.
 */
export function timelineOf(times: string[], now: number) {
  const ageOf = (time: string) => Math.max(0, now - Date.parse(time)) / 1000;
  const span = Math.max(60, ...times.map(ageOf));
  const place = (age: number) => 100 * (1 - Math.log1p(age / 60) / Math.log1p(span / 60));
  return {
    span,
    points: times.map((time) => ({ time, x: place(ageOf(time)) })),
    marks: MARKED_AGES.map((age) => ({ age, x: place(age) })).filter(({ x }) => x > 28),
  };
}

export function nearest(points: { time: string; x: number }[], x: number): string {
  return [...points].sort((a, b) => Math.abs(a.x - x) - Math.abs(b.x - x))[0]?.time ?? '';
}
