import { Alert, Button, Gallery, PageSection, Stack } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Navigate, useNavigate } from 'react-router';
import { api, result } from '../api/client';
import { reload } from '../api/queries';
import type { Schema } from '../api/types';
import { apiUrl } from '../api/urls';
import { own } from '../live/cluster';
import { useLive, useLiveQuery, useStatus } from '../live/hooks';
import { download } from '../ui/download';
import { ErrorAlert } from '../ui/ErrorAlert';
import { formatList } from '../ui/format';
import { Loaded } from '../ui/Loaded';
import { PageHeader } from '../ui/PageHeader';
import { NodeCard } from './NodeCard';
import { NodeResults, type Report } from './NodeResults';
import { NodesDialog } from './NodesDialog';

const WIZARD = '/configuration/cluster/config';

export function ClusterPage() {
  const { t } = useTranslation('cluster');
  const navigate = useNavigate();
  const status = useStatus();
  const [isUnconfiguring, setUnconfiguring] = useState(false);
  const [report, setReport] = useState<Report>();
  const saving = useMutation({
    mutationFn: () =>
      download(apiUrl('/cluster/config'), 'cluster.xml', 'application/octet-stream'),
  });
  const hasCluster = Boolean(status.data?.node);
  if (status.data && !hasCluster && !report && !isUnconfiguring) {
    return <Navigate to={WIZARD} replace />;
  }
  const actions = (
    <>
      <Button onClick={() => navigate(WIZARD)}>{t('home.configure')}</Button>
      <Button variant="secondary" isDisabled={!hasCluster} onClick={() => saving.mutate()}>
        {t('home.download')}
      </Button>
      <Button variant="secondary" isDisabled={!hasCluster} onClick={() => setUnconfiguring(true)}>
        {t('unconfigure.button')}
      </Button>
    </>
  );
  return (
    <>
      <PageHeader title={t('home.title')} help="cluster" actions={actions} />
      <PageSection>
        <Stack hasGutter>
          {saving.error && <ErrorAlert error={saving.error} />}
          {report && <NodeResults report={report} onClose={() => setReport(undefined)} />}
          <Loaded query={status}>{(data) => data.node && <Nodes status={data} />}</Loaded>
        </Stack>
      </PageSection>
      {isUnconfiguring && status.data && (
        <UnconfigureDialog
          status={status.data}
          onDone={(done) => {
            setReport({ ...done, unconfirmed: t('unconfigure.unconfirmed') });
            void reload({});
          }}
          onClose={() => setUnconfiguring(false)}
        />
      )}
    </>
  );
}

function Nodes({ status }: { status: Schema<'ClusterStatus'> }) {
  const { t } = useTranslation('cluster');
  const query = useLiveQuery(
    {
      queryKey: ['cluster-home'],
      queryFn: () =>
        Promise.all([
          result(api().GET('/layout')),
          result(api().GET('/cluster/config/signatures')),
        ]),
      gcTime: 0,
      // The other nodes report a new signature a moment after the job has ended.
      refetchInterval: 5_000,
    },
    ({ type }) => type === 'NODE' || type === 'JOB',
  );
  return (
    <Loaded query={query}>
      {([layout, { nodes: applied, unreachable }]) => {
        const here = applied.find(({ node }) => node === layout.node);
        const differing = applied.filter(({ signature }) => signature !== here?.signature);
        const nodes = formatList(differing.map(({ node }) => node));
        return (
          <>
            {differing.length > 0 && (
              <Alert variant="warning" isInline component="p" title={t('home.differ', { nodes })}>
                {t('home.differAdvice')}
              </Alert>
            )}
            <Gallery hasGutter minWidths={{ default: '100%', md: '24rem' }}>
              {layout.nodes.map((node) => (
                <NodeCard
                  key={node}
                  node={node}
                  layout={layout}
                  applied={applied.find((each) => each.node === node)}
                  silence={
                    status.nodes.find((each) => each.node === node)?.silence ||
                    own(unreachable, node)
                  }
                />
              ))}
            </Gallery>
          </>
        );
      }}
    </Loaded>
  );
}

function UnconfigureDialog(props: {
  status: Schema<'ClusterStatus'>;
  onDone: (report: Report) => void;
  onClose: () => void;
}) {
  const { status, ...rest } = props;
  const { t } = useTranslation('cluster');
  const live = useLive(({ cluster }) => cluster);

  function obstacle(node: string): string | undefined {
    const running = Object.entries(own(live, node)?.modules ?? {})
      .filter(([, { state }]) => !state.startsWith('STOP'))
      .map(([module]) => module);
    if (running.length > 0) return t('unconfigure.running', { modules: formatList(running), node });
  }

  return (
    <NodesDialog
      {...rest}
      title={t('unconfigure.title')}
      explanation={t('unconfigure.explanation')}
      nodes={status.nodes.map(({ node, heard }) => ({
        node,
        obstacle: heard ? obstacle(node) : t('unreachable', { ns: 'common' }),
      }))}
      connected={status.node}
      confirm={(nodes) => t('unconfigure.confirm', { nodes })}
      words={['cluster', 'deconfig']}
      request={(node) => api(node).DELETE('/cluster/config')}
    />
  );
}
