import {
  Alert,
  FormGroup,
  FormSelect,
  FormSelectOption,
  List,
  ListItem,
} from '@patternfly/react-core';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Field } from '../access/fields';
import type { Action, ChangeKind } from '../actions/action';
import { launch, receiverOf } from '../actions/run';
import { result } from '../api/client';
import type { Job } from '../api/jobs';
import type { Schema } from '../api/types';
import { nodeNames } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { formatList } from '../ui/format';
import { Output } from '../ui/Output';
import { ConflictChoices } from './ConflictChoices';
import { commandOf, type Conflict, conflictsOf, post } from './requests';

type Plan = Schema<'ChangePlan'>;

interface Props {
  action: Action & { kind: ChangeKind };
  onClose: () => void;
}

/** Asks for a change, shows the plan that the nodes have checked, and starts its job. */
export function ChangeDialog({ action, onClose }: Props) {
  const { kind, module } = action;
  const { t } = useTranslation(['change', 'actions']);
  const id = useId();
  const view = useModule(module);
  const node = receiverOf(action, view);
  const { directory = '', more, source } = action.values ?? {};
  const [typed, setTyped] = useState([directory, ...(more?.split('\n') ?? [])].join(', '));
  const [chosen, setChosen] = useState(source);
  const [checked, setChecked] = useState<{ command: string; plan: Plan }>();
  const [conflicts, setConflicts] = useState<Conflict[]>([]);
  const choices =
    kind === 'setVip'
      ? (view?.layout?.virtualIps ?? []).map(({ address }) => address)
      : ['', ...nodeNames(view?.nodes ?? [])];
  const change = {
    kind,
    module,
    value: typed.trim(),
    choice: (chosen ?? choices[0]) || undefined,
    conflicts,
  };
  const command = commandOf(change);
  // A plan is valid only for the input from which it was made.
  const plan = checked?.command === command ? checked.plan : undefined;
  const needsValue = kind === 'setVip' || kind === 'addDirectory';
  const isUpdate = kind === 'update' || kind === 'undoUpdate';
  const title = t(`actions:label.${kind}`);
  const isIncomplete = (needsValue && !change.value) || conflicts.some((each) => !each.resolution);
  const check = async () => {
    try {
      setChecked({ command, plan: (await result(post(change, node, true))) as Plan });
    } catch (error) {
      const found = conflictsOf(error);
      if (found.length === 0) throw error;
      setConflicts([...conflicts, ...found]);
    }
  };
  const apply = () => launch(post(change, node, false) as Promise<{ data?: Job }>, node, title);
  return (
    <ConfirmDialog
      title={title}
      confirm={plan ? t(plan.active.length > 0 ? 'restart' : 'apply', { module }) : t('showPlan')}
      command={{ text: command, node }}
      isDisabled={isIncomplete || plan?.outcome === 'UNCHANGED'}
      isWide={isUpdate}
      staysOpen={!plan}
      run={plan ? apply : check}
      onClose={onClose}
    >
      {needsValue && (
        <>
          <Field
            autoFocus
            label={t(kind)}
            hint={t(`${kind}Hint`)}
            value={typed}
            onChange={setTyped}
          />
          <FormGroup label={t(kind === 'setVip' ? 'replace' : 'source')} fieldId={id}>
            <FormSelect
              id={id}
              value={change.choice ?? ''}
              onChange={(_, value) => setChosen(value)}
            >
              {choices.map((each) => (
                <FormSelectOption key={each} value={each} label={each || t('automatic')} />
              ))}
            </FormSelect>
          </FormGroup>
        </>
      )}
      {isUpdate && !plan && conflicts.length === 0 && <p>{t(`${kind}Hint`)}</p>}
      {!plan && <ConflictChoices conflicts={conflicts} onChange={setConflicts} />}
      {isUpdate && plan && plan.changes.length > 1 && (
        <Output text={plan.changes.slice(1).join('\n')} />
      )}
      {plan && <Steps plan={plan} />}
    </ConfirmDialog>
  );
}

function Steps({ plan }: { plan: Plan }) {
  const { t } = useTranslation('change');
  const { module, source = '', stops } = plan;
  if (plan.outcome === 'UNCHANGED') return <p role="status">{t('unchanged', { module })}</p>;
  const steps = [
    ...(plan.switchover ? [t('switchover', { node: source })] : []),
    ...stops.map((node) => t('stop', { module, node })),
    t('configure', { nodes: formatList(plan.nodes) }),
    ...stops.map((node) => t('start', { module, node })).reverse(),
    ...plan.directories
      .filter(({ node }) => source && node !== source)
      .map(({ node, content: { path, files, complete } }) =>
        t(files > 0 || !complete ? 'overwrite' : 'copy', { path, source, node }),
      ),
  ];
  return (
    <>
      <List component="ol">
        {steps.map((text) => (
          <ListItem key={text}>{text}</ListItem>
        ))}
      </List>
      {plan.active.length > 0 ? (
        <Alert variant="warning" isInline role="status" component="p" title={t('outage')}>
          {t('rollback')}
        </Alert>
      ) : (
        <p role="status">
          {plan.restarts.length > 0
            ? t('partialOutage', { parts: formatList(plan.restarts) })
            : t('noOutage')}
        </p>
      )}
    </>
  );
}
