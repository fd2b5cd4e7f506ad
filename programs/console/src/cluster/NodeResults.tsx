import { Alert, AlertActionCloseButton, Flex } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { hasCode } from '../api/errors';
import { ErrorAlert } from '../ui/ErrorAlert';
import { JobProgress } from '../ui/JobProgress';
import type { NodeResult } from './nodeJobs';

export interface Report {
  title: string;
  results: NodeResult[];
  /** What it means for this action if a node stops answering. */
  unconfirmed?: string;
}

/** The node has started the job, and has stopped answering before it reported the outcome. */
function isUnconfirmed({ job, error }: NodeResult): boolean {
  return job?.job.state === 'RUNNING' && hasCode(error, 'UNREACHABLE', 'TIMEOUT');
}

/** The outcome of an action on several nodes, with what each of them has reported. */
export function NodeResults({ report, onClose }: { report: Report; onClose: () => void }) {
  const { t } = useTranslation('cluster');
  const hasFailed = report.results.some((each) => each.error && !isUnconfirmed(each));
  return (
    <Alert
      variant={hasFailed ? 'danger' : report.results.some(isUnconfirmed) ? 'info' : 'success'}
      isInline
      role="status"
      component="p"
      title={report.title}
      actionClose={<AlertActionCloseButton aria-label={t('dismiss')} onClose={onClose} />}
    >
      <Flex
        direction={{ default: 'column' }}
        flexWrap={{ default: 'nowrap' }}
        gap={{ default: 'gapXs' }}
      >
        {report.results.map((result) => {
          const { job, error } = result;
          const node = result.node || t('thisNode');
          return isUnconfirmed(result) ? (
            <p key={node}>
              {t('startedOn', { node })} {report.unconfirmed ?? t('unconfirmed')}
            </p>
          ) : (
            <div key={node}>
              <p>{t(error ? 'failedOn' : 'doneOn', { node })}</p>
              {job && !job.problem && <JobProgress job={job} />}
              {error && <ErrorAlert error={error} />}
            </div>
          );
        })}
      </Flex>
    </Alert>
  );
}
