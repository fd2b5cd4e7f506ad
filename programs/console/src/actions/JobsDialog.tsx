import {
  Alert,
  Button,
  Label,
  Modal,
  ModalBody,
  ModalHeader,
  Spinner,
} from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client';
import { failureOf } from '../api/jobs';
import { useHasRole } from '../session/role';
import { ErrorAlert } from '../ui/ErrorAlert';
import { formatList } from '../ui/format';
import { JobProgress } from '../ui/JobProgress';
import { Loaded } from '../ui/Loaded';
import { Ago } from '../ui/Time';
import { formatAuthor, type NodeJob, useJobReport, useJobs, useOperationName } from './jobs';
import { via } from './run';
import './actions.css';

const RECENT = 30;
const ON_ALL_NODES = /^(module (start|stop)|maintenance (on|off)|repair|-E)$/;

export function JobsDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('actions');
  const id = useId();
  return (
    <Modal isOpen variant="medium" position="top" onClose={onClose} aria-labelledby={id}>
      <ModalHeader title={t('jobs.title')} description={t('jobs.description')} labelId={id} />
      <ModalBody tabIndex={0} role="region" aria-labelledby={id}>
        <Loaded query={useJobs()}>
          {({ jobs, missing }) => (
            <>
              {missing.length > 0 && (
                <Alert
                  variant="warning"
                  isInline
                  isPlain
                  component="p"
                  title={t('jobs.missing', { nodes: formatList(missing), count: missing.length })}
                />
              )}
              {jobs.length === 0 && <p>{t('jobs.none')}</p>}
              <ul>
                {jobs
                  .filter((job, index) => index < RECENT || job.state === 'RUNNING')
                  .map((job) => (
                    <Row key={`${job.node} ${job.id}`} job={job} />
                  ))}
              </ul>
            </>
          )}
        </Loaded>
      </ModalBody>
    </Modal>
  );
}

function Row({ job }: { job: NodeJob }) {
  const { t } = useTranslation('actions');
  const [isOpen, setOpen] = useState(job.state === 'RUNNING');
  const mayRead = useHasRole('CONTROL');
  const { module, node } = job;
  const names = { operation: useOperationName(job.operation), module, node };
  const scope = ON_ALL_NODES.test(job.operation) ? 'ofAllNodes' : module ? 'ofModule' : 'ofNode';
  const title = t(`jobs.${scope}`, names);
  return (
    <li className="sk-job">
      <div className="sk-job__summary">
        <div className="sk-job__title">
          <strong>{title}</strong>
          <div className="sk-subtle">
            {formatAuthor(job.author)} · <Ago at={job.started} />
          </div>
        </div>
        <JobState state={job.state} />
        {mayRead && (
          <Button variant="link" size="sm" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {t('jobs.details')}
          </Button>
        )}
      </div>
      {mayRead && isOpen && <Report job={job} />}
    </li>
  );
}

function JobState({ state }: { state: NodeJob['state'] }) {
  const { t } = useTranslation('actions');
  const statuses = { SUCCEEDED: 'success', FAILED: 'danger', CANCELLED: 'warning' } as const;
  const text = t(`jobs.state.${state}`);
  return state === 'RUNNING' ? (
    <Label color="blue" icon={<Spinner isInline aria-hidden />}>
      {text}
    </Label>
  ) : (
    <Label status={statuses[state]} variant="outline">
      {text}
    </Label>
  );
}

function Report({ job: { node, id, state } }: { job: NodeJob }) {
  const { t } = useTranslation('actions');
  const cancel = useMutation({
    mutationFn: () => api(via(node)).DELETE('/actions/{id}', { params: { path: { id } } }),
  });
  return (
    <div className="sk-job__report">
      <Loaded query={useJobReport(node, id)}>
        {(report) => {
          const failure = failureOf(report);
          if (failure) return <ErrorAlert error={failure} />;
          return report.steps.length > 0 || report.output || report.progress ? (
            <JobProgress job={report} />
          ) : (
            <p className="sk-subtle">{t('jobs.silent')}</p>
          );
        }}
      </Loaded>
      {state === 'RUNNING' && (
        <p>
          <Button variant="link" isInline isDanger onClick={() => cancel.mutate()}>
            {t('jobs.cancel')}
          </Button>{' '}
          <span className="sk-subtle">{t('jobs.cancelEffect')}</span>
        </p>
      )}
      {cancel.error && <ErrorAlert error={cancel.error} />}
    </div>
  );
}
