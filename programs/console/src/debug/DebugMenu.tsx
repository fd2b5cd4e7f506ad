import { DropdownGroup, DropdownItem, DropdownList } from '@patternfly/react-core';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { store } from '../actions/store';
import { useHasRole } from '../session/role';

const KINDS = ['snapshot', 'logs', 'dump'] as const;

export interface DebugTarget {
  module: string;
  /** Absent for all nodes. */
  node?: string;
}

export type DebugRequest = DebugTarget & { kind: (typeof KINDS)[number] };

/** The request whose dialog is open. It outlives the menu, which a new state may remove. */
const openRequest = store<DebugRequest | undefined>(undefined);

const DebugDialog = lazy(async () => ({ default: (await import('./DebugDialog')).DebugDialog }));

/** The last group in the menu of a module or of a node. */
export function DebugMenu({ target }: { target: DebugTarget }) {
  const { t } = useTranslation('actions');
  const isAdmin = useHasRole('ADMIN');
  return (
    <DropdownGroup label={t('debug.title')} labelHeadingLevel="h4">
      <DropdownList>
        {KINDS.map((kind) => {
          const reason = kind === 'snapshot' && !isAdmin ? t('needsAdmin') : undefined;
          return (
            <DropdownItem
              key={kind}
              isAriaDisabled={reason !== undefined}
              description={reason}
              onClick={() => openRequest.set({ ...target, kind })}
            >
              {t(`debug.${kind}.label`)}
            </DropdownItem>
          );
        })}
      </DropdownList>
    </DropdownGroup>
  );
}

export function DebugHost() {
  const request = openRequest.useValue();
  // A dialog that was closed while it ran must not close its successor.
  const close = () => openRequest.get() === request && openRequest.set(undefined);
  return <Suspense>{request && <DebugDialog request={request} onClose={close} />}</Suspense>;
}
