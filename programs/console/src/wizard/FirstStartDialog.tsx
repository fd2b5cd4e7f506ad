import { Alert, Checkbox, FormGroup, Radio } from '@patternfly/react-core';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { launch, runAction } from '../actions/run';
import { api } from '../api/client';
import { useStatus } from '../live/hooks';
import { useModule } from '../live/useModules';
import { commandLine } from '../ui/Command';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { formatBytes } from '../ui/format';
import { Loaded } from '../ui/Loaded';
import { sentence } from '../ui/text';
import { Time } from '../ui/Time';
import { mayHaveFiles, type NodeData, suggestedPrimary } from './firstStart';
import { useNodeData } from './useNodeData';
import './wizard.css';

/** Asks which node of a new mirror has the data, and starts it as primary and the other as secondary. */
export function FirstStartDialog({ module, onClose }: { module: string; onClose: () => void }) {
  const { t } = useTranslation('wizard');
  const id = useId();
  const query = useNodeData(module);
  const view = useModule(module);
  const [chosen, setChosen] = useState<string>();
  const [discardOn, setDiscardOn] = useState<string>();
  const importing = useStatus().data?.matters.find(
    (each) => each.code === 'IMPORT_PENDING' && each.module === module,
  )?.node;
  const nodes = query.data ?? [];
  const haveRun = nodes.filter(({ data }) => data?.hasRun);
  const primary = nodes.find(
    ({ node, data }) => data && node === (chosen ?? importing ?? suggestedPrimary(nodes)),
  );
  const others = primary ? nodes.filter((each) => each !== primary) : [];
  const other = others.find(({ data }) => data) ?? others[0];
  const secondary = other?.data ? other.node : undefined;
  const discard = secondary !== undefined && discardOn === secondary;
  const isFirstStart = haveRun.length < 2;
  const isSuspect = primary && other && !mayHaveFiles(primary) && mayHaveFiles(other);
  const start = (node: string) => {
    const title = t('firstStart.confirm', { node });
    return secondary
      ? startBoth(module, node, discard, title)
      : runAction({ kind: 'prim', module, node }, view, title);
  };
  return (
    <ConfirmDialog
      title={t('firstStart.title')}
      confirm={primary ? t('firstStart.confirm', { node: primary.node }) : t('firstStart.start')}
      command={primary && { text: command(module, primary.node, secondary, discard) }}
      isDisabled={!primary || !isFirstStart}
      isDangerous={isSuspect}
      typeToConfirm={discard || (other && !other.data) ? module : undefined}
      run={async () => primary && start(primary.node)}
      onClose={onClose}
    >
      <p>{t('firstStart.intro', { module })}</p>
      <Loaded query={query}>
        {() => (
          <FormGroup role="radiogroup" label={t('firstStart.primary')} fieldId={id} isStack>
            {nodes.map((each) => (
              <Radio
                key={each.node}
                id={`${id}-${each.node}`}
                name={id}
                className="sk-wizard-primary"
                label={each.node}
                description={<Contents of={each} />}
                isChecked={each === primary}
                isDisabled={!each.data || (haveRun.length > 0 && !each.data.hasRun)}
                onChange={() => setChosen(each.node)}
              />
            ))}
          </FormGroup>
        )}
      </Loaded>
      {importing && (
        <Alert
          variant="warning"
          isInline
          component="p"
          title={t('firstStart.cutover', { node: importing })}
        />
      )}
      {!isFirstStart && (
        <Alert variant="info" isInline component="p" title={t('firstStart.hasRun', { module })} />
      )}
      {isFirstStart && primary && other && (
        <Consequence primary={primary} other={other} discard={discard} />
      )}
      {isFirstStart && other?.data && mayHaveFiles(other) && (
        <Checkbox
          id={`${id}-discard`}
          label={t('firstStart.discard', { node: other.node })}
          isChecked={discard}
          onChange={(_, checked) => setDiscardOn(checked ? other.node : undefined)}
        />
      )}
    </ConfirmDialog>
  );
}

function Contents({ of: { data, error } }: { of: NodeData }) {
  const { t } = useTranslation('wizard');
  if (!data)
    return error ? t('firstStart.unknown', { why: sentence(error) }) : t('firstStart.down');
  return (
    <>
      {data.hasRun && <span className="sk-wizard-line">{t('firstStart.ranHere')}</span>}
      {data.directories.length === 0 && t('firstStart.noDirectories')}
      {data.directories.map(({ path, exists, files, bytes, modified, complete, error }) => (
        <span key={path} className="sk-wizard-line">
          {error && t('firstStart.uncounted', { path, why: sentence(error) })}
          {!error && exists === false && t('firstStart.missing', { path })}
          {!error &&
            exists !== false &&
            t(complete ? 'firstStart.files' : 'firstStart.atLeast', {
              path,
              count: files,
              size: formatBytes(bytes),
            })}
          {modified !== undefined && (
            <span className="sk-wizard-line">
              {t('firstStart.modified')} <Time at={modified * 1000} />
            </span>
          )}
        </span>
      ))}
    </>
  );
}

/** What happens to the files of the node that does not become primary. */
function Consequence(props: { primary: NodeData; other: NodeData; discard: boolean }) {
  const { primary, other, discard } = props;
  const { t } = useTranslation('wizard');
  const names = { primary: primary.node, other: other.node };
  if (other.data && !mayHaveFiles(other)) return <p>{t('firstStart.copied', names)}</p>;
  const fate = !other.data ? 'later' : discard ? 'discarded' : 'quarantined';
  return (
    <Alert
      variant={discard ? 'danger' : 'warning'}
      isInline
      component="p"
      title={t(`firstStart.${fate}.title`, names)}
    >
      {!mayHaveFiles(primary) && (
        <p>
          <strong>{t('firstStart.emptyPrimary', names)}</strong>
        </p>
      )}
      <p>{t(`firstStart.${fate}.text`, names)}</p>
    </Alert>
  );
}

function command(module: string, primary: string, secondary?: string, discard?: boolean): string {
  const options = ['--source', primary, ...(discard ? ['--discard'] : [])];
  return secondary
    ? commandLine('safekit', 'module', 'start', '-m', module, ...options)
    : commandLine('safekit', '-H', primary, 'prim', '-m', module);
}

/** One job starts both nodes, so it does not depend on this page. */
function startBoth(module: string, source: string, discard: boolean, title: string) {
  const request = api().POST('/modules/{module}/actions/start-all', {
    params: { path: { module } },
    body: discard ? { source, discard, accept: ['data-loss'] } : { source },
  });
  return launch(request, '', title);
}
