import { FormGroup, FormSelect, FormSelectOption, Title } from '@patternfly/react-core';
import { type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatTime } from '../ui/format';
import { timeZone } from '../ui/preferences';
import { PointsTimeline } from './PointsTimeline';
import { marksOf, type Store } from './timeline';
import './replica.css';

interface Props {
  store: Pick<Store, 'points'> & Partial<Store> & { names?: { name: string; point: string }[] };
  /** The time of the selected point, or empty. */
  selected: string;
  onSelect: (time: string) => void;
  /** What can be done with the selected point. */
  children: (point: string) => ReactNode;
}

export function RecoveryPoints({ store, selected, onSelect, children }: Props) {
  const { points: times, names = [] } = store;
  const kept = store.kept ?? [...new Set(names.map(({ point }) => point))];
  const marks = marksOf(store);
  const { t } = useTranslation('replica');
  const id = useId();
  const isUtc = timeZone.useValue() === 'utc';
  // New points must not move the entries while the user is choosing one.
  const [frozen, setFrozen] = useState<string[]>();
  const labelOf = (point: string) => {
    const time = formatTime(point, isUtc);
    const named = names.filter((each) => each.point === point).map(({ name }) => name);
    if (named.length > 0) return `${time} (${named.join(', ')})`;
    const isKept = kept.some((each) => Date.parse(each) === Date.parse(point));
    return isKept ? t('points.kept', { time }) : time;
  };
  if (times.length === 0) return <p>{t('points.none')}</p>;
  return (
    <>
      <Title headingLevel="h2" size="lg">
        {t('points.title', { count: times.length })}
      </Title>
      <PointsTimeline
        {...{ times, kept, marks, selected, onSelect }}
        keptLabel={t(store.kept ? 'marks.kept' : 'marks.named')}
      />
      <div className="sk-module-row">
        <FormGroup label={t('points.label')} fieldId={id}>
          <FormSelect
            id={id}
            value={selected}
            onChange={(_, time) => onSelect(time)}
            onFocus={() => setFrozen(times)}
            onBlur={() => setFrozen(undefined)}
          >
            <FormSelectOption value="" label={t('points.choose')} />
            {(frozen ?? times).map((time) => (
              <FormSelectOption key={time} value={time} label={labelOf(time)} />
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
