import { Flex } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../actions/ActionButton';
import { isIn, isPromoted, needsFirstStart } from '../live/moduleView';
import { useModule } from '../live/useModules';

/** The way to start a module where it is stopped. */
export function StartOffer({ module }: { module: string }) {
  const { t } = useTranslation('wizard');
  const view = useModule(module);
  const stopped = view?.nodes.filter((node) => isIn(node, 'STOP')) ?? [];
  if (!view || stopped.length === 0 || isPromoted(view)) return null;
  const isFirst = needsFirstStart(view);
  const actions =
    isFirst || stopped.length === view.nodes.length
      ? [{ kind: isFirst ? 'firstStart' : 'startAll', module, node: '' } as const]
      : stopped.map(({ node }) => ({ kind: 'start', module, node }) as const);
  return (
    <>
      <p>{t(isFirst ? 'start.never' : 'start.stopped', { module })}</p>
      <Flex>
        {actions.map((action) => (
          <ActionButton key={action.node} action={action} view={view} variant="primary" />
        ))}
      </Flex>
    </>
  );
}
