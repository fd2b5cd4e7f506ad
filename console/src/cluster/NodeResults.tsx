import { Alert, AlertActionCloseButton, Stack } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { ErrorAlert } from '../ui/ErrorAlert';
import { JobProgress } from '../ui/JobProgress';
import type { NodeResult } from './nodeJobs';

export interface Report {
  title: string;
  results: NodeResult[];
}

/** The outcome of an action on several nodes, with what each of them has reported. */
export function NodeResults({ report, onClose }: { report: Report; onClose: () => void }) {
  const { t } = useTranslation('cluster');
  const hasFailed = report.results.some(({ error }) => error);
  return (
    <Alert
      variant={hasFailed ? 'danger' : 'success'}
      isInline
      role="status"
      component="p"
      title={report.title}
      actionClose={<AlertActionCloseButton aria-label={t('dismiss')} onClose={onClose} />}
    >
      <Stack hasGutter>
        {report.results.map(({ node, job, error }) => (
          <div key={node}>
            <strong>{t(error ? 'failedOn' : 'doneOn', { node: node || t('thisNode') })}</strong>
            {job && <JobProgress job={job} />}
            {error && <ErrorAlert error={error} />}
          </div>
        ))}
      </Stack>
    </Alert>
  );
}
