import { Alert, Title } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import { Output } from '../ui/Output';

function reveal(element: HTMLElement | null) {
  element?.scrollIntoView({ block: 'start' });
}

/** What init will do besides creating the module, or all that speaks against it. */
export function SetupPlan(props: { verdict?: Schema<'InitVerdict'>; isLoading: boolean }) {
  const { t } = useTranslation('modules');
  const { verdict } = props;
  if (props.isLoading)
    return (
      <p role="status" ref={reveal}>
        {t('import.planning')}
      </p>
    );
  if (!verdict) return null;
  const objections = [
    ...Object.values(verdict.errors),
    ...verdict.unanswered.map((key) => t('import.unanswered', { key })),
  ];
  return (
    <section ref={reveal} aria-label={t('import.plan')} className="sk-setup-plan">
      {objections.length > 0 ? (
        <Alert variant="danger" isInline role="alert" component="p" title={t('import.refused')}>
          <Output text={objections.join('\n')} />
        </Alert>
      ) : (
        <>
          <Title headingLevel="h2" size="md">
            {t('import.plan')}
          </Title>
          {verdict.plan.length > 0 ? (
            <Output text={verdict.plan.join('\n')} />
          ) : (
            <p>{t('setup.fits')}</p>
          )}
        </>
      )}
    </section>
  );
}
