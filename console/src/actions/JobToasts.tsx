import { Alert, AlertActionCloseButton, AlertGroup, Spinner } from '@patternfly/react-core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { type Announcement, dismiss, useAnnouncements } from './announcements';
import { JobDetails } from './JobDetails';
import { useJobReport } from './jobs';

const SUCCESS_SHOWN_MS = 6_000;

/** The progress and outcome of the jobs that this tab has started. A failure stays. */
export function JobToasts() {
  return (
    <AlertGroup isToast isLiveRegion className="sk-toasts">
      {useAnnouncements().map((job) => (
        <Toast key={`${job.node} ${job.id}`} job={job} />
      ))}
    </AlertGroup>
  );
}

function Toast({ job }: { job: Announcement }) {
  const { t } = useTranslation('actions');
  const { data, error } = useJobReport(job.node, job.id);
  const state = error ? 'UNKNOWN' : (data?.job.state ?? 'RUNNING');
  useEffect(() => {
    if (state !== 'SUCCEEDED') return;
    const timer = setTimeout(() => dismiss(job), SUCCESS_SHOWN_MS);
    return () => clearTimeout(timer);
  }, [state, job]);
  const variants = {
    RUNNING: 'info',
    SUCCEEDED: 'success',
    FAILED: 'danger',
    CANCELLED: 'warning',
    UNKNOWN: 'warning',
  } as const;
  return (
    <Alert
      variant={variants[state]}
      component="p"
      customIcon={state === 'RUNNING' ? <Spinner isInline aria-hidden /> : undefined}
      title={job.title}
      actionClose={
        <AlertActionCloseButton
          aria-label={t('dismiss', { title: job.title })}
          onClose={() => dismiss(job)}
        />
      }
    >
      <p>{t(`outcome.${state}`)}</p>
      {data && (state === 'RUNNING' || state === 'FAILED') && (
        <JobDetails report={{ ...data, steps: data.steps.slice(-1) }} />
      )}
    </Alert>
  );
}
