import { Alert, Button, ExpandableSection, Flex, Stack } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { ErrorAlert } from '../ui/ErrorAlert';
import { Output } from '../ui/Output';
import type { Outcome } from './requests';

export function ResultStep({ outcomes, onBack }: { outcomes: Outcome[]; onBack: () => void }) {
  const { t } = useTranslation('cluster');
  const navigate = useNavigate();
  const errors = [...new Set(outcomes.flatMap(({ error }) => error ?? []))];
  return (
    <Stack hasGutter>
      {outcomes.map((outcome) => (
        <NodeOutcome key={outcome.node} {...outcome} />
      ))}
      {errors.map((error, index) => (
        <ErrorAlert key={index} error={error} />
      ))}
      <Flex gap={{ default: 'gapMd' }}>
        <Button variant={errors.length > 0 ? 'primary' : 'secondary'} onClick={onBack}>
          {t('wizard.back')}
        </Button>
        {errors.length === 0 && (
          <Button onClick={() => navigate('/configuration/modules')}>{t('result.modules')}</Button>
        )}
        <Button variant="link" onClick={() => navigate('/configuration/cluster')}>
          {t('result.exit')}
        </Button>
      </Flex>
    </Stack>
  );
}

function NodeOutcome({ node, kind, job }: Outcome) {
  const { t } = useTranslation(['cluster', 'common']);
  const steps = job?.steps ?? [];
  const output = [...steps.map(({ text }) => text), job?.output ?? ''].join('\n').trim();
  // A join warns if no heartbeat arrives from the new node, for example because of a firewall.
  const isDoubtful = kind === 'joined' && steps.at(-1)?.warning;
  const needsAttention = isDoubtful || kind === 'absent' || kind === 'unaware';
  return (
    <Alert
      variant={kind === 'failed' ? 'danger' : needsAttention ? 'warning' : 'success'}
      isInline
      component="h2"
      title={t(`result.${kind}`, { node })}
    >
      {kind === 'unaware' && <p>{t('risk.unaware.advice', { node })}</p>}
      {kind === 'absent' && <p>{t('result.absentAdvice', { node })}</p>}
      {output &&
        (isDoubtful || kind === 'failed' ? (
          <Output text={output} />
        ) : (
          <ExpandableSection toggleText={t('common:output')}>
            <Output text={output} />
          </ExpandableSection>
        ))}
    </Alert>
  );
}
