import {
  Button,
  Checkbox,
  FormGroup,
  InputGroup,
  InputGroupItem,
  TextInput,
} from '@patternfly/react-core';
import { type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatBytes } from '../ui/format';
import type { Question } from './answers';

interface Props {
  kind: 'services' | 'directory';
  items: Question['items'];
  /** The chosen items in their order, separated by commas. */
  value: string;
  onChange: (value: string) => void;
  children: ReactNode;
}

const split = (list: string) =>
  list
    .split(',')
    .map((each) => each.trim())
    .filter(Boolean);

/** Services or directories with check boxes, and a field for one that the node has not offered. */
export function ItemList({ kind, items, value, onChange, children }: Props) {
  const { t } = useTranslation('modules');
  const id = useId();
  const [typed, setTyped] = useState('');
  const chosen = split(value);
  const own = chosen.filter((name) => !items.some((each) => each.value === name));
  const all: Question['items'] = [...items, ...own.map((name) => ({ value: name, reason: '' }))];
  const choose = (names: string[]) => onChange([...new Set(names)].join(', '));
  const add = () => {
    if (typed.trim()) choose([...chosen, ...split(typed)]);
    setTyped('');
  };
  return (
    <FormGroup role="group" fieldId={id} label={t(`setup.list.${kind}`)} isRequired isStack>
      {all.map(({ value: name, reason, size }, index) => (
        <Checkbox
          key={name}
          id={`${id}-${index}`}
          name={kind}
          value={name}
          label={
            size
              ? t(size.complete ? 'setup.sized' : 'setup.larger', {
                  name,
                  size: formatBytes(size.bytes),
                })
              : name
          }
          description={reason}
          isChecked={chosen.includes(name)}
          onChange={(_, isChecked) =>
            choose(isChecked ? [...chosen, name] : chosen.filter((each) => each !== name))
          }
        />
      ))}
      <InputGroup>
        <InputGroupItem isFill>
          <TextInput
            aria-label={t(`setup.another.${kind}`)}
            placeholder={t(`setup.another.${kind}`)}
            value={typed}
            onChange={(_, text) => setTyped(text)}
            onBlur={add}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.preventDefault();
              add();
            }}
          />
        </InputGroupItem>
        <InputGroupItem>
          <Button variant="control" onClick={add}>
            {t('setup.add')}
          </Button>
        </InputGroupItem>
      </InputGroup>
      {kind === 'services' && chosen.length > 1 && (
        <p className="sk-subtle">{t('setup.order', { services: chosen.join(', ') })}</p>
      )}
      {children}
    </FormGroup>
  );
}
