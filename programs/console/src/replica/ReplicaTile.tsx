import { Label } from '@patternfly/react-core';
import ServerIcon from '@patternfly/react-icons/dist/esm/icons/server-icon';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { modulePath } from '../actions/offers';
import { isPromoted, type ModuleView, type ReplicaView } from '../live/moduleView';
import { formatDuration } from '../ui/format';
import { UnreachableLabel } from '../ui/StateLabel';

/** The replica in a row of the list, when it is the way forward or runs the application. */
export function ReplicaCell({ view, replica }: { view: ModuleView; replica: ReplicaView }) {
  const { t } = useTranslation('replica');
  const { node } = replica;
  return (
    <div className="sk-row__node">
      <Link to={modulePath(view.module, 'replica')}>
        {isPromoted(view) ? node : t('promoteOn', { node })}
      </Link>
      {isPromoted(view) && <Label>{t('promoted')}</Label>}
    </div>
  );
}

/** The third node in the diagram of a mirror. */
export function ReplicaTile({ view, replica }: { view: ModuleView; replica: ReplicaView }) {
  const { t } = useTranslation(['replica', 'common']);
  const { node, ageSeconds, isReachable } = replica;
  const isStale = view.staleSince !== undefined;
  const isActive = replica.runsApplication && !isStale;
  return (
    <div
      className="sk-node"
      role="group"
      aria-label={node}
      data-active={isActive || undefined}
      data-stale={isStale || !isReachable || undefined}
    >
      <h4>
        <ServerIcon /> {node}
      </h4>
      <div className="sk-node__state">
        {isReachable ? (
          <Label color={isActive ? 'blue' : 'grey'}>
            {t(isPromoted(view) ? 'promoted' : 'title')}
          </Label>
        ) : (
          <UnreachableLabel isStale={isStale} />
        )}
      </div>
      {ageSeconds !== undefined && !isStale && (
        <dl className="sk-node__facts">
          <dt>{t('newest')}</dt>
          <dd>{t('common:ago', { time: formatDuration(ageSeconds) })}</dd>
        </dl>
      )}
      <div className="sk-page-links">
        <Link to={modulePath(view.module, 'replica')}>{t('open')}</Link>
      </div>
    </div>
  );
}
