import { Alert } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import {
  formatAuthor,
  type NodeJob,
  useJobReport,
  useJobs,
  useOperationName,
} from '../actions/jobs';
import { failureOf, type Job } from '../api/jobs';
import { useHasRole } from '../session/role';
import { ErrorText } from '../ui/ErrorAlert';
import { JobProgress } from '../ui/JobProgress';
import { Loaded } from '../ui/Loaded';
import { Ago, useNow } from '../ui/Time';

function reveal(element: HTMLElement | null) {
  element?.scrollIntoView({ block: 'nearest' });
}

/** It comes from the nodes' jobs, so it survives a reload. Its last steps say what is left to do. */
export function LastRecovery({
  find,
}: {
  find: (jobs: NodeJob[], now: number) => NodeJob | undefined;
}) {
  const job = find(useJobs().data?.jobs ?? [], useNow());
  const mayRead = useHasRole('CONTROL');
  return job && mayRead && <Outcome key={`${job.node} ${job.id}`} job={job} />;
}

const VARIANTS = {
  RUNNING: 'info',
  SUCCEEDED: 'success',
  FAILED: 'danger',
  CANCELLED: 'warning',
} as const;

function Outcome({ job }: { job: NodeJob }) {
  const { t } = useTranslation('actions');
  const title = useOperationName(job.operation);
  return (
    <Loaded query={useJobReport(job.node, job.id)}>
      {(report) => (
        <section ref={reveal} aria-label={title}>
          <Alert variant={VARIANTS[report.job.state]} isInline component="p" title={title}>
            <p>
              {t(`outcome.${report.job.state}`)}{' '}
              <span className="sk-subtle">
                {formatAuthor(job.author)} · <Ago at={job.started} />
              </span>
            </p>
            <Details report={report} />
          </Alert>
        </section>
      )}
    </Loaded>
  );
}

function Details({ report }: { report: Job }) {
  const failure = failureOf(report);
  return failure ? <ErrorText error={failure} /> : <JobProgress job={report} />;
}
