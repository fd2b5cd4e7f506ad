import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import { useLive, useStatus } from '../live/hooks';
import { isActive, type ModuleView, nodeNames } from '../live/moduleView';
import { formatDuration, formatList } from '../ui/format';
import { StateLabel } from '../ui/StateLabel';
import { useNow } from '../ui/Time';
import { ToneIcon } from './ToneIcon';
import { type Disagreement, disagreementsOf, verdictOf } from './verdict';

/** The nodes' reports of one transition can be a few heartbeats apart. */
const DISAGREEMENT_MS = 5_000;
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
  const disagreements = useLasting(modules.flatMap(disagreementsOf));
  const verdict = verdictOf({ status, modules, disagreements, isStale: staleSince !== undefined });
  const { key, tone, count = 0, names = [] } = verdict;
  const subject =
    names.length > NAMED && key !== 'silent' ? t('verdict.modules', { count }) : formatList(names);
  return (
    <section className="sk-verdict" data-tone={tone} aria-label={t('verdict.region')}>
      <ToneIcon tone={tone} />
      <div>
        <div role="status">
          <h2 className="sk-verdict__headline">{t(`verdict.${key}`, { count, subject })}</h2>
        </div>
        {staleSince !== undefined ? (
          <Silence node={status.node} since={staleSince} />
        ) : (
          <>
            {disagreements.slice(0, 2 * NAMED).map((each) => (
              <Views key={`${each.module} ${each.node}`} disagreement={each} />
            ))}
            <Whereabouts status={status} modules={modules} />
          </>
        )}
      </div>
    </section>
  );
}

/** The disagreements, once the same ones have lasted for a while. */
function useLasting(current: Disagreement[]): Disagreement[] {
  const subjects = [...new Set(current.map((each) => each.module))];
  const key = JSON.stringify(subjects);
  const [lasting, setLasting] = useState<string[]>([]);
  if (lasting.some((each) => !subjects.includes(each))) {
    setLasting(lasting.filter((each) => subjects.includes(each)));
  }
  useEffect(() => {
    if (key === '[]') return;
    const timer = setTimeout(() => setLasting(JSON.parse(key) as string[]), DISAGREEMENT_MS);
    return () => clearTimeout(timer);
  }, [key]);
  return current.filter((each) => lasting.includes(each.module));
}

function Silence({ node, since }: { node: string; since: number }) {
  const { t } = useTranslation('monitoring');
  const age = formatDuration((useNow() - since) / 1000);
  return <p>{t('verdict.silence', { node: node || location.hostname, age })}</p>;
}

function Views({ disagreement }: { disagreement: Disagreement }) {
  const { t } = useTranslation('monitoring');
  const { module, node, peer } = disagreement;
  return (
    <p className="sk-verdict__views">
      <span>
        {t('verdict.sees', { module, node, peer })} <StateLabel state={disagreement.seen} />
      </span>
      <span>
        {t('verdict.reports', { peer })} <StateLabel state={disagreement.reported} />
      </span>
    </p>
  );
}

function Whereabouts({ status, modules }: Props) {
  const { t } = useTranslation('monitoring');
  const running = modules.map(({ module, nodes, report, hasFailedStart }) => ({
    module,
    hasFailedStart,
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
      : running.map(({ module, nodes, hasFailedStart }) =>
          nodes.length > 0
            ? t(hasFailedStart ? 'verdict.startedOn' : 'verdict.runsOn', {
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
