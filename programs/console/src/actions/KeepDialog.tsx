import { Alert, List, ListItem } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Job } from '../api/jobs';
import type { Schema } from '../api/types';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { formatDuration, formatTime } from '../ui/format';
import { Loaded } from '../ui/Loaded';
import { timeZone } from '../ui/preferences';
import { StateLabel, UnreachableLabel } from '../ui/StateLabel';
import type { Action } from './action';
import { launch, via } from './run';

type Plan = Schema<'KeepPlan'>;
type Facts = Schema<'KeepFacts'>;
type Role = 'STOP' | 'WAIT' | 'ALONE' | 'PRIM' | 'SECOND' | 'UNKNOWN';

const roleOf = ({ state }: Facts) => state.split(' ')[0] as Role;
const serves = (facts: Facts) => ['PRIM', 'ALONE'].includes(roleOf(facts));

/** Shows the facts about both nodes of a mirror, and makes one of them primary with its data. */
export function KeepDialog({ action, onClose }: { action: Action; onClose: () => void }) {
  const { module, node } = action;
  const { t } = useTranslation('actions');
  const path = '/modules/{module}/actions/keep';
  const params = { path: { module } };
  // The user agrees to the plan on the screen, so it is never replaced in the background.
  const query = useQuery({
    queryKey: ['keep', module, node],
    queryFn: () =>
      result(api(via(node)).POST(path, { params, body: { node, dryRun: true } })) as Promise<Plan>,
    staleTime: 'static',
    gcTime: 0,
  });
  const plan = query.data;
  const label = t('label.keep', { node });
  const title = t('title', { module, action: label });
  const run = () => {
    const otherState = plan && roleOf(plan.other);
    const request = api(via(node)).POST(path, {
      params,
      body: { node, otherState, yes: true, accept: ['data-loss'] },
    });
    return launch(request as Promise<{ data?: Job }>, node, title);
  };
  return (
    <ConfirmDialog
      title={title}
      confirm={label}
      command={{ text: commandLine('safekit', 'keep', node, '-m', module) }}
      typeToConfirm={module}
      isDisabled={plan?.outcome !== 'PLANNED'}
      isWide
      run={run}
      onClose={onClose}
    >
      <Loaded query={query}>
        {(loaded) => (
          <>
            <Comparison nodes={[loaded.kept, loaded.other]} />
            <Consequences plan={loaded} />
          </>
        )}
      </Loaded>
    </ConfirmDialog>
  );
}

function Comparison({ nodes }: { nodes: Facts[] }) {
  const { t } = useTranslation('actions');
  const utc = timeZone.useValue() === 'utc';
  const lastPrimary = (facts: Facts) => {
    if (serves(facts)) return t('keep.now');
    return facts.lastPrimary ? formatTime(facts.lastPrimary, utc) : t('keep.notInLog');
  };
  const used = ({ use }: Facts) =>
    use.seconds === 0
      ? t('keep.unused')
      : t('keep.used', {
          duration: formatDuration(use.seconds),
          first: formatTime(use.first * 1000, utc),
          last: formatTime(use.last * 1000, utc),
        });
  const rows = {
    data: ({ copy = 'NONE', use, replaced }: Facts) => {
      if (replaced) return t('keep.replaced');
      return t(copy === 'OLD' && use.seconds > 0 ? 'keep.diverged' : `keep.copy.${copy}`);
    },
    lastPrimary,
    use: used,
  };
  return (
    <Table variant="compact" aria-label={t('keep.facts')}>
      <Thead>
        <Tr>
          <Th screenReaderText={t('keep.facts')} />
          {nodes.map(({ node }) => (
            <Th key={node}>{node}</Th>
          ))}
        </Tr>
      </Thead>
      <Tbody>
        <Tr>
          <Th scope="row">{t('states')}</Th>
          {nodes.map(({ node, state, copy }) => (
            <Td key={node} dataLabel={node}>
              {copy ? <StateLabel state={state} /> : <UnreachableLabel />}
            </Td>
          ))}
        </Tr>
        {(['data', 'lastPrimary', 'use'] as const).map((row) => (
          <Tr key={row}>
            <Th scope="row" modifier="wrap">
              {t(`keep.${row}`)}
            </Th>
            {nodes.map((each) => (
              <Td key={each.node} dataLabel={each.node}>
                {each.copy ? rows[row](each) : t('keep.unknown')}
              </Td>
            ))}
          </Tr>
        ))}
      </Tbody>
    </Table>
  );
}

function Consequences({ plan }: { plan: Plan }) {
  const { t } = useTranslation('actions');
  const { kept, other, stopsOther } = plan;
  const names = { node: kept.node, peer: other.node };
  if (plan.outcome === 'UNCHANGED') return <p role="status">{t('keep.unchanged', names)}</p>;
  const isStarted =
    roleOf(other) === 'STOP' && (!other.stoppedOnRequest || kept.replaced || other.replaced);
  const staysStopped = other.copy === 'NONE' && serves(other) && serves(kept);
  const resyncs = (stopsOther && !staysStopped) || isStarted || roleOf(other) === 'WAIT';
  const warnings = [
    ...(other.copy ? [] : [t('keep.cutOff', names)]),
    ...(kept.replaced ? [t('keep.unchecked', names)] : []),
    ...(kept.copy === 'MIXED' && !kept.replaced ? [t('keep.corrupt', names)] : []),
    ...(kept.copy === 'NONE' ? [] : [t('keep.loss', names)]),
  ];
  return (
    <>
      <List component="ol">
        {stopsOther && <ListItem>{t('keep.stop', names)}</ListItem>}
        <ListItem>{t(serves(kept) ? 'keep.continue' : 'keep.start', names)}</ListItem>
        <ListItem>{t(resyncs ? 'keep.resync' : 'keep.resyncLater', names)}</ListItem>
      </List>
      {warnings.map((text) => (
        <Alert key={text} variant="warning" isInline isPlain component="p" title={text} />
      ))}
    </>
  );
}
