import { Alert, AlertActionCloseButton, AlertGroup, Spinner } from '@patternfly/react-core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { diagnosticsOf, type Job } from '../api/jobs';
import { useStatus } from '../live/hooks';
import { Diagnostics } from '../ui/Diagnostics';
import { JobProgress } from '../ui/JobProgress';
import { Output } from '../ui/Output';
import { capitalized, sentence } from '../ui/text';
import { type Announcement, dismiss, forget, useAnnouncements } from './announcements';
import { causesOf, isSuperseded } from './failures';
import { useJobReport, useJobs } from './jobs';
import { modulePath } from './offers';

const SUCCESS_SHOWN_MS = 6_000;

/** The progress and outcome of this tab's jobs. A failure stays until a retry succeeds. */
export function JobToasts() {
  return (
    <AlertGroup isToast isLiveRegion className="sk-toasts">
      {useAnnouncements().map((job) => (
        <Toast key={`${job.title} ${job.id}`} job={job} />
      ))}
    </AlertGroup>
  );
}

function Toast({ job }: { job: Announcement }) {
  const { t } = useTranslation('actions');
  const { data, error } = useJobReport(job.node, job.id);
  const state = error
    ? 'UNKNOWN'
    : (data?.job.state ?? (job.id === undefined ? 'SUCCEEDED' : 'RUNNING'));
  const warnings = data?.steps.filter((step) => job.showsWarnings && step.warning) ?? [];
  const stays = warnings.length > 0;
  useEffect(() => {
    if (state !== 'SUCCEEDED') return;
    forget(job);
    if (stays) return;
    const timer = setTimeout(() => dismiss(job), SUCCESS_SHOWN_MS);
    return () => clearTimeout(timer);
  }, [state, job, stays]);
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
      {data && state === 'RUNNING' && (
        <JobProgress job={{ ...data, steps: data.steps.slice(-1) }} />
      )}
      {warnings.map(({ text }) => (
        <p key={text} lang="en">
          {text}
        </p>
      ))}
      {data && state === 'FAILED' && <Failure job={job} report={data} />}
    </Alert>
  );
}

function Failure({ job, report }: { job: Announcement; report: Job }) {
  const { t } = useTranslation('actions');
  const { message, cause, advice } = report.problem ?? {};
  const { module } = report.job;
  const status = useStatus().data;
  const failed = { ...report.job, node: job.node || (status?.node ?? '') };
  const causes = causesOf(failed, status?.matters ?? []);
  const node = causes[0]?.node ?? job.node;
  const isObsolete = isSuperseded(failed, useJobs().data?.jobs ?? []);
  useEffect(() => {
    if (isObsolete) dismiss(job);
  }, [isObsolete, job]);
  const error = [message, cause, advice].flatMap((text) =>
    text ? sentence(capitalized(text.trim())) : [],
  );
  const diagnostics = diagnosticsOf(report);
  return (
    <>
      {causes.map((each) => (
        <div key={each.id}>
          <p>
            {sentence(each.title)} {each.cause}
          </p>
          <Diagnostics text={each.diagnostics} />
        </div>
      ))}
      {error.map((text) => (
        <p key={text} lang="en">
          {text}
        </p>
      ))}
      {diagnostics.length > 0 && <Output text={diagnostics.join('\n')} showsEnd />}
      {module && (
        <Link
          to={node ? modulePath(module, 'logs', node) : modulePath(module, 'timeline')}
          onClick={() => dismiss(job)}
        >
          {t(node ? 'link.logs' : 'link.timeline', { node })}
        </Link>
      )}
    </>
  );
}
