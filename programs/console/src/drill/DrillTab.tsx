import { Alert, Button, ToggleGroup, ToggleGroupItem } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'react-router';
import { api, result } from '../api/client';
import { hasCode } from '../api/errors';
import { type Job, runJob } from '../api/jobs';
import type { Schema } from '../api/types';
import { useLiveQuery, useStatus } from '../live/hooks';
import { languageQuery } from '../locales/query';
import { FromNode } from '../module/FromNode';
import { NodeDown } from '../module/NodeCards';
import { useTab } from '../module/tab';
import { useHasRole } from '../session/role';
import { ErrorAlert } from '../ui/ErrorAlert';
import { Time } from '../ui/Time';
import { DrillForm } from './DrillForm';
import { DrillReport } from './DrillReport';
import { IsolatedDrillForm } from './IsolatedDrillForm';
import './drill.css';

async function latestReport(module: string, node: string, isolated: boolean) {
  const params = {
    path: { module },
    query: { ...languageQuery(), isolated: isolated || undefined },
  };
  try {
    return await result(api(node).GET('/modules/{module}/drill/report', { params }));
  } catch (error) {
    if (hasCode(error, 'NOT_FOUND')) return null;
    throw error;
  }
}

export function DrillTab() {
  const { t } = useTranslation('drill');
  const [search, setSearch] = useSearchParams();
  const kind = search.get('kind') === 'isolated' ? 'isolated' : 'failover';
  return (
    <>
      <ToggleGroup aria-label={t('kinds')} className="sk-module-views">
        {(['failover', 'isolated'] as const).map((each) => (
          <ToggleGroupItem
            key={each}
            text={t(`kind.${each}`)}
            isSelected={each === kind}
            onChange={() => setSearch({ kind: each })}
          />
        ))}
      </ToggleGroup>
      <Drills key={kind} isolated={kind === 'isolated'} />
    </>
  );
}

function Drills({ isolated }: { isolated: boolean }) {
  const { t } = useTranslation('drill');
  const { module, nodes, via } = useTab();
  const connected = useStatus().data?.node;
  const mayControl = useHasRole('CONTROL');
  const query = useLiveQuery(
    {
      queryKey: ['drill', module, via.name, isolated],
      queryFn: () => latestReport(module, via.name, isolated),
      enabled: !via.isDown,
      refetchInterval: 2_000,
    },
    (event) => event.type === 'JOB' && event.module === module,
  );
  // A drill that is refused after all has no report, only a failed job.
  const job = useMutation({ mutationFn: (data: Job) => runJob(Promise.resolve({ data })) });
  const isBusy =
    job.isPending || query.data?.roles === 'PENDING' || query.data?.outcome === 'RUNNING';
  const Form = isolated ? IsolatedDrillForm : DrillForm;
  return (
    <>
      <NodeDown node={via}>{t('allDown')}</NodeDown>
      <p>{t(isolated ? 'isolated.about' : 'about')}</p>
      <LastPass isolated={isolated} />
      {mayControl &&
        (nodes.some(({ name }) => name === connected) ? (
          <Form isBusy={isBusy} onStart={job.mutate} />
        ) : (
          <p>{t('elsewhere', { node: via.name })}</p>
        ))}
      {job.error && <ErrorAlert error={job.error} />}
      <FromNode node={via} query={query}>
        {(report) =>
          report ? (
            <>
              <DrillReport report={report} />
              <ReportActions key={report.id} report={report} />
            </>
          ) : (
            <p>{t(isolated ? 'isolated.none' : 'none')}</p>
          )
        }
      </FromNode>
    </>
  );
}

function LastPass({ isolated }: { isolated: boolean }) {
  const { t } = useTranslation('drill');
  const { module } = useTab();
  const status = useStatus().data;
  const pass = (isolated ? status?.standbyStarts : status?.drills)?.find(
    (each) => each.module === module,
  );
  if (!pass) return null;
  const active = status?.modules.find((each) => each.module === module)?.serving ?? [];
  if ('node' in pass && active.includes(pass.node)) {
    return (
      <Alert
        variant="warning"
        isInline
        isPlain
        component="p"
        title={t('untested', { node: pass.node })}
      />
    );
  }
  const changed = 'configurationChanged' in pass && pass.configurationChanged;
  return (
    <Alert
      variant={changed || pass.failedSince ? 'warning' : 'info'}
      isInline
      isPlain
      component="p"
      title={
        <>
          {t(isolated ? 'isolated.lastPass' : 'lastPass')} <Time at={pass.time} />
        </>
      }
    >
      {pass.failedSince ? t('failedSince') : changed && t('changed')}
    </Alert>
  );
}

function ReportActions({
  report: { id, node, outcome, sandbox },
}: {
  report: Schema<'DrillReport'>;
}) {
  const { t } = useTranslation('drill');
  const mayControl = useHasRole('CONTROL');
  const cancel = useMutation({
    mutationFn: () => api(node).DELETE('/actions/{id}', { params: { path: { id } } }),
  });
  return (
    <>
      <div className="sk-module-row">
        {outcome !== 'RUNNING' && (
          <Button variant="secondary" onClick={() => window.print()}>
            {t('print')}
          </Button>
        )}
        {outcome === 'RUNNING' && mayControl && (
          <Button
            variant="secondary"
            isDanger
            isAriaDisabled={cancel.isPending || cancel.isSuccess}
            onClick={() => cancel.mutate()}
          >
            {t(sandbox ? 'isolated.cancel' : 'cancel')}
          </Button>
        )}
      </div>
      {cancel.error && <ErrorAlert error={cancel.error} />}
    </>
  );
}
