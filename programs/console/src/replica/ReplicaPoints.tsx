import { Alert } from '@patternfly/react-core';
import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Schema } from '../api/types';
import { useLiveQuery } from '../live/hooks';
import type { ModuleView } from '../live/moduleView';
import { defaultNode, nodesOf } from '../module/nodes';
import { useNodes } from '../shell/nodes';
import { FilesCommand, RestoreButton } from './PointActions';
import { RecoveryPoints } from './RecoveryPoints';

/** The result of `replica list`, and the node that runs the commands for the module. */
export function useReplicaReport(view: ModuleView) {
  const { module } = view;
  const { connected } = useNodes();
  const member = defaultNode(nodesOf(view), connected);
  const via = member && !member.isDown ? member.name : connected;
  const asked = view.replica ? connected : via;
  const query = useLiveQuery(
    {
      queryKey: ['replica', module, asked],
      queryFn: () =>
        result(api(asked).GET('/modules/{module}/replica/list', { params: { path: { module } } })),
      placeholderData: keepPreviousData,
      refetchInterval: view.replica ? 5_000 : false,
    },
    (event) => event.type === 'JOB' && event.module === module,
  );
  return { query, via };
}

export function ReplicaPoints({
  view,
  report,
}: {
  view: ModuleView;
  report: Schema<'ReplicaReport'>;
}) {
  const [selected, setSelected] = useState('');
  return (
    <>
      <Unreadable error={report.error} />
      {report.store && (
        <RecoveryPoints store={report.store} selected={selected} onSelect={setSelected}>
          {(point) => (
            <>
              <RestoreButton view={view} source="replica" point={point} />
              <FilesCommand module={view.module} source="replica" point={point} />
            </>
          )}
        </RecoveryPoints>
      )}
    </>
  );
}

export function Unreadable({ error }: { error?: string }) {
  const { t } = useTranslation('replica');
  return (
    error && (
      <Alert variant="warning" isInline component="p" title={t('points.unreadable')}>
        {error}
      </Alert>
    )
  );
}
