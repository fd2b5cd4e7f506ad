import { Progress } from '@patternfly/react-core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Schema } from '../api/types';
import type { ModuleView } from '../live/moduleView';
import { ReplicaTile } from '../replica/ReplicaTile';
import { streamOf } from '../replica/state';
import { formatBytes, formatDuration, formatList } from '../ui/format';
import { heartbeatOf, replicationOf } from './links';
import { NodeTile, VirtualIps } from './NodeTile';
import type { Tone } from './summary';
import { ToneIcon } from './ToneIcon';
import './diagrams.css';

/** Two nodes, which keep their places, with the replication and the heartbeats between them. */
export function MirrorDiagram({ view }: { view: ModuleView }) {
  const [first, second] = view.nodes.map((node) => (
    <NodeTile key={node.node} view={view} target={node} />
  ));
  return (
    <div className="sk-mirror">
      {first}
      <ul className="sk-wires">
        {view.layout?.replication && <ReplicationWire view={view} />}
        {view.layout?.heartbeats.map((each) => (
          <HeartbeatWire key={each.ident} view={view} heartbeat={each} />
        ))}
      </ul>
      {second}
    </div>
  );
}

/** The replica has a row of its own, because either node of the pair may feed it. */
export function ReplicaDiagram({ view }: { view: ModuleView }) {
  const { t } = useTranslation('replica');
  const { replica } = view;
  if (!replica) return null;
  const { key, tone, isFlowing } = streamOf(replica);
  return (
    <div className="sk-replica" data-joined={view.nodes.length > 0 || undefined}>
      <div className="sk-replica__link">
        {' '}
        <ul className="sk-wires">
          <Wire
            view={view}
            tone={tone}
            direction={isFlowing ? 'forward' : undefined}
            name={t('stream')}
            state={t(`state.${key}`)}
          >
            {replica.percent !== undefined && (
              <Progress
                size="sm"
                value={replica.percent}
                measureLocation="outside"
                aria-label={t(`state.${key}`)}
              />
            )}
          </Wire>
        </ul>
      </div>
      <ReplicaTile view={view} replica={replica} />
    </div>
  );
}

/** Any number of nodes side by side; those of a farm below their common virtual IP addresses. */
export function FarmDiagram({ view }: { view: ModuleView }) {
  const { t } = useTranslation('monitoring');
  const { layout } = view;
  const isBalanced = view.mode === 'farm' && layout !== undefined && layout.virtualIps.length > 0;
  return (
    <div className="sk-farm" data-balanced={isBalanced || undefined}>
      {isBalanced && (
        <div className="sk-farm__address">
          {t('node.virtualIp', { count: layout.virtualIps.length })}
          <VirtualIps
            view={view}
            isLive={view.nodes.some((each) => each.state === 'UP Ready' && each.isReachable)}
          />
        </div>
      )}
      <div className="sk-farm__nodes">
        {view.nodes.map((node) => (
          <NodeTile key={node.node} view={view} target={node} />
        ))}
      </div>
      {layout && layout.farmLans.length > 0 && (
        <p className="sk-subtle">
          {t('heartbeat.farm', {
            count: layout.farmLans.length,
            lans: formatList(layout.farmLans),
          })}
        </p>
      )}
    </div>
  );
}

function ReplicationWire({ view }: { view: ModuleView }) {
  const { t } = useTranslation('monitoring');
  const { key, tone, source, percent, secondsLeft, backlog } = replicationOf(view);
  const target = view.nodes.find((each) => each.node !== source)?.node;
  const direction = source && (source === view.nodes[0]?.node ? 'forward' : 'backward');
  return (
    <Wire
      view={view}
      tone={tone}
      direction={direction}
      name={source ? t('replication.from', { target }) : t('replication.title')}
      state={t(`replication.state.${key}`)}
    >
      {percent !== undefined && (
        <Progress
          size="sm"
          value={percent}
          measureLocation="outside"
          aria-label={t('replication.progress')}
        />
      )}
      {secondsLeft !== undefined && secondsLeft > 0 && (
        <div>{t('timeLeft', { ns: 'common', time: formatDuration(secondsLeft) })}</div>
      )}
      {backlog !== undefined && backlog > 0 && (
        <div>{t('replication.backlog', { bytes: formatBytes(backlog) })}</div>
      )}
    </Wire>
  );
}

function HeartbeatWire(props: { view: ModuleView; heartbeat: Schema<'LayoutHeartbeat'> }) {
  const { t } = useTranslation('monitoring');
  const { ident, lan, resource } = props.heartbeat;
  const { key, tone, node } = heartbeatOf(props.view, resource);
  return (
    <Wire
      view={props.view}
      tone={tone}
      name={t(ident === lan || ident === 'flow' || !lan ? 'heartbeat.title' : 'heartbeat.onLan', {
        ident,
        lan: lan || ident,
      })}
      state={t(`heartbeat.state.${key}`, { node })}
    />
  );
}

interface WireProps {
  view: ModuleView;
  name: string;
  state: string;
  tone: Tone;
  direction?: string;
  children?: ReactNode;
}

function Wire({ view, name, state, direction, children, ...props }: WireProps) {
  const tone = view.staleSince === undefined ? props.tone : 'unknown';
  return (
    <li className="sk-wire" data-tone={tone}>
      <div className="sk-wire__text">
        <span className="sk-subtle">{name}</span>{' '}
        <span className="sk-wire__state">
          <ToneIcon tone={tone} /> {state}
        </span>
      </div>
      <div className="sk-wire__line" data-direction={direction} />
      {children}
    </li>
  );
}
