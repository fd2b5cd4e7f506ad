import {
  Alert,
  AlertActionLink,
  DescriptionList,
  DescriptionListDescription,
  DescriptionListGroup,
  DescriptionListTerm,
} from '@patternfly/react-core';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ModuleView, nodeNames } from '../live/moduleView';
import { useModules } from '../live/useModules';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { formatList } from '../ui/format';
import { StateLabel, UnreachableLabel } from '../ui/StateLabel';
import { type Action, commandsOf, expectedStates, stopsFirst } from './action';
import { DrainPlan } from './DrainPlan';
import { effectsOf } from './effects';
import { DEFAULT_MAINTENANCE, MaintenanceFields } from './MaintenanceFields';
import { runAction } from './run';
import { useAction } from './useAction';
import './actions.css';

const ExportChanges = lazy(async () => ({
  default: (await import('./ExportChanges')).ExportChanges,
}));

interface Props {
  action: Action;
  onClose: () => void;
}

export function ActionDialog({ action, onClose }: Props) {
  const modules = useModules(action.module);
  const [round, setRound] = useState(0);
  if (!modules) return null;
  return (
    <Confirmation
      key={round}
      action={action}
      current={modules[0]}
      onReview={() => setRound(round + 1)}
      onClose={onClose}
    />
  );
}

/** Describes an action for the states at the time when it opened, and runs it only in those. */
function Confirmation(props: Props & { current?: ModuleView; onReview: () => void }) {
  const { current, onClose } = props;
  const { t } = useTranslation('actions');
  const [seen] = useState(current);
  const [attempt, setAttempt] = useState<'running' | 'ended'>();
  const isRunning = attempt === 'running';
  const [maintenance, setMaintenance] = useState(DEFAULT_MAINTENANCE);
  const isMaintenance = props.action.kind === 'maintenanceOn';
  const action = isMaintenance ? { ...props.action, values: maintenance } : props.action;
  const { module, node } = action;
  const { label, reason } = useAction(action, current);
  const hasChanged = (seen && expectedStates(seen)) !== (current && expectedStates(current));
  const effects = effectsOf(action, seen);
  const peer = formatList(nodeNames(seen?.nodes ?? []).filter((each) => each !== node));
  const names = { module, node, peer, paths: formatList([...new Set(seen?.unreplicated)]) };
  const title = module && node ? t('title', { module, action: label }) : label;
  const commands = commandsOf(action, seen).map((words) => commandLine(...words));
  return (
    <ConfirmDialog
      title={title}
      confirm={label}
      command={{ text: commands.join(' && '), node: node || undefined }}
      isDangerous={effects.risk !== undefined}
      typeToConfirm={effects.risk === 'loss' ? module : undefined}
      isDisabled={hasChanged || reason !== undefined}
      isWide={action.kind === 'export'}
      onClose={onClose}
      run={() => {
        setAttempt('running');
        return runAction(action, seen, title).finally(() => setAttempt('ended'));
      }}
    >
      <DescriptionList isCompact>
        {seen && (
          <Fact term={t('states')}>
            <States view={seen} />
          </Fact>
        )}
        <Fact term={t('whatStops')}>
          {stopsFirst(action, seen) && t('stopsFirst', names) + ' '}
          {t(`service.${effects.service}`, names)}
          {action.kind === 'drain' && <DrainPlan node={node} />}
        </Fact>
        <Fact term={t('dataAtRisk')}>{t(`data.${effects.data}`, names)}</Fact>
        {action.kind === 'export' && (
          <Fact term={t('export.changes')}>
            <Suspense>
              <ExportChanges
                module={module}
                source={node}
                nodes={nodeNames(seen?.nodes.filter((each) => each.isReachable) ?? [])}
              />
            </Suspense>
          </Fact>
        )}
      </DescriptionList>
      {isMaintenance && <MaintenanceFields value={maintenance} onChange={setMaintenance} />}
      {!isRunning && hasChanged && (
        <Alert
          variant="warning"
          isInline
          role="alert"
          component="p"
          title={t(attempt && stopsFirst(action, seen) ? 'stoppedFirst' : 'changed')}
          actionLinks={<AlertActionLink onClick={props.onReview}>{t('review')}</AlertActionLink>}
        >
          {current && <States view={current} />}
        </Alert>
      )}
      {!isRunning && !hasChanged && reason && (
        <Alert variant="warning" isInline role="alert" component="p" title={reason} />
      )}
    </ConfirmDialog>
  );
}

function Fact({ term, children }: { term: string; children: ReactNode }) {
  return (
    <DescriptionListGroup>
      <DescriptionListTerm>{term}</DescriptionListTerm>
      <DescriptionListDescription>{children}</DescriptionListDescription>
    </DescriptionListGroup>
  );
}

function States({ view }: { view: ModuleView }) {
  return (
    <ul className="sk-states">
      {view.nodes.map(({ node, state, isReachable }) => (
        <li key={node}>
          {node} {isReachable ? <StateLabel state={state} /> : <UnreachableLabel />}
        </li>
      ))}
    </ul>
  );
}
