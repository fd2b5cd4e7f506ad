import { Alert, Button, Flex, Stack } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Job } from '../api/jobs';
import type { Schema } from '../api/types';
import { Command } from '../ui/Command';
import { Output } from '../ui/Output';
import { StartOffer } from '../wizard/StartOffer';

interface Props {
  job: Job;
  imported: boolean;
  connected: string;
  onClose: () => void;
}

/** What is left to do once a module has been created from the catalog. */
export function SetupResult(props: Props) {
  const { t } = useTranslation('modules');
  const { module } = props.job.job;
  const { connection, errors } = props.job.result as Schema<'InitOutcome'>;
  return (
    <Stack hasGutter>
      {errors.length > 0 ? (
        <Alert variant="danger" isInline component="h2" title={t('setup.unfit', { module })}>
          <Output text={errors.join('\n')} />
        </Alert>
      ) : (
        <>
          <Alert variant="success" isInline component="h2" title={t('setup.created', { module })}>
            {t(props.imported ? 'import.copied' : 'setup.source', { node: props.connected })}
          </Alert>
          <StartOffer module={module} />
        </>
      )}
      {connection && (
        <div role="group" aria-label={t('setup.connect')}>
          <p>{t('setup.connect')}</p>
          <Command text={connection} />
        </div>
      )}
      <Flex>
        <Link to="/monitoring">{t('setup.monitor')}</Link>
        <Button variant="link" onClick={props.onClose}>
          {t('setup.back')}
        </Button>
      </Flex>
      <Output text={props.job.steps.map(({ text }) => text).join('\n')} />
    </Stack>
  );
}
