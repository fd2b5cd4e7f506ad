import { Button } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Schema } from '../api/types';
import { useStatus } from '../live/hooks';
import type { ModuleView } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { RecoveryButton } from '../replica/RecoveryButton';
import { Command } from '../ui/Command';
import { Unacknowledge } from './Acknowledge';
import { ActionButton } from './ActionButton';
import { isFirstStart, type Offer, offersFor } from './offers';
import './actions.css';

/** The steps that fix a problem, in their order. A step with a condition begins a new line. */
export function Remedies({ steps }: { steps: Schema<'Remedy'>[] }) {
  const { t } = useTranslation('actions');
  const self = useStatus().data?.node ?? '';
  const module = steps.find((step) => step.action?.module)?.action?.module ?? '';
  const view = useModule(module);
  const lines: { when: string; offers: Offer[] }[] = [];
  if (isFirstStart(steps, view)) {
    lines.push({ when: '', offers: [{ action: { kind: 'firstStart', module, node: '' } }] });
  } else {
    for (const step of steps) {
      if (step.when || lines.length === 0) lines.push({ when: step.when, offers: [] });
      lines.at(-1)?.offers.push(...offersFor(step, self, view));
    }
  }
  return (
    <div className="sk-remedies">
      {lines.map(({ when, offers }, line) => (
        <div key={line} className="sk-actions">
          {when && <span>{t('condition', { when })}</span>}
          {offers.map((offer, index) => (
            <Remedy key={index} offer={offer} view={view} />
          ))}
        </div>
      ))}
    </div>
  );
}

function Remedy({ offer, view }: { offer: Offer; view?: ModuleView }) {
  const { t } = useTranslation('actions');
  if ('action' in offer) {
    const isOfView = offer.action.module === view?.module;
    return <ActionButton action={offer.action} view={isOfView ? view : undefined} />;
  }
  if ('recovery' in offer) {
    return <RecoveryButton recovery={offer.recovery} className="sk-action" size="sm" />;
  }
  if ('withdraw' in offer) return <Unacknowledge {...offer.withdraw} />;
  if ('link' in offer) {
    return (
      <Button
        className="sk-action"
        variant="tertiary"
        size="sm"
        component={RouterLink}
        href={offer.to}
      >
        {t(`link.${offer.link}`, { node: offer.node })}
      </Button>
    );
  }
  return (
    <span>
      {offer.node && t('runOn', { node: offer.node }) + ' '}
      <Command text={offer.command} />
    </span>
  );
}

function RouterLink({ href = '', ...props }: React.ComponentProps<'a'>) {
  return <Link to={href} {...props} />;
}
