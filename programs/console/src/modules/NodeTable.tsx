import { Button, Flex, Label, Modal, ModalBody, ModalHeader } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useState } from 'react';
import { Trans, useTranslation } from 'react-i18next';
import { useInstance } from '../live/hooks';
import { useModule } from '../live/useModules';
import { ErrorText } from '../ui/ErrorAlert';
import { StateLabel, UnreachableLabel } from '../ui/StateLabel';
import { Time } from '../ui/Time';
import { ConfigDiff } from './ConfigDiff';
import { configOn, hasUnappliedEdits, type NodeModules } from './installed';

/** When each node has applied a module, and whether it has newer files. */
export function NodeTable({ module, nodes }: { module: string; nodes: NodeModules[] }) {
  const { t } = useTranslation('modules');
  return (
    <Table className="sk-installed" variant="compact" aria-label={t('table.label', { module })}>
      <Thead>
        <Tr>
          <Th width={20}>{t('table.node')}</Th>
          <Th width={25}>{t('table.state')}</Th>
          <Th>{t('table.configuration')}</Th>
        </Tr>
      </Thead>
      <Tbody>
        {nodes.map((node) => (
          <NodeRow key={node.node} module={module} node={node} />
        ))}
      </Tbody>
    </Table>
  );
}

function NodeRow({ module, node }: { module: string; node: NodeModules }) {
  const { t } = useTranslation(['modules', 'cluster']);
  const instance = useInstance(node.node, module);
  return (
    <Tr>
      <Td dataLabel={t('table.node')}>{node.node || t('cluster:thisNode')}</Td>
      <Td dataLabel={t('table.state')}>
        <div>
          {!node.isReachable ? (
            <UnreachableLabel />
          ) : instance ? (
            <StateLabel state={instance.state} />
          ) : (
            '–'
          )}
        </div>
      </Td>
      <Td dataLabel={t('table.configuration')}>
        <div>
          <Configuration module={module} node={node} />
        </div>
      </Td>
    </Tr>
  );
}

function Configuration({ module, node }: { module: string; node: NodeModules }) {
  const { t } = useTranslation(['modules', 'cluster', 'common', 'replica']);
  const [showsDiff, setShowsDiff] = useState(false);
  const config = configOn(node, module);
  const error = node.error ?? config?.error;
  const view = useModule(module);
  if (view?.replica?.node === node.node && !config) return t('replica:title');
  if (view?.layout?.arbiter === node.node && !config) return t('arbiter');
  if (!node.isReachable) return <span className="sk-subtle">{t('unknown')}</span>;
  if (error) return <ErrorText error={error} />;
  if (!node.modules) return t('common:loading');
  if (!config?.info) return <span className="sk-subtle">{t('notInstalled')}</span>;
  const { active, current } = config.info;
  const title = t('unappliedTitle', { module, node: node.node || t('cluster:thisNode') });
  const dated = (key: 'cluster:appliedOn' | 'savedOn', seconds: number) => (
    <span>
      <Trans t={t} i18nKey={key} components={{ date: <Time at={seconds * 1000} /> }} />
    </span>
  );
  return (
    <Flex direction={{ default: 'column' }} gap={{ default: 'gapXs' }}>
      {active && dated('cluster:appliedOn', active.date)}
      {hasUnappliedEdits(config.info) && (
        <Flex gap={{ default: 'gapSm' }} alignItems={{ default: 'alignItemsCenter' }}>
          <Label status="warning">{t(active ? 'unapplied' : 'notApplied')}</Label>
          {dated('savedOn', current.date)}
          {active && (
            <Button variant="link" isInline onClick={() => setShowsDiff(true)}>
              {t('showChanges')}
            </Button>
          )}
        </Flex>
      )}
      {showsDiff && (
        <Modal
          className="sk-confirm"
          isOpen
          variant="medium"
          aria-label={title}
          onClose={() => setShowsDiff(false)}
        >
          <ModalHeader title={title} />
          <ModalBody>
            <ConfigDiff module={module} node={node.node} />
          </ModalBody>
        </Modal>
      )}
    </Flex>
  );
}
