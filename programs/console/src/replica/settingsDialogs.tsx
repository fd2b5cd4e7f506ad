import { Checkbox, FormGroup, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Field } from '../access/fields';
import { api } from '../api/client';
import type { Schema } from '../api/types';
import { follow } from '../bucket/follow';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { type Form, formOf, invalidNumbers, optionsOf, wordsOf } from './settings';

interface Props {
  module: string;
  /** The node that runs the command. */
  via: string;
  onClose: () => void;
}

export function SettingsDialog(
  props: Props & { plan?: Schema<'ReplicaPlan'>; candidates: string[] },
) {
  const { module, via, candidates, onClose } = props;
  const { t } = useTranslation('replica');
  const id = useId();
  // A new replica has its plan before the dialog closes.
  const [plan] = useState(props.plan);
  const [form, setForm] = useState(formOf(plan, candidates[0] ?? ''));
  const invalid = invalidNumbers(form);
  const title = t('form.title', { module });
  const words = ['safekit', 'replica', 'add', form.node, '-m', module, ...wordsOf(form)];
  const save = () =>
    api(via).POST('/modules/{module}/replica/add', {
      params: { path: { module } },
      body: { node: form.node, ...optionsOf(form) },
    });
  const field = (name: Exclude<keyof Form, 'node' | 'compression'>) => (
    <Field
      label={t(`form.${name}`)}
      hint={t(`form.${name}Hint`)}
      fault={invalid.includes(name) ? t('form.notANumber') : undefined}
      value={form[name]}
      onChange={(typed) => setForm({ ...form, [name]: typed })}
    />
  );
  return (
    <ConfirmDialog
      isWide
      title={title}
      confirm={t('form.confirm')}
      command={invalid.length > 0 ? undefined : { node: via, text: commandLine(...words) }}
      isDisabled={invalid.length > 0}
      run={() => follow(save(), via, title)}
      onClose={onClose}
    >
      {!plan && (
        <FormGroup label={t('node')} fieldId={id}>
          <FormSelect id={id} value={form.node} onChange={(_, node) => setForm({ ...form, node })}>
            {candidates.map((node) => (
              <FormSelectOption key={node} value={node} label={node} />
            ))}
          </FormSelect>
        </FormGroup>
      )}
      {field('address')}
      {!plan && field('store')}
      {field('size')}
      {field('keepHours')}
      {field('bandwidth')}
      <Checkbox
        id={`${id}-compression`}
        label={t('form.compression')}
        isChecked={form.compression}
        onChange={(_, compression) => setForm({ ...form, compression })}
      />
    </ConfirmDialog>
  );
}

/** Removes the replica, or turns off the history. */
export function RemoveDialog({ module, via, isHistory, onClose }: Props & { isHistory?: boolean }) {
  const { t } = useTranslation(['replica', 'undo']);
  const title = t(isHistory ? 'undo:disable' : 'remove');
  const path = isHistory ? 'point/disable' : 'replica/remove';
  const id = useId();
  const [deletes, setDeletes] = useState(false);
  const words = ['safekit', ...path.split('/'), '-m', module, ...(deletes ? ['--delete'] : [])];
  const remove = () =>
    api(via).POST(`/modules/{module}/${path}`, {
      params: { path: { module } },
      body: { delete: deletes },
    });
  return (
    <ConfirmDialog
      isDangerous
      title={title}
      confirm={title}
      command={{ text: commandLine(...words) }}
      typeToConfirm={deletes ? module : undefined}
      run={() => follow(remove(), via, title)}
      onClose={onClose}
    >
      <p>{t(isHistory ? 'undo:disableEffect' : 'removeEffect')}</p>
      <Checkbox
        id={id}
        label={t('delete')}
        isChecked={deletes}
        onChange={(_, isOn) => setDeletes(isOn)}
      />
    </ConfirmDialog>
  );
}
