import {
  Alert,
  Button,
  Form,
  FormGroup,
  FormSelect,
  FormSelectOption,
  TextInput,
  Title,
} from '@patternfly/react-core';
import RemoveIcon from '@patternfly/react-icons/dist/esm/icons/minus-circle-icon';
import AddIcon from '@patternfly/react-icons/dist/esm/icons/plus-circle-icon';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import { Command, commandLine } from '../ui/Command';
import { ErrorAlert } from '../ui/ErrorAlert';
import { NodeDown } from './NodeCards';
import { kindOf } from './resources/resources';
import { useResources } from './resources/useResources';
import { useTab } from './tab';
import { type Assumption, type Question, questionOf, wordsOf } from './whatif';

const BLANK: Assumption = { resource: '', value: 'down', isRemote: false };

/** The classes of the checkers that come with a failover rule. */
const WITH_RULES = ['tcp', 'http', 'ping', 'intf', 'ip', 'module', 'custom'];

export function WhatIfTab() {
  const { t } = useTranslation('module');
  const { module, node, via } = useTab();
  const id = useId();
  const names = useResources().data?.map(({ name }) => name) ?? [];
  const checkers = names.filter((name) => WITH_RULES.includes(kindOf(name).category));
  const [rows, setRows] = useState([BLANK]);
  const [after, setAfter] = useState('');
  const simulation = useMutation({
    mutationFn: (body: Question) =>
      result(
        api(node.name).POST('/modules/{module}/whatif', { params: { path: { module } }, body }),
      ),
  });
  // The answer is below the form, where a phone does not show it.
  const answer = useRef<HTMLDivElement>(null);
  const isAnswered = simulation.isSuccess || simulation.isError;
  useEffect(() => {
    if (isAnswered) answer.current?.scrollIntoView({ block: 'nearest' });
  }, [isAnswered, simulation.submittedAt]);
  const edit = (next: Assumption[]) => {
    setRows(next);
    simulation.reset();
  };
  const simulateFailure = (resource: string) => {
    setRows([{ ...BLANK, resource }]);
    simulation.mutate(questionOf([{ ...BLANK, resource }], after));
  };
  const labelOf = (resource: string) => {
    const { label, id, category } = kindOf(resource);
    return t(`resources.label.${label}`, { id, category });
  };
  if (node.isDown) {
    return <NodeDown node={node}>{t(via.isDown ? 'nodes.allDown' : 'whatif.down')}</NodeDown>;
  }
  return (
    <>
      <p>{t('whatif.about', { node: node.name })}</p>
      {checkers.length > 0 && (
        <div role="group" aria-label={t('whatif.fails')} className="sk-module-row">
          <span aria-hidden>{t('whatif.fails')}</span>
          {checkers.map((resource) => (
            <Button
              key={resource}
              variant="secondary"
              size="sm"
              onClick={() => simulateFailure(resource)}
            >
              {labelOf(resource)}
            </Button>
          ))}
        </div>
      )}
      <Form
        maxWidth="50rem"
        onSubmit={(event) => {
          event.preventDefault();
          simulation.mutate(questionOf(rows, after));
        }}
      >
        <Assumptions rows={rows} names={[...new Set([...checkers, ...names])]} onChange={edit} />
        <FormGroup label={t('whatif.after')} fieldId={id}>
          <TextInput
            id={id}
            placeholder={t('whatif.afterExample')}
            value={after}
            onChange={(_, value) => {
              setAfter(value);
              simulation.reset();
            }}
          />
        </FormGroup>
        <div>
          <Button type="submit" isLoading={simulation.isPending}>
            {t('whatif.run', { node: node.name })}
          </Button>
        </div>
      </Form>
      <div ref={answer}>
        {simulation.error && <ErrorAlert error={simulation.error} />}
        <div role="status">
          {simulation.isSuccess && (
            <Outcome answer={simulation.data} question={simulation.variables} />
          )}
        </div>
      </div>
    </>
  );
}

interface AssumptionsProps {
  rows: Assumption[];
  /** The resources to suggest. */
  names: string[];
  onChange: (rows: Assumption[]) => void;
}

function Assumptions({ rows, names, onChange }: AssumptionsProps) {
  const { t } = useTranslation('module');
  const id = useId();
  return (
    <div className="sk-module-stack">
      <datalist id={id}>
        {names.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      {rows.map((row, index) => (
        <div
          key={index}
          role="group"
          aria-label={t('whatif.assumption', { number: index + 1 })}
          className="sk-module-row sk-module-fields"
        >
          <Fields row={row} list={id} onChange={(next) => onChange(rows.with(index, next))} />
          {rows.length > 1 && (
            <Button
              variant="plain"
              icon={<RemoveIcon />}
              aria-label={t('whatif.remove')}
              onClick={() => onChange(rows.toSpliced(index, 1))}
            />
          )}
        </div>
      ))}
      <div>
        <Button
          variant="link"
          isInline
          icon={<AddIcon />}
          onClick={() => onChange([...rows, BLANK])}
        >
          {t('whatif.add')}
        </Button>
      </div>
    </div>
  );
}

function Fields({
  row,
  list,
  onChange,
}: {
  row: Assumption;
  list: string;
  onChange: (row: Assumption) => void;
}) {
  const { t } = useTranslation('module');
  const { mode, node } = useTab();
  const id = useId();
  return (
    <>
      <FormGroup label={t('whatif.resource')} fieldId={`${id}-resource`} className="sk-module-grow">
        <TextInput
          id={`${id}-resource`}
          list={list}
          autoComplete="off"
          autoCapitalize="off"
          placeholder={t('whatif.resourceExample')}
          value={row.resource}
          onChange={(_, resource) => onChange({ ...row, resource })}
        />
      </FormGroup>
      <FormGroup label={t('column.value')} fieldId={`${id}-value`}>
        <TextInput
          id={`${id}-value`}
          autoCapitalize="off"
          size={10}
          value={row.value}
          onChange={(_, value) => onChange({ ...row, value })}
        />
      </FormGroup>
      {mode === 'mirror' && (
        <FormGroup label={t('whatif.on')} fieldId={`${id}-node`}>
          <FormSelect
            id={`${id}-node`}
            value={row.isRemote ? 'remote' : 'local'}
            onChange={(_, value) => onChange({ ...row, isRemote: value === 'remote' })}
          >
            <FormSelectOption value="local" label={node.name} />
            <FormSelectOption value="remote" label={t('whatif.other')} />
          </FormSelect>
        </FormGroup>
      )}
    </>
  );
}

function Outcome({
  answer,
  question,
}: {
  answer: { lines: string[]; diagnostics?: string[] };
  question: Question;
}) {
  const { t } = useTranslation(['module', 'common']);
  const { module, node } = useTab();
  return (
    <div className="sk-module-stack sk-module-card">
      <Title headingLevel="h2" size="lg">
        {t('whatif.outcome', { node: node.name })}
      </Title>
      {answer.diagnostics?.map((note, index) => (
        <Alert key={index} variant="warning" isInline isPlain component="p" title={note} />
      ))}
      <div>
        {answer.lines.map((line, index) => (
          <p key={index}>{line}</p>
        ))}
      </div>
      <div>
        <p className="sk-subtle">{t('common:commandOn', { node: node.name })}</p>
        <Command text={commandLine('safekit', 'whatif', '-m', module, ...wordsOf(question))} />
      </div>
    </div>
  );
}
