import { Button, Label } from '@patternfly/react-core';
import { Tbody, Td, Tr } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { api, result } from '../api/client';
import { runJob } from '../api/jobs';
import type { Schema } from '../api/types';
import { useHasRole } from '../session/role';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { DataTable } from './DataTable';
import { FromNode } from './FromNode';
import { NodeDown } from './NodeCards';
import { tabPath } from './paths';
import { ResourceValue } from './resources/ResourceValue';
import { useTab } from './tab';
import { Workload } from './Workload';

const COLUMNS = ['name', 'state', 'checks', 'restarts', 'actions'] as const;

export function ServicesTab() {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const [service, setService] = useState<string>();
  const params = { path: { module } };
  const query = useQuery({
    queryKey: ['services', module, node.name],
    queryFn: () => result(api(node.name).GET('/modules/{module}/services', { params })),
    enabled: !node.isDown,
    // systemd restarts a service without an event.
    refetchInterval: 5000,
  });
  async function restart(name: string) {
    await runJob(
      api(node.name).POST('/modules/{module}/services/restart', {
        params,
        body: { service: name },
      }),
      node.name,
    );
    await query.refetch();
  }
  return (
    <>
      <NodeDown node={node}>{t('services.nodeDown')}</NodeDown>
      <FromNode node={node} query={query}>
        {({ services, workload }) => (
          <>
            {' '}
            {services.length === 0 ? (
              !workload && <p>{t('services.none')}</p>
            ) : (
              <DataTable
                label={t('tabs.services')}
                columns={COLUMNS.map((each) => t(`services.column.${each}`))}
              >
                <Tbody>
                  {services.map((each) => (
                    <Row key={each.name} service={each} onRestart={() => setService(each.name)} />
                  ))}
                </Tbody>
              </DataTable>
            )}{' '}
            {workload && <Workload {...workload} />}{' '}
          </>
        )}
      </FromNode>
      {service && (
        <ConfirmDialog
          title={t('services.restartNamed', { service })}
          confirm={t('services.restart')}
          command={{
            node: node.name,
            text: commandLine('safekit', 'service', 'restart', service, '-m', module),
          }}
          run={() => restart(service)}
          onClose={() => setService(undefined)}
        >
          <p>{t('services.effect', { service })}</p>
        </ConfirmDialog>
      )}
    </>
  );
}

function Row(props: { service: Schema<'ServiceListService'>; onRestart: () => void }) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const { name, running, state, helper, checks, restarts } = props.service;
  const shouldRun = !node.isDown && node.runsApplication;
  const mayRestart = useHasRole('CONTROL') && shouldRun && !name.endsWith('.socket');
  return (
    <Tr>
      <Td className="sk-module-main">{helper ? t('services.helper', { name }) : name}</Td>
      <Td>
        <Label variant="outline" status={shouldRun ? (running ? 'success' : 'danger') : undefined}>
          {state}
        </Label>
      </Td>
      <Td>
        {Object.entries(checks).map(([resource, value]) => (
          <div key={resource}>
            {resource} <ResourceValue name={resource} value={value} isStale={node.isDown} />
          </div>
        ))}
      </Td>
      <Td>{t('services.restarts', { count: restarts })}</Td>
      <Td>
        <div className="sk-module-row">
          <Link
            to={`${tabPath(module, node.name, 'application')}?${new URLSearchParams({ service: name })}`}
          >
            {t('tabs.logs')}
          </Link>
          {mayRestart && (
            <Button
              variant="link"
              isInline
              aria-label={t('services.restartNamed', { service: name })}
              onClick={props.onRestart}
            >
              {t('services.restart')}
            </Button>
          )}
        </div>
      </Td>
    </Tr>
  );
}
