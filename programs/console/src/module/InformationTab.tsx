import { Title } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Schema } from '../api/types';
import { own } from '../live/cluster';
import { useLiveQuery, useStatus } from '../live/hooks';
import { Protection } from '../monitoring/Protection';
import { formatBytes } from '../ui/format';
import { Fact, Facts } from './Fact';
import { FromNode } from './FromNode';
import { NodeDown } from './NodeCards';
import { useTab } from './tab';

export function InformationTab() {
  const { t } = useTranslation('module');
  const { module, node, via } = useTab();
  const level = useQuery({
    queryKey: ['level of', node.name],
    queryFn: () => result(api(node.name).GET('/level')),
    enabled: !node.isDown,
  });
  // The addresses of a node matter most while it is down.
  const source = node.isDown ? via : node;
  const layout = useLiveQuery(
    {
      queryKey: ['layout of', source.name],
      queryFn: () => result(api(source.name).GET('/layout')),
      enabled: !source.isDown,
    },
    (event) => event.type === 'JOB',
  );
  return (
    <>
      <NodeDown node={node}>
        {via.isDown ? t('nodes.allDown') : t('information.down', { node: via.name })}
      </NodeDown>
      <FromNode node={node} query={level}>
        {({ host, os, version, license }) => (
          <Section title={t('information.server')}>
            <Fact term={t('information.host')}>{host}</Fact>
            <Fact term={t('information.os')}>{os}</Fact>
            <Fact term={t('information.version')}>{version}</Fact>
            <Fact term={t('information.license')}>{license}</Fact>
          </Section>
        )}
      </FromNode>
      {!node.isDown && <Usage node={node.name} />}
      <FromNode node={source} query={layout}>
        {({ lans, modules }) => (
          <>
            <Section title={t('information.addresses', { node: node.name })}>
              {lans.map(({ name, addresses }) => (
                <Fact key={name} term={t('information.lan', { name })}>
                  {own(addresses, node.name)}
                </Fact>
              ))}
            </Section>
            {modules
              .filter((each) => each.module === module)
              .map((each) => (
                <Configuration key={each.module} layout={each} node={source.name} />
              ))}
          </>
        )}
      </FromNode>
    </>
  );
}

function Usage({ node }: { node: string }) {
  const { t } = useTranslation('module');
  const { data } = useQuery({
    queryKey: ['usage of', node],
    queryFn: () => result(api(node).GET('/usage')),
    refetchInterval: 10_000,
  });
  if (!data) return null;
  const available = (free: number, total: number) =>
    t('usage.available', { free: formatBytes(free), total: formatBytes(total) });
  return (
    <Section title={t('usage.title')}>
      <Fact term={t('usage.cpu')}>
        {t('usage.load', { percent: data.loadPercent, count: data.cpus })}
      </Fact>
      <Fact term={t('usage.memory')}>{available(data.availableMemoryBytes, data.memoryBytes)}</Fact>
      {data.disks.map(({ mountPoint, bytes, availableBytes }) => (
        <Fact key={mountPoint} term={t('usage.disk', { mountPoint })}>
          {available(availableBytes, bytes)}
        </Fact>
      ))}
    </Section>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className="sk-module-stack sk-module-card">
      <Title headingLevel="h2" size="lg">
        {title}
      </Title>
      <Facts>{children}</Facts>
    </section>
  );
}

function Configuration({ layout, node }: { layout: Schema<'LayoutModule'>; node: string }) {
  const { t } = useTranslation('module');
  const protection = useStatus().data?.modules.find(
    (each) => each.module === layout.module,
  )?.protection;
  return (
    <Section title={t('information.configuration', { module: layout.module, node })}>
      <Fact term={t('nodes.label')}>{layout.nodes.join(', ')}</Fact>
      <Fact term={t('information.virtualIps')}>
        {layout.virtualIps.map(({ address }) => address)}
      </Fact>
      <Fact term={t('information.heartbeats')}>
        {layout.heartbeats.map(({ lan, replication }) =>
          replication ? t('information.withReplication', { lan }) : lan,
        )}
      </Fact>
      <Fact term={t('information.farmLans')}>{layout.farmLans}</Fact>
      <Fact term={t('information.directories')}>{layout.replication?.directories}</Fact>
      <Fact term={t('information.protection')}>
        {protection && <Protection view={{ protection }} />}
      </Fact>
      <Fact term={t('information.witness')}>{layout.witness && t('information.configured')}</Fact>
      {layout.groups.map(({ name, rules }) => (
        <Fact key={name} term={t('information.group', { name })}>
          {rules.map(({ protocol, port }) =>
            t('information.rule', { protocol: protocol.toUpperCase(), port }),
          )}
        </Fact>
      ))}
    </Section>
  );
}
