import { Alert, Label, Title } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../actions/ActionButton';
import { FindingList } from '../editor/FindingList';
import { TextDiff } from '../editor/TextDiff';
import { isIn } from '../live/moduleView';
import { useModule } from '../live/useModules';
import { Command, commandLine } from '../ui/Command';
import { ErrorAlert } from '../ui/ErrorAlert';
import { Loaded } from '../ui/Loaded';
import { Output } from '../ui/Output';
import { changesOf } from './changes';
import { NodeChoice } from './NodeChoice';
import type { Obstacle } from './plan';
import type { Editing } from './useEditing';
import type { Plan } from './usePlan';

export function ReviewStep({ editing, plan }: { editing: Editing; plan: Plan }) {
  const { t } = useTranslation('wizard');
  const { module, draft } = editing;
  const findings = plan.impact.data?.validation.findings ?? [];
  const hasOnlyNotices = findings.every(({ severity }) => severity === 'NOTICE');
  const hasScriptEdits = draft.edits.some(({ base }) => base.name.startsWith('bin/'));
  return (
    <>
      {plan.obstacle && (
        <Alert
          variant={plan.obstacle === 'errors' || plan.obstacle === 'refused' ? 'danger' : 'warning'}
          isInline
          role="status"
          component="p"
          title={t(`review.obstacle.${plan.obstacle}.title`, { module })}
        >
          <p className="sk-wizard-advice">
            {t(`review.obstacle.${plan.obstacle}.text`, { module })}
          </p>
          <StopButton module={module} obstacle={plan.obstacle} />
        </Alert>
      )}
      {plan.impact.error && <ErrorAlert error={plan.impact.error} onRetry={plan.impact.refetch} />}
      {findings.length > 0 && (
        <section>
          <Title headingLevel="h3">
            {t(hasOnlyNotices ? 'review.notices' : 'review.findings')}
          </Title>
          <FindingList findings={findings} />
          {hasScriptEdits && <p className="sk-subtle">{t('review.savedScripts')}</p>}
        </section>
      )}
      <Title headingLevel="h3">{t('review.nodes')}</Title>
      <Loaded query={plan.layout}>
        {(layout) => <NodeChoice module={module} layout={layout} plan={plan} />}
      </Loaded>
      <Changes editing={editing} />
      {plan.layout.data?.node && (
        <div>
          <p className="sk-subtle">{t('review.buttons', { node: plan.layout.data.node })}</p>
          <Command text={commandLine('safekit', '-H', plan.nodes.join(','), '-E', module)} />
        </div>
      )}
    </>
  );
}

/** Stops as little as the change needs. */
function StopButton({ module, obstacle }: { module: string; obstacle: Obstacle }) {
  const view = useModule(module);
  const secondary = view?.nodes.find((node) => isIn(node, 'SECOND'))?.node;
  if (obstacle === 'stop') {
    return <ActionButton action={{ kind: 'stopAll', module, node: '' }} view={view} />;
  }
  if (obstacle !== 'stopSecondary' || !secondary) return null;
  return <ActionButton action={{ kind: 'stop', module, node: secondary }} view={view} />;
}

function Changes({ editing: { draft, saved } }: { editing: Editing }) {
  const { t } = useTranslation('wizard');
  const changes = changesOf(draft, saved);
  const hasKey = draft.key ? draft.key === 'new' : saved.ownKey;
  const keyChanges = draft.key === 'new' || hasKey !== (saved.applied?.ownKey ?? false);
  // The node's diff leaves out the key, so a key that was replaced and saved shows only like this.
  const isEditedUnseen = saved.applied?.diff === '' && saved.applied.signature !== saved.signature;
  return (
    <>
      <Title headingLevel="h3">{t(saved.applied ? 'review.changes' : 'review.firstChanges')}</Title>
      {saved.applied?.diff && <p>{t('review.savedEarlier')}</p>}
      {keyChanges && <p>{t(hasKey ? 'review.newKey' : 'review.clusterKey')}</p>}
      {changes.length === 0 && !keyChanges && (
        <p>{t(isEditedUnseen ? 'review.sameTexts' : 'review.noChanges')}</p>
      )}
      {changes.map(({ name, before, after, report }) => (
        <section key={name} aria-label={name} className="sk-wizard-file">
          <Title headingLevel="h4" size="md">
            {name} {after === null && <Label isCompact>{t('review.deleted')}</Label>}
          </Title>
          {report !== undefined && <Output text={report} />}
          {before !== (after ?? '') && <TextDiff before={before} after={after ?? ''} />}
        </section>
      ))}
    </>
  );
}
