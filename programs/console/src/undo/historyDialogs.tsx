import { Alert, FormGroup, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Field } from '../access/fields';
import { api } from '../api/client';
import type { Schema } from '../api/types';
import { follow } from '../bucket/follow';
import { useTab } from '../module/tab';
import { isNumberOrEmpty, optionWords } from '../replica/settings';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { Time } from '../ui/Time';
import { formOf, isPointName, movesStore, optionsOf } from './history';

interface Props {
  module: string;
  /** The node that runs the command. */
  via: string;
  onClose: () => void;
}

export function SettingsDialog({
  module,
  via,
  onClose,
  ...props
}: Props & { plan?: Schema<'HistoryPlan'> }) {
  const { t } = useTranslation(['undo', 'replica']);
  const { nodes } = useTab();
  const id = useId();
  // The history has its new plan before the dialog closes.
  const [plan] = useState(props.plan);
  const [form, setForm] = useState(formOf(plan));
  const isValid = [form.size, form.keepHours].every(isNumberOrEmpty);
  const title = t('settings.title', { module });
  const options = optionsOf(form);
  const words = [
    'point',
    'enable',
    ...(form.node ? [form.node] : []),
    '-m',
    module,
    ...optionWords(options),
  ];
  const save = () =>
    api(via).POST('/modules/{module}/point/enable', {
      params: { path: { module } },
      body: { node: form.node || undefined, ...options },
    });
  const field = (name: 'store' | 'size' | 'keepHours') => ({
    value: form[name],
    fault:
      name === 'store' || isNumberOrEmpty(form[name]) ? undefined : t('replica:form.notANumber'),
    onChange: (typed: string) => setForm({ ...form, [name]: typed }),
  });
  return (
    <ConfirmDialog
      isWide
      title={title}
      confirm={t('replica:form.confirm')}
      command={isValid ? { node: via, text: commandLine('safekit', ...words) } : undefined}
      isDisabled={!isValid}
      run={() => follow(save(), via, title)}
      onClose={onClose}
    >
      {!plan && <p>{t('settings.about')}</p>}
      <FormGroup label={t('replica:node')} fieldId={id}>
        <FormSelect id={id} value={form.node} onChange={(_, node) => setForm({ ...form, node })}>
          {!plan && <FormSelectOption value="" label={t('settings.secondary')} />}
          {[...new Set([...nodes.map(({ name }) => name), ...(plan ? [plan.node] : [])])].map(
            (node) => (
              <FormSelectOption key={node} value={node} label={node} />
            ),
          )}
        </FormSelect>
      </FormGroup>
      <Field {...field('store')} label={t('replica:form.store')} hint={t('settings.storeHint')} />
      {plan && movesStore(form, plan) && (
        <Alert variant="warning" isInline component="p" title={t('settings.moves', { ...plan })} />
      )}
      <Field {...field('size')} label={t('settings.size')} hint={t('settings.sizeHint')} />
      <Field
        {...field('keepHours')}
        label={t('replica:form.keepHours')}
        hint={t('replica:form.keepHoursHint')}
      />
    </ConfirmDialog>
  );
}

/** Names an existing recovery point, or else a new one. */
export function NameDialog({ module, via, point, onClose }: Props & { point?: string }) {
  const { t } = useTranslation(['undo', 'replica', 'module']);
  const [typed, setTyped] = useState('');
  const [days, setDays] = useState('30');
  const name = typed.trim();
  const isValid = isPointName(name) && isNumberOrEmpty(days);
  const title = t(point ? 'names.keep' : 'names.create');
  const body = { name, point, days: days.trim() ? Number(days) : undefined };
  const words = [
    'point',
    'create',
    name,
    '-m',
    module,
    ...optionWords({ days: body.days, at: point }),
  ];
  const create = () =>
    api(via).POST('/modules/{module}/point/create', { params: { path: { module } }, body });
  return (
    <ConfirmDialog
      title={title}
      confirm={t('names.confirm')}
      command={isValid ? { text: commandLine('safekit', ...words) } : undefined}
      isDisabled={!isValid}
      run={() => follow(create(), via, title)}
      onClose={onClose}
    >
      {point && <Time at={point} />}
      <p>{t('names.about')}</p>
      <Field
        autoFocus
        label={t('module:column.name')}
        hint={t('names.nameHint')}
        fault={isPointName(name) ? undefined : t('names.invalid')}
        value={typed}
        onChange={setTyped}
      />
      <Field
        label={t('names.days')}
        hint={t('names.daysHint')}
        fault={isNumberOrEmpty(days) ? undefined : t('replica:form.notANumber')}
        value={days}
        onChange={setDays}
      />
    </ConfirmDialog>
  );
}

export function DeleteDialog({ module, via, name, onClose }: Props & { name: string }) {
  const { t } = useTranslation('undo');
  const title = t('names.deleteNamed', { name });
  const request = { params: { path: { module } }, body: { name } };
  return (
    <ConfirmDialog
      isDangerous
      title={title}
      confirm={title}
      command={{ text: commandLine('safekit', 'point', 'delete', name, '-m', module) }}
      run={() => follow(api(via).POST('/modules/{module}/point/delete', request), via, title)}
      onClose={onClose}
    >
      <p>{t('names.deleteEffect')}</p>
    </ConfirmDialog>
  );
}
