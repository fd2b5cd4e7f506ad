import { Bullseye, PageSection, Spinner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { layoutQuery } from '../api/queries';
import type { Schema } from '../api/types';
import { useLive, useStatus } from '../live/hooks';
import { useModules } from '../live/useModules';
import { ErrorAlert } from '../ui/ErrorAlert';
import { PageHeader } from '../ui/PageHeader';
import { ModuleList } from './ModuleList';
import { Problems } from './Problems';
import { RecentIncidents } from './RecentIncidents';
import { Setup } from './Setup';
import { isAboutSetup, isUrgent } from './verdict';
import { VerdictPanel } from './VerdictPanel';
import './monitoring.css';

export function MonitoringPage() {
  const { t } = useTranslation('monitoring');
  const { data: status, error, refetch } = useStatus();
  const isStale = useLive((live) => live.staleSince !== undefined);
  return (
    <>
      <PageHeader title={t('title')} help="console#monitoring" />
      <PageSection hasBodyWrapper={false} className="sk-monitoring">
        {error && !(status && isStale) && <ErrorAlert error={error} onRetry={refetch} />}
        {status && <Cluster status={status} isStale={isStale || error !== null} />}
        {!status && !error && <Loading />}
      </PageSection>
    </>
  );
}

function Cluster({ status, isStale }: { status: Schema<'ClusterStatus'>; isStale: boolean }) {
  const modules = useModules();
  const layout = useQuery({ ...layoutQuery, staleTime: Infinity });
  if (!modules) return <Loading />;
  const hasModules = modules.length > 0;
  const isSplit = hasModules && status.matters.some(isUrgent);
  const problems = <Problems matters={status.matters} isStale={isStale} />;
  return (
    <>
      <VerdictPanel status={status} modules={modules} />
      {layout.error && !isStale && <ErrorAlert error={layout.error} onRetry={layout.refetch} />}
      <div className="sk-cluster" data-split={isSplit || undefined}>
        {status.level !== 'well' && problems}
        <div className="sk-cluster__main">
          {status.matters.some(isAboutSetup) && (
            <Setup missing={status.node ? 'modules' : 'cluster'} />
          )}
          {hasModules && <ModuleList modules={modules} />}
          {status.level === 'well' && problems}
          <RecentIncidents modules={modules} />
        </div>
      </div>
    </>
  );
}

function Loading() {
  const { t } = useTranslation();
  return (
    <Bullseye>
      <Spinner size="lg" aria-label={t('loading')} />
    </Bullseye>
  );
}
