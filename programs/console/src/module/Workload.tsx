import { Label, Title } from '@patternfly/react-core';
import { Tbody, Td, Tr } from '@patternfly/react-table';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import { Command, commandLine } from '../ui/Command';
import { formatBytes } from '../ui/format';
import { DataTable } from './DataTable';
import { Fact, Facts } from './Fact';
import { useTab } from './tab';

const COLUMNS = {
  units: ['unit', 'state', 'description'],
  containers: ['container', 'state', 'health', 'image', 'project'],
  ports: ['port', 'stopped'],
  lost: ['port', 'unit'],
  unreplicated: ['path', 'container'],
} as const;

/** What a whole server or Docker engine reports on one node. */
export function Workload({ active, report, images }: Schema<'WorkloadState'>) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  if (!active) return <p>{t('workload.inactive', { node: node.name })}</p>;
  return (
    <>
      <Facts>
        <Fact term={t('workload.server')}>{report?.system && <State text={report.system} />}</Fact>
        {report?.usage && <Usage {...report.usage} />}
        {images.map(({ directory, freeBytes, sizeBytes }) => (
          <Fact key={directory} term={t('workload.image')}>
            {' '}
            {t('workload.free', { free: formatBytes(freeBytes), size: formatBytes(sizeBytes) })}
            <span className="sk-subtle">{directory}</span>
          </Fact>
        ))}
      </Facts>
      {report ? <Report {...report} /> : <p role="status">{t('workload.silent')}</p>}
      {report?.system && (
        <div>
          <p className="sk-subtle">{t('workload.shell', { node: node.name })}</p>
          <Command text={commandLine('safekit', 'shell', '-m', module)} />
        </div>
      )}
    </>
  );
}

function Usage({
  memoryBytes,
  memoryLimitBytes,
  milliCpus,
  milliCpuLimit,
}: Schema<'ApplicationReportUsage'>) {
  const { t, i18n } = useTranslation('module');
  const cpus = (thousandths: number) =>
    (thousandths / 1000).toLocaleString(i18n.language, { maximumFractionDigits: 2 });
  const share = (format: (value: number) => string, used: number, limit: number) =>
    limit > 0 ? t('workload.used', { used: format(used), limit: format(limit) }) : format(used);
  return (
    <>
      <Fact term={t('workload.memory')}>
        {memoryBytes > 0 && share(formatBytes, memoryBytes, memoryLimitBytes)}
      </Fact>
      <Fact term={t('workload.cpus')}>{share(cpus, milliCpus, milliCpuLimit)}</Fact>
    </>
  );
}

function Report(report: Schema<'ApplicationReport'>) {
  const { t } = useTranslation('module');
  const { system, units, containers, ports, unreplicated, omitted } = report;
  return (
    <>
      {system === 'running' && units.length === 0 && <p>{t('workload.noFailedUnit')}</p>}
      {!system && containers.length === 0 && <p>{t('workload.noContainer')}</p>}
      <Section
        kind="units"
        rows={units.map((each) => [each.name, <State text={each.state} />, each.description])}
      />
      <Section
        kind="containers"
        rows={containers.map(({ name, state, health, image, project }) => [
          name,
          <State text={state} />,
          health && state === 'running' && <State text={health} />,
          image,
          project,
        ])}
      />
      <Section kind="ports" rows={ports.map(({ port, unit }) => [port, unit])} />
      {/* A node of the previous release does not send them. */}
      {'lost' in report && (
        <Section kind="lost" rows={report.lost.map(({ port, unit }) => [port, unit])} />
      )}
      <Section kind="unreplicated" rows={unreplicated.map((each) => [each.path, each.container])} />
      {omitted > 0 && <p>{t('workload.omitted', { count: omitted })}</p>}
    </>
  );
}

function Section({ kind, rows }: { kind: keyof typeof COLUMNS; rows: ReactNode[][] }) {
  const { t } = useTranslation('module');
  if (rows.length === 0) return null;
  const title = t(`workload.title.${kind}`);
  return (
    <section className="sk-module-workload">
      <Title headingLevel="h2" size="md">
        {title}
      </Title>
      <DataTable label={title} columns={COLUMNS[kind].map((each) => t(`workload.column.${each}`))}>
        <Tbody>
          {rows.map((cells, row) => (
            <Tr key={row}>
              {cells.map((cell, column) => (
                <Td key={column} className={column === 0 ? 'sk-module-main' : undefined}>
                  {cell}
                </Td>
              ))}
            </Tr>
          ))}
        </Tbody>
      </DataTable>
    </section>
  );
}

function statusOf(state: string) {
  if (/^(running|healthy)$/.test(state)) return 'success';
  if (/^(failed|unhealthy|restarting)$/.test(state)) return 'danger';
  return state === 'degraded' ? 'warning' : undefined;
}

/** A state in the words of systemd or Docker. */
function State({ text }: { text: string }) {
  return (
    <Label variant="outline" status={statusOf(text)} lang="en">
      {text}
    </Label>
  );
}
