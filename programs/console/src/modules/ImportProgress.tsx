import {
  Button,
  Modal,
  ModalBody,
  ModalFooter,
  ModalHeader,
  Spinner,
  Stack,
} from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useId } from 'react';
import { useTranslation } from 'react-i18next';
import { announce } from '../actions/announcements';
import { useJobReport } from '../actions/jobs';
import { api } from '../api/client';
import { ApiError } from '../api/errors';
import type { Job } from '../api/jobs';
import { ErrorAlert } from '../ui/ErrorAlert';
import { Loaded } from '../ui/Loaded';
import { Output } from '../ui/Output';
import { Ago } from '../ui/Time';

interface Props {
  /** The job of init on the connected node. */
  id: number;
  module: string;
  onCreated: (job: Job) => void;
  onBack: () => void;
  onClose: () => void;
}

/** Follows a copy that may take hours, also across a lost connection or an expired session. */
export function ImportProgress({ id, module, onCreated, onBack, onClose }: Props) {
  const { t } = useTranslation('modules');
  const titleId = useId();
  const query = useJobReport('', id);
  const cancel = useMutation({
    mutationFn: () => api().DELETE('/actions/{id}', { params: { path: { id } } }),
  });
  const job = query.data;
  useEffect(() => {
    if (job?.job.state === 'SUCCEEDED') onCreated(job);
  }, [job, onCreated]);
  const isRunning = !job || job.job.state === 'RUNNING';
  const title = t('import.title', { module });

  function close() {
    if (isRunning) announce({ node: '', id, title });
    onClose();
  }

  return (
    <Modal isOpen variant="medium" onClose={close} aria-labelledby={titleId}>
      <ModalHeader title={title} labelId={titleId} />
      <ModalBody>
        <Stack hasGutter>
          <Loaded query={query}>{(report) => <Steps report={report} />}</Loaded>
          {cancel.error && <ErrorAlert error={cancel.error} />}
        </Stack>
      </ModalBody>
      <ModalFooter>
        {isRunning ? (
          <>
            <Button variant="secondary" onClick={close}>
              {t('import.background')}
            </Button>
            <Button
              variant="link"
              isDanger
              isDisabled={cancel.isSuccess}
              isLoading={cancel.isSuccess}
              onClick={() => cancel.mutate()}
            >
              {t('import.cancel')}
            </Button>
          </>
        ) : (
          <Button onClick={onBack}>{t('import.back')}</Button>
        )}
      </ModalFooter>
    </Modal>
  );
}

function Steps({ report: { job, steps, output, problem } }: { report: Job }) {
  const { t } = useTranslation('modules');
  const text = steps.map((step) => step.text).join('\n');
  return (
    <>
      {job.state === 'RUNNING' && (
        <>
          <p>{t('import.running')}</p>
          <p>
            <Spinner isInline aria-hidden /> {t('import.started')} <Ago at={job.started} />
          </p>
        </>
      )}
      {text && <Output key={text} text={text} showsEnd />}
      {problem && <ErrorAlert error={new ApiError(problem, output.split('\n').filter(Boolean))} />}
    </>
  );
}
