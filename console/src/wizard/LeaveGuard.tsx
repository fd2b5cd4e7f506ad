import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useBlocker } from 'react-router';
import { ConfirmDialog } from '../ui/ConfirmDialog';

/** Asks before the user leaves a page that has unsaved edits. */
export function LeaveGuard({ isActive, onDiscard }: { isActive: boolean; onDiscard: () => void }) {
  const { t } = useTranslation('wizard');
  const blocker = useBlocker(
    ({ currentLocation: from, nextLocation: to }) => isActive && from.pathname !== to.pathname,
  );
  useEffect(() => {
    if (!isActive) return;
    const ask = (event: BeforeUnloadEvent) => event.preventDefault();
    addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, [isActive]);
  if (blocker.state !== 'blocked') return null;
  return (
    <ConfirmDialog
      title={t('leave.title')}
      confirm={t('leave.confirm')}
      isDangerous
      run={async () => {
        onDiscard();
        blocker.proceed();
      }}
      onClose={() => blocker.reset()}
    >
      <p>{t('leave.text')}</p>
    </ConfirmDialog>
  );
}
