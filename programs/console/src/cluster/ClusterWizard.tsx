import { PageSection, ProgressStep, ProgressStepper, Stack } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import { reload } from '../api/queries';
import type { Schema } from '../api/types';
import { LeaveGuard } from '../ui/LeaveGuard';
import { Loaded } from '../ui/Loaded';
import { PageHeader } from '../ui/PageHeader';
import { firstText } from './draft';
import { EditStep } from './EditStep';
import type { Plan } from './plan';
import { applyPlan, type Codes, planChange, readFile, type SavedFile, saveFile } from './requests';
import { ResultStep } from './ResultStep';
import { ReviewStep } from './ReviewStep';
import { useStoredText } from './useStoredText';
import './cluster.css';

const STEPS = ['edit', 'review', 'result'] as const;

export function ClusterWizard() {
  const { t } = useTranslation('cluster');
  const [reloads, setReloads] = useState(0);
  const query = useQuery({
    queryKey: ['cluster-wizard', 'start', reloads],
    queryFn: () => Promise.all([readFile(), result(api().GET('/cluster/addresses'))]),
    gcTime: 0,
  });
  return (
    <>
      <PageHeader title={t('wizard.title')} help="cluster" />
      <PageSection>
        <Loaded query={query}>
          {([file, machine]) => (
            <Steps file={file} machine={machine} onReload={() => setReloads(reloads + 1)} />
          )}
        </Loaded>
      </PageSection>
    </>
  );
}

function Steps(props: { file: SavedFile; machine: Schema<'NodeAddresses'>; onReload: () => void }) {
  const { file, machine, onReload } = props;
  const { saved, setSaved, text, setText, isEdited, discard } = useStoredText(
    file,
    firstText(machine, location.hostname),
  );
  const [codes, setCodes] = useState<Codes>({});
  const planning = useMutation({ mutationFn: () => planChange(text, codes) });
  const applying = useMutation({
    async mutationFn(plan: Plan) {
      setSaved(await saveFile(text, saved));
      return applyPlan(plan, text);
    },
    onSettled: () => void reload({}),
  });
  const validation = planning.data?.impact.validation;
  const plan = validation?.valid ? planning.data : undefined;
  const backToEdit = () => {
    planning.reset();
    applying.reset();
  };
  return (
    <Stack hasGutter className="sk-cluster-wizard">
      <Stepper
        current={applying.data ? 2 : plan ? 1 : 0}
        hasFailed={applying.data?.some(({ error }) => error)}
      />
      {applying.data ? (
        <ResultStep outcomes={applying.data} onBack={backToEdit} />
      ) : plan ? (
        <ReviewStep
          plan={plan}
          before={saved.text}
          after={text}
          isApplying={applying.isPending}
          error={applying.error}
          onApply={() => applying.mutate(plan)}
          onBack={backToEdit}
        />
      ) : (
        <EditStep
          text={text}
          machine={machine}
          codes={codes}
          isEdited={isEdited}
          refused={validation?.findings}
          isChecking={planning.isPending}
          error={planning.error}
          onChange={(next) => {
            planning.reset();
            setText(next);
          }}
          onCodes={(next) => {
            planning.reset();
            setCodes(next);
          }}
          onNext={() => planning.mutate()}
          onReload={() => {
            discard();
            onReload();
          }}
        />
      )}
      <LeaveGuard isActive={isEdited || applying.isPending} onDiscard={discard} />
    </Stack>
  );
}

function Stepper({ current, hasFailed }: { current: number; hasFailed?: boolean }) {
  const { t } = useTranslation('cluster');
  const top = useRef<HTMLDivElement>(null);
  const shown = useRef(current);
  // The button that had the focus is gone, and the new step may be shorter than the old one.
  useEffect(() => {
    if (shown.current !== current) top.current?.focus();
    shown.current = current;
  }, [current]);
  const passed = (step: string) => (hasFailed && step === 'review' ? 'danger' : 'success');
  return (
    <div ref={top} tabIndex={-1} className="sk-cluster-steps">
      <ProgressStepper aria-label={t('wizard.steps')} isCenterAligned className="pf-m-horizontal">
        {STEPS.map((step, index) => (
          <ProgressStep
            key={step}
            isCurrent={index === current}
            variant={index < current ? passed(step) : index === current ? 'info' : 'pending'}
          >
            {t(`wizard.${step}`)}
          </ProgressStep>
        ))}
      </ProgressStepper>
    </div>
  );
}
