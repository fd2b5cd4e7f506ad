import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { modulePath } from '../actions/offers';
import { useStatus } from '../live/hooks';
import type { ModuleView } from '../live/moduleView';
import { logPath } from '../module/paths';
import { Time } from '../ui/Time';
import { DAYS, type Incident, incidentsOf, siteLossesIn } from './incidents';
import { useIncidents } from './useIncidents';
import { useModuleNames } from './useModuleNames';

const SHOWN = 3;

/** What has happened to these modules, with a link to the log of each incident. */
export function RecentIncidents({ modules }: { modules: ModuleView[] }) {
  const { t } = useTranslation(['monitoring', 'common']);
  const [showsAll, setShowsAll] = useState(false);
  const report = useIncidents(modules);
  const { data: status, dataUpdatedAt } = useStatus();
  const losses = (status ? siteLossesIn(status, dataUpdatedAt) : []).filter((loss) =>
    modules.some(({ module, replicaOf }) => (replicaOf ?? module) === loss.module),
  );
  const incidents = incidentsOf([...(report?.found ?? []), ...losses]);
  const hasLog = modules.some(({ nodes }) => nodes.some((each) => each.isReachable));
  const isPartial =
    report?.hasGaps || modules.some(({ nodes }) => nodes.some((each) => !each.isReachable));
  // Without a log to read, "no incident" would be a false comfort.
  if (!hasLog && incidents.length === 0) return null;
  return (
    <section className="sk-panel sk-incidents" aria-label={t('incidents.title')}>
      <h2>{t('incidents.title')}</h2>
      {incidents.length > 0 ? (
        <ol>
          {(showsAll ? incidents : incidents.slice(0, SHOWN)).map((incident) => (
            <Entry key={JSON.stringify(incident[0])} incident={incident} />
          ))}
        </ol>
      ) : (
        <p className="sk-subtle">
          {report ? t('incidents.none', { days: DAYS }) : t('common:loading')}
        </p>
      )}
      {incidents.length > SHOWN && (
        <Button variant="link" isInline onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t('showFewer') : t('showMore', { count: incidents.length - SHOWN })}
        </Button>
      )}
      {report && isPartial && <small className="sk-subtle">{t('incidents.partial')}</small>}
    </section>
  );
}

function Entry({ incident }: { incident: Incident }) {
  const { t } = useTranslation('monitoring');
  const modules = useModuleNames()(incident);
  const [first] = incident;
  const { kind, module, node, time, logId } = first;
  const peer = first.peer || t('incidents.peer');
  return (
    <li>
      <Link
        to={
          logId === undefined
            ? modulePath(module, 'replica')
            : logPath(module, node, { time, logId })
        }
      >
        <Time at={time} />
      </Link>{' '}
      {t(`incidents.${kind}`, { node, peer, modules })}
    </li>
  );
}
