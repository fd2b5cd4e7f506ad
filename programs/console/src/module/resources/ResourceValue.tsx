import { Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { StateLabel } from '../../ui/StateLabel';
import { FAULTS, toneOf } from './resources';

interface Props {
  name: string;
  value: string;
  isStale?: boolean;
  isPast?: boolean;
}

/** A value as failover rules and scripts see it. */
export function ResourceValue({ name, value, isStale, isPast }: Props) {
  const { t } = useTranslation('module');
  if (name === 'state.local' || name === 'state.remote') {
    return <StateLabel state={value} isStale={isStale} isPast={isPast} />;
  }
  const tone = isStale ? undefined : toneOf(name, value);
  if (!tone) return <span className={isStale ? 'sk-subtle' : undefined}>{value}</span>;
  return (
    <Label status={tone} variant="outline">
      {FAULTS.includes(name) ? (
        <span title={value}>{t(tone === 'danger' ? 'resources.yes' : 'resources.no')}</span>
      ) : (
        value
      )}
    </Label>
  );
}
