import { Button, type ButtonProps, Tooltip } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { useHasRole } from '../session/role';
import { openRecovery, type Recovery } from './recovery';

/** Opens the dialog of a rollback, a restore, a promotion or a failback. */
export function RecoveryButton({ recovery, ...props }: { recovery: Recovery } & ButtonProps) {
  const { t } = useTranslation(['replica', 'actions']);
  const isAdmin = useHasRole('ADMIN');
  const button = (
    <Button
      variant="secondary"
      isAriaDisabled={!isAdmin}
      onClick={() => openRecovery.set(recovery)}
      {...props}
    >
      {t(recovery.kind)}
    </Button>
  );
  return isAdmin ? button : <Tooltip content={t('actions:needsAdmin')}>{button}</Tooltip>;
}
