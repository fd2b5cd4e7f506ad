import { useTranslation } from 'react-i18next';
import { timeZone } from '../ui/preferences';
import { Time, useNow } from '../ui/Time';
import { type Mark, nearest, timelineOf } from './timeline';

/** Each kind has a shape of its own, around the origin. */
const SHAPES = {
  restore: 'M0 -7 7 0 0 7 -7 0Z',
  promotion: 'M0 -7 7 6 -7 6Z',
  failback: 'M0 7 7 -6 -7 -6Z',
  kept: 'M-5 -5H5V5H-5Z',
};
const MAX_MARKS = 8;

interface Props {
  times: string[];
  kept: string[];
  /** The legend for the kept points. */
  keptLabel: string;
  marks: Mark[];
  selected: string;
  onSelect: (time: string) => void;
}

/** For the keyboard and screen readers, the lists below it have the same points and marks. */
export function PointsTimeline({ times, kept, keptLabel, selected, onSelect, ...props }: Props) {
  const { t } = useTranslation('replica');
  const marks = [...props.marks]
    .sort((a, b) => Date.parse(a.time) - Date.parse(b.time))
    .slice(-MAX_MARKS);
  const all = [...times, ...marks.map(({ time }) => time)];
  const { place, ticks } = timelineOf(all, useNow(), timeZone.useValue() === 'utc');
  const points = times.map((time) => ({ time, x: place(time) }));
  const at = (time: string) => `${place(time)}%`;
  return (
    <div>
      <svg
        className="sk-replica-timeline"
        height="100"
        aria-hidden
        onClick={({ currentTarget, clientX }) => {
          const { left, width } = currentTarget.getBoundingClientRect();
          onSelect(nearest(points, (100 * (clientX - left)) / width));
        }}
      >
        {points.map(({ time, x }) => (
          <line key={time} x1={`${x}%`} x2={`${x}%`} y1="30" y2="58" />
        ))}
        {marks.map(({ kind, time }) => (
          <svg key={kind + time} x={at(time)} y="9" className="sk-replica-mark" data-kind={kind}>
            <path d="M0 0V49" className="sk-replica-mark__stem" />
            <path d={SHAPES[kind]} />
          </svg>
        ))}
        {kept.map((time) => (
          <svg key={time} x={at(time)} y="44" className="sk-replica-mark" data-kind="kept">
            <path d={SHAPES.kept} />
          </svg>
        ))}
        {times.includes(selected) && <circle cx={at(selected)} cy="28" r="6" />}
        <rect y="58" width="100%" height="1" />
        {ticks.map(({ x, day, clock }, index) => (
          <g key={index} className="sk-replica-tick" textAnchor={index ? 'middle' : 'start'}>
            <rect x={`${x}%`} y="58" width="1" height="6" />
            <text x={`${x}%`} y="78">
              {clock}
            </text>
            <text x={`${x}%`} y="94" data-repeated={day === ticks[index - 1]?.day || undefined}>
              {day}
            </text>
          </g>
        ))}
        <text x="100%" y="78" textAnchor="end">
          {t('points.now')}
        </text>
      </svg>
      {marks.length + kept.length > 0 && (
        <ul className="sk-replica-legend" aria-label={t('marks.label')}>
          {marks.map(({ kind, time }) => (
            <li key={kind + time}>
              <Shape kind={kind} /> {t(`marks.${kind}`)} <Time at={time} />
            </li>
          ))}
          {kept.length > 0 && (
            <li>
              <Shape kind="kept" /> {keptLabel}
            </li>
          )}
        </ul>
      )}
    </div>
  );
}

function Shape({ kind }: { kind: keyof typeof SHAPES }) {
  return (
    <svg className="sk-replica-mark" data-kind={kind} viewBox="-7 -7 14 14" width="12" aria-hidden>
      <path d={SHAPES[kind]} />
    </svg>
  );
}
