import { Label, Spinner } from '@patternfly/react-core';
import PauseIcon from '@patternfly/react-icons/dist/esm/icons/pause-circle-icon';
import QuestionIcon from '@patternfly/react-icons/dist/esm/icons/question-circle-icon';
import SyncIcon from '@patternfly/react-icons/dist/esm/icons/sync-alt-icon';
import { useTranslation } from 'react-i18next';

const STATES = ['STOP', 'WAIT', 'ALONE', 'PRIM', 'SECOND', 'UP'] as const;

interface Props {
  state: string;
  isStale?: boolean;
  /** A state in a history, whose transition is no longer running. */
  isPast?: boolean;
}

/** A module's state on a node, such as "PRIM Ready", as word, icon and colour. */
export function StateLabel({ state, isStale, isPast }: Props) {
  const { t } = useTranslation();
  const [word, substate] = state.split(' ');
  const known = STATES.find((each) => each === word);
  if (!known) return <Label icon={<QuestionIcon />}>{t('state.UNKNOWN')}</Label>;
  const name = `${t(`state.${known}`)} (${known})`;
  const text = substate === 'Transient' ? t('state.changing', { state: name }) : name;
  if (isStale) return <Label icon={<QuestionIcon />}>{text}</Label>;
  if (substate === 'Transient') {
    return (
      <Label color="blue" icon={isPast ? <SyncIcon /> : <Spinner isInline aria-hidden />}>
        {text}
      </Label>
    );
  }
  if (known === 'STOP') return <Label icon={<PauseIcon />}>{text}</Label>;
  const isHealthy = substate === 'Ready' && known !== 'ALONE' && known !== 'WAIT';
  return <Label status={isHealthy ? 'success' : 'warning'}>{text}</Label>;
}
