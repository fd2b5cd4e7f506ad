import { FormGroup, FormSelect, FormSelectOption, Title } from '@patternfly/react-core';
import { type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatDuration, formatTime } from '../ui/format';
import { timeZone } from '../ui/preferences';
import { useNow } from '../ui/Time';
import { nearest, timelineOf } from './timeline';
import './replica.css';

interface Props {
  /** The newest first. */
  times: string[];
  /** What can be done with the selected point. */
  children: (point: string) => ReactNode;
}

export function RecoveryPoints({ times, children }: Props) {
  const { t } = useTranslation('replica');
  const id = useId();
  const isUtc = timeZone.useValue() === 'utc';
  const [selected, setSelected] = useState('');
  // New points must not move the entries while the user is choosing one.
  const [frozen, setFrozen] = useState<string[]>();
  if (times.length === 0) return <p>{t('points.none')}</p>;
  return (
    <>
      <Title headingLevel="h2" size="lg">
        {t('points.title', { count: times.length })}
      </Title>
      <Timeline times={times} selected={selected} onSelect={setSelected} />
      <div className="sk-module-row">
        <FormGroup label={t('points.label')} fieldId={id}>
          <FormSelect
            id={id}
            value={selected}
            onChange={(_, time) => setSelected(time)}
            onFocus={() => setFrozen(times)}
            onBlur={() => setFrozen(undefined)}
          >
            <FormSelectOption value="" label={t('points.choose')} />
            {(frozen ?? times).map((time) => (
              <FormSelectOption key={time} value={time} label={formatTime(time, isUtc)} />
            ))}
          </FormSelect>
        </FormGroup>
      </div>
      {selected &&
        (times.includes(selected) ? (
          children(selected)
        ) : (
          <p role="status">{t('points.expired')}</p>
        ))}
    </>
  );
}

/** For the keyboard and screen readers, the list below it has the same points. */
function Timeline(props: { times: string[]; selected: string; onSelect: (time: string) => void }) {
  const { t } = useTranslation(['replica', 'common']);
  const { span, points, marks } = timelineOf(props.times, useNow());
  const selected = points.find(({ time }) => time === props.selected);
  return (
    <svg
      className="sk-replica-timeline"
      height="64"
      aria-hidden
      onClick={({ currentTarget, clientX }) => {
        const { left, width } = currentTarget.getBoundingClientRect();
        props.onSelect(nearest(points, (100 * (clientX - left)) / width));
      }}
    >
      {points.map(({ time, x }) => (
        <line key={time} x1={`${x}%`} x2={`${x}%`} y1="12" y2="40" />
      ))}
      {selected && <circle cx={`${selected.x}%`} cy="10" r="6" />}
      <rect y="40" width="100%" height="1" />
      <text y="58">{t('common:ago', { time: formatDuration(span) })}</text>
      {marks.map(({ age, x }) => (
        <text key={age} x={`${x}%`} y="58" textAnchor="middle">
          {formatDuration(age)}
        </text>
      ))}
      <text x="100%" y="58" textAnchor="end">
        {t('points.now')}
      </text>
    </svg>
  );
}
