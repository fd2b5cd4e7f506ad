import { Button, Label } from '@patternfly/react-core';
import { Tbody, Td, Tr } from '@patternfly/react-table';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Time } from '../../ui/Time';
import { DataTable } from '../DataTable';
import { Origin } from '../Origin';
import { type LogLine, SCRIPT_FAILURES } from './log';

const COLORS = {
  C: 'red',
  E: 'blue',
  U: 'purple',
  S: 'teal',
  I: 'grey',
  W: 'grey',
  D: 'grey',
} as const;

interface Props {
  lines: LogLine[];
  selected?: number;
  onSelect: (id: number) => void;
}

export function LogTable({ lines, selected, onSelect }: Props) {
  const { t } = useTranslation('module');
  const table = useRef<HTMLTableElement>(null);
  // A link may select a line that is further down.
  useEffect(() => {
    table.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <DataTable
      ref={table}
      label={t('log.lines')}
      columns={[t('column.date'), t('column.origin'), t('column.type'), t('column.message')]}
    >
      <Tbody>
        {lines.map(({ id, time, origin, level, key, text }) => (
          <Tr key={id} aria-current={id === selected || undefined} onClick={() => onSelect(id)}>
            <Td>
              <Button variant="link" isInline>
                <Time at={time} />
              </Button>
            </Td>
            <Td modifier="nowrap">
              <Origin name={origin} />
            </Td>
            <Td modifier="nowrap">
              <Label
                isCompact
                color={COLORS[level]}
                status={SCRIPT_FAILURES.includes(key) ? 'warning' : undefined}
              >
                {t(`log.level.${level}`)}
              </Label>
            </Td>
            <Td className="sk-module-main sk-log-text">{text}</Td>
          </Tr>
        ))}
      </Tbody>
    </DataTable>
  );
}
