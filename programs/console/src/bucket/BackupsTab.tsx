import { Alert, Button } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../api/client';
import type { Schema } from '../api/types';
import { FromNode } from '../module/FromNode';
import { NodeDown } from '../module/NodeCards';
import { useTab } from '../module/tab';
import { useHasRole } from '../session/role';
import { Command, commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { ErrorAlert } from '../ui/ErrorAlert';
import { Time } from '../ui/Time';
import { BackupDialog } from './BackupDialog';
import { follow } from './follow';
import { useBackupList } from './useBackupList';

interface Props {
  list: Schema<'BackupList'>;
}

export function BackupsTab() {
  const { t } = useTranslation('bucket');
  const { via } = useTab();
  const query = useBackupList();
  return (
    <>
      <NodeDown node={via}>{t('allDown')}</NodeDown>
      <p>{t('about')}</p>
      <FromNode node={via} query={query}>
        {(list) => (
          <>
            <Summary list={list} />
            <Actions list={list} />
            {list.plan && (!list.error || list.backups.length > 0) && <Backups list={list} />}
          </>
        )}
      </FromNode>
    </>
  );
}

function Summary({ list: { plan, progress, next, error } }: Props) {
  const { t } = useTranslation('bucket');
  if (!plan || !progress || !next) return <p>{t('notSetUp')}</p>;
  const { node } = progress;
  return (
    <>
      <p>{t('plan', { ...plan })}</p>
      {progress.running ? (
        <p>{t('running', { node })}</p>
      ) : (
        <p>
          {t('next')} <Time at={next} />
        </p>
      )}
      {progress.error && !progress.running && (
        <Alert variant="warning" isInline component="p" title={t('failed', { node })}>
          {progress.error}
        </Alert>
      )}
      {error && (
        <Alert variant="danger" isInline component="p" title={t('unreadable')}>
          {error}
        </Alert>
      )}
    </>
  );
}

function Actions({ list: { plan } }: Props) {
  const { t } = useTranslation('bucket');
  const { module, via } = useTab();
  const isAdmin = useHasRole('ADMIN');
  const mayControl = useHasRole('CONTROL');
  const [open, setOpen] = useState<'change' | 'off'>();
  const close = () => setOpen(undefined);
  const params = { path: { module } };
  const job = useMutation({
    mutationFn: (name: 'now' | 'drill') =>
      follow(
        api(via.name).POST(`/modules/{module}/backup/${name}`, { params, body: {} }),
        via.name,
        t(name),
      ),
  });
  const starter = (name: 'now' | 'drill') => (
    <Button
      variant="secondary"
      isLoading={job.isPending && job.variables === name}
      isDisabled={job.isPending}
      onClick={() => job.mutate(name)}
    >
      {t(name)}
    </Button>
  );
  return (
    <>
      <div className="sk-module-row">
        {isAdmin && (
          <Button onClick={() => setOpen('change')}>{t(plan ? 'change' : 'setUp')}</Button>
        )}
        {plan && mayControl && starter('now')}
        {plan && isAdmin && starter('drill')}
        {plan && isAdmin && (
          <Button variant="link" isDanger onClick={() => setOpen('off')}>
            {t('off')}
          </Button>
        )}
      </div>
      {job.error && <ErrorAlert error={job.error} />}
      {open === 'change' && <BackupDialog plan={plan} onClose={close} />}
      {open === 'off' && <OffDialog onClose={close} />}
    </>
  );
}

function OffDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('bucket');
  const { module, via } = useTab();
  const params = { path: { module } };
  return (
    <ConfirmDialog
      isDangerous
      title={t('off')}
      confirm={t('off')}
      command={{ text: commandLine('safekit', 'backup', 'off', '-m', module) }}
      run={() =>
        follow(api(via.name).DELETE('/modules/{module}/backup', { params }), via.name, t('off'))
      }
      onClose={onClose}
    >
      <p>{t('offEffect')}</p>
    </ConfirmDialog>
  );
}

function Backups({ list: { module, backups } }: Props) {
  const { t } = useTranslation('bucket');
  if (backups.length === 0) return <p>{t('none')}</p>;
  return (
    <Table variant="compact" aria-label={t('table.title')}>
      <Thead>
        <Tr>
          <Th>{t('table.time')}</Th>
          <Th>{t('table.node')}</Th>
          <Th>{t('table.restore')}</Th>
        </Tr>
      </Thead>
      <Tbody>
        {backups.map(({ id, time, node }) => (
          <Tr key={id}>
            <Td dataLabel={t('table.time')}>
              <Time at={time} />
            </Td>
            <Td dataLabel={t('table.node')}>{node}</Td>
            <Td dataLabel={t('table.restore')}>
              <Command text={commandLine('safekit', 'backup', 'restore', id, '-m', module)} />
            </Td>
          </Tr>
        ))}
      </Tbody>
    </Table>
  );
}
