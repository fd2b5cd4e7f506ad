import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import { useLive, useStatus } from '../live/hooks';
import { isActive, isChanging, isPromoted, type ModuleView, nodeNames } from '../live/moduleView';
import { formatDuration, formatList, formatTime } from '../ui/format';
import { timeZone } from '../ui/preferences';
import { sentence } from '../ui/text';
import { useNow } from '../ui/Time';
import { groupBy, type Shared, sharedText, sharedWhat } from './shared';
import { ToneIcon } from './ToneIcon';
import { useModuleNames } from './useModuleNames';
import { failoversOf, isOvertaken, promotionsOf, verdictOf } from './verdict';

const NAMED = 3;

interface Props {
  status: Schema<'ClusterStatus'>;
  modules: ModuleView[];
}

/** The first line of the page, the recent failovers and promotions, and where the applications run. */
export function VerdictPanel({ status, modules }: Props) {
  const { t } = useTranslation('monitoring');
  const { isError, dataUpdatedAt } = useStatus();
  const staleSince = useLive((live) => live.staleSince) ?? (isError ? dataUpdatedAt : undefined);
  const isStale = staleSince !== undefined || isOvertaken(status, modules);
  const { key, tone, count = 0, worst, module = '' } = verdictOf(status, isStale);
  const names = useModuleNames();
  const isUtc = timeZone.useValue() === 'utc';
  const titleOf = (shared: Shared) =>
    shared.length === 1
      ? shared[0].title
      : t('problems.shared', { modules: names(shared, true), what: sharedWhat(shared) });
  return (
    <section className="sk-verdict" data-tone={tone} aria-label={t('verdict.region')}>
      <ToneIcon tone={tone} />
      <div>
        <div role="status">
          <h2 className="sk-verdict__headline">
            {key === 'critical'
              ? worst && sentence(titleOf(worst))
              : t(`verdict.${key}`, { count, module })}
          </h2>
        </div>
        {failoversOf(status.matters).map((failover) => (
          <p key={failover[0].id} className="sk-verdict__failover">
            {t('verdict.failover', {
              modules: names(failover),
              from: failover[0].item,
              to: failover[0].node,
              time: sharedText(failover.map(({ since }) => formatTime(since, isUtc))),
            })}
          </p>
        ))}
        {promotionsOf(status).map((moved) => {
          const targets = groupBy(moved, ({ addresses }) => addresses.join()).map(
            (same, _, all) => {
              const addresses = formatList(same[0].addresses);
              return all.length > 1 ? `${addresses} (${names(same)})` : addresses;
            },
          );
          return (
            <p key={moved[0].node} className="sk-verdict__failover">
              {t('verdict.promotion', {
                modules: names(moved),
                node: moved[0].node,
                time: sharedText(moved.map(({ promoted }) => formatTime(promoted, isUtc))),
                addresses: targets.join(', '),
              })}
            </p>
          );
        })}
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
  const isAllSeen = modules.every(({ nodes }) => nodes.every((each) => each.isReachable));
  const nowhere = heard === status.nodes.length && isAllSeen ? 'notRunning' : 'runsNowhere';
  const [first] = running;
  const isTogether = running.every(
    ({ nodes, how }) =>
      how === 'runsOn' && nodes.length > 0 && nodes.join() === first?.nodes.join(),
  );
  const count = running.filter(({ nodes }) => nodes.length > 0).length;
  const total = modules.length;
  const places =
    total > NAMED
      ? [
          isTogether
            ? t('verdict.allRunOn', { total, nodes: formatList(first?.nodes ?? []) })
            : count === 0 && nowhere === 'runsNowhere'
              ? t('verdict.allRunNowhere', { total })
              : t('verdict.runningCount', { count, total }),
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
