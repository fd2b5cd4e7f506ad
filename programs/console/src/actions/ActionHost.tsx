import { lazy, Suspense } from 'react';
import { DebugHost } from '../debug/DebugMenu';
import { useLayoutUpdates } from '../live/useModules';
import { openRecovery } from '../replica/recovery';
import { isChange } from './action';
import { ActionDialog } from './ActionDialog';
import { useJobUpdates } from './jobs';
import { JobToasts } from './JobToasts';
import { openAction } from './useAction';

const FirstStartDialog = lazy(async () => ({
  default: (await import('../wizard/FirstStartDialog')).FirstStartDialog,
}));

const KeepDialog = lazy(async () => ({ default: (await import('./KeepDialog')).KeepDialog }));

const ChangeDialog = lazy(async () => ({
  default: (await import('../change/ChangeDialog')).ChangeDialog,
}));

const RecoveryDialog = lazy(async () => ({
  default: (await import('../replica/RecoveryDialog')).RecoveryDialog,
}));

function RecoveryHost() {
  const recovery = openRecovery.useValue();
  const close = () => openRecovery.get() === recovery && openRecovery.set(undefined);
  return <Suspense>{recovery && <RecoveryDialog recovery={recovery} onClose={close} />}</Suspense>;
}

/** The dialog of the open action and the outcomes of jobs. The shell has one for all pages. */
export function ActionHost() {
  useLayoutUpdates();
  useJobUpdates();
  const action = openAction.useValue();
  // A dialog that was closed while it ran must not close its successor.
  const close = () => openAction.get() === action && openAction.set(undefined);
  return (
    <>
      {action?.kind === 'firstStart' ? (
        <Suspense>
          <FirstStartDialog module={action.module} onClose={close} />
        </Suspense>
      ) : action?.kind === 'keep' ? (
        <Suspense>
          <KeepDialog action={action} onClose={close} />
        </Suspense>
      ) : action && isChange(action.kind) ? (
        <Suspense>
          <ChangeDialog action={{ ...action, kind: action.kind }} onClose={close} />
        </Suspense>
      ) : (
        action && <ActionDialog action={action} onClose={close} />
      )}
      <RecoveryHost />
      <DebugHost />
      <JobToasts />
    </>
  );
}
