import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import { useLive, useStatus } from '../live/hooks';
import { isActive, isChanging, isPromoted, type ModuleView, nodeNames } from '../live/moduleView';
import { formatDuration, formatList } from '../ui/format';
import { sentence } from '../ui/text';
import { useNow } from '../ui/Time';
import { ToneIcon } from './ToneIcon';
import { verdictOf } from './verdict';

const NAMED = 3;

interface Props {
  status: Schema<'ClusterStatus'>;
  modules: ModuleView[];
}

/** The first line of the page, and where the applications run. */
export function VerdictPanel({ status, modules }: Props) {
  const { t } = useTranslation('monitoring');
  const { isError, dataUpdatedAt } = useStatus();
  const staleSince = useLive((live) => live.staleSince) ?? (isError ? dataUpdatedAt : undefined);
  const {
    key,
    tone,
    count = 0,
    title = '',
    module = '',
  } = verdictOf(status, staleSince !== undefined);
  return (
    <section className="sk-verdict" data-tone={tone} aria-label={t('verdict.region')}>
      <ToneIcon tone={tone} />
      <div>
        <div role="status">
          <h2 className="sk-verdict__headline">
            {key === 'critical' ? sentence(title) : t(`verdict.${key}`, { count, module })}
          </h2>
        </div>
        {staleSince !== undefined ? (
          <Silence node={status.node} since={staleSince} />
        ) : (
          <Whereabouts status={status} modules={modules.filter((each) => !isPromoted(each))} />
        )}
      </div>
    </section>
  );
}

function Silence({ node, since }: { node: string; since: number }) {
  const { t } = useTranslation('monitoring');
  const age = formatDuration((useNow() - since) / 1000);
  return <p>{t('verdict.silence', { node: node || location.hostname, age })}</p>;
}

function Whereabouts({ status, modules }: Props) {
  const { t } = useTranslation('monitoring');
  const running = modules.map(({ module, nodes, report, hasFailedStart }) => ({
    module,
    how: hasFailedStart
      ? ('startedOn' as const)
      : nodes.filter(isActive).every(isChanging)
        ? ('changingOn' as const)
        : ('runsOn' as const),
    nodes: report?.serving ?? nodeNames(nodes.filter(isActive)),
  }));
  const heard = status.nodes.filter((each) => each.heard).length;
  const nowhere = heard === status.nodes.length ? 'notRunning' : 'runsNowhere';
  const places =
    modules.length > NAMED
      ? [
          t('verdict.runningCount', {
            count: running.filter(({ nodes }) => nodes.length > 0).length,
            total: modules.length,
          }),
        ]
      : running.map(({ module, nodes, how }) =>
          nodes.length > 0
            ? t(`verdict.${how}`, {
                module,
                nodes: formatList(nodes),
              })
            : t(`verdict.${nowhere}`, { module }),
        );
  return (
    <p>
      {places.join(' ')}{' '}
      {status.node && (
        <span className="sk-subtle">
          {t('verdict.source', { node: status.node, count: heard, total: status.nodes.length })}
        </span>
      )}
    </p>
  );
}
