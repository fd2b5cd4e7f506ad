import { Alert } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { announce } from '../actions/announcements';
import { via } from '../actions/run';
import { api, result, send } from '../api/client';
import { apiUrl } from '../api/urls';
import { useModule } from '../live/useModules';
import { ALL_LEVELS } from '../module/log/log';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { download, saveBlob } from '../ui/download';
import { Output } from '../ui/Output';
import type { DebugRequest } from './DebugMenu';

export function DebugDialog({ request, onClose }: { request: DebugRequest; onClose: () => void }) {
  const { t, i18n } = useTranslation('actions');
  const { kind, module, node } = request;
  const [missing, setMissing] = useState<string>();
  const { nodes = [], replica } = useModule(module) ?? {};
  const targets = [...nodes, ...(replica && kind === 'snapshot' ? [replica] : [])].filter(
    (each) => !node || each.node === node,
  );
  const reachable = targets.filter((each) => each.isReachable).map((each) => each.node);
  const down = targets.filter((each) => !each.isReachable).map((each) => each.node);
  const list = (names: string[]) => new Intl.ListFormat(i18n.language).format(names);
  const path = `/modules/${encodeURIComponent(module)}`;

  async function saveSnapshot() {
    setMissing(undefined);
    const query = node ? `?${new URLSearchParams({ node })}` : '';
    const response = await send(new Request(apiUrl(`${path}/snapshot${query}`)));
    const lacks = response.headers.get('X-Snapshot-Missing');
    const name = ['snapshot', node, module, lacks && 'partial'].filter(Boolean).join('_');
    saveBlob(await response.blob(), `${name}.zip`);
    if (lacks) setMissing(decodeURIComponent(lacks));
    else onClose();
  }
  const saveLog = (name: string) =>
    download(
      apiUrl(`${path}/log?level=${ALL_LEVELS}`, via(name)),
      `${module}-${name}-log.txt`,
      'text/plain',
    );
  const startDump = async (name: string) => {
    const { job } = await result(
      api(via(name)).POST('/modules/{module}/dump', { params: { path: { module } } }),
    );
    const title = t('jobs.ofModule', { operation: t('operation.dump'), module, node: name });
    announce({ node: name, id: job.id, title });
  };
  const runs = {
    snapshot: saveSnapshot,
    logs: () => Promise.all(reachable.map(saveLog)),
    dump: () => Promise.all(reachable.map(startDump)),
  };
  const prefix = `safekit -H ${node ?? '"*"'}`;
  const commands = {
    snapshot: `safekit snapshot -m ${module}${node ? ` --node ${node}` : ''} /tmp/snapshot_${module}.zip`,
    logs: `${prefix} logsave -m ${module} -A /tmp/${module}-log.txt`,
    dump: `${prefix} dump -m ${module}`,
  };
  return (
    <ConfirmDialog
      title={t(`debug.${kind}.title`, { module })}
      confirm={t(`debug.${kind}.label`)}
      command={{ text: commands[kind] }}
      isDisabled={reachable.length === 0}
      staysOpen={kind === 'snapshot'}
      isDone={missing !== undefined}
      run={runs[kind]}
      onClose={onClose}
    >
      {reachable.length > 0 && <p>{t(`debug.${kind}.effect`, { nodes: list(reachable) })}</p>}
      {kind === 'snapshot' && <p>{t('debug.secrets')}</p>}
      {missing && (
        <Alert variant="warning" isInline role="alert" component="p" title={t('debug.partial')}>
          <Output text={missing} />
        </Alert>
      )}
      {down.length > 0 && !missing && (
        <Alert
          variant="warning"
          isInline
          component="p"
          title={t('debug.unreachable', { count: down.length, nodes: list(down) })}
        />
      )}
    </ConfirmDialog>
  );
}
