import { Label, Spinner } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { formatAuthor, type NodeJob, useOperationName, useRunningJob } from '../actions/jobs';
import { ModuleActions } from '../actions/ModuleActions';
import { modulePath } from '../actions/offers';
import type { ModuleView } from '../live/moduleView';
import { ProtectionOffer } from '../protection/ProtectionOffer';
import { ReplicaCell } from '../replica/ReplicaTile';
import { formatList } from '../ui/format';
import { FarmDiagram, MirrorDiagram, ReplicaDiagram } from './Diagrams';
import { NodeCell } from './NodeTile';
import { Protection } from './Protection';
import { type Summary, summaryOf } from './summary';
import { ToneIcon } from './ToneIcon';

const MODES = ['mirror', 'farm', 'light'] as const;

export function ModuleCard({ view }: { view: ModuleView }) {
  const { t } = useTranslation('monitoring');
  const { module } = view;
  const job = useRunningJob(module);
  const isPair = view.mode === 'mirror' && view.nodes.length === 2;
  const pages = (['timeline', 'health', 'quarantine', 'whatif'] as const).filter(
    (page) => view.nodes.length > 0 && (page !== 'quarantine' || view.layout?.replication),
  );
  return (
    <article className="sk-panel sk-module" aria-label={module}>
      <div className="sk-module__header">
        <Name view={view} />
        {job && view.staleSince === undefined && <RunningJob job={job} />}
        <ModuleActions view={view} />
      </div>
      <Sentence view={view} />
      {isPair ? <MirrorDiagram view={view} /> : <FarmDiagram view={view} />}
      <ReplicaDiagram view={view} />
      <Protection view={view} />
      <ProtectionOffer view={view} />
      <div className="sk-page-links">
        {pages.map((page) => (
          <Link key={page} to={modulePath(module, page)}>
            {t(`page.${page}`)}
          </Link>
        ))}
      </div>
    </article>
  );
}

/** The sentences that only repeat the states of the nodes. */
const EVIDENT: Summary['key'][] = [
  'protected',
  'shared',
  'running',
  'partly',
  'peerUnreachable',
  'noStandby',
  'resyncing',
  'changing',
  'changingOn',
  'stopped',
  'stoppedAlone',
  'unknown',
];

/** One line if possible, so that many modules fit on the first screen. */
export function ModuleRow({ view }: { view: ModuleView }) {
  const { key, tone, text } = useSummary(view);
  const { replica } = view;
  const isEvident = EVIDENT.includes(key);
  const isLost = view.nodes.every((each) => !each.isReachable);
  return (
    <article className="sk-row" aria-label={view.module}>
      <div className="sk-row__name" title={text}>
        <ToneIcon tone={tone} />
        <Name view={view} />
      </div>
      <div className="sk-row__nodes">
        {view.nodes.map((node) => (
          <NodeCell key={node.node} view={view} target={node} />
        ))}
        {replica && (isLost || key === 'promoted') && <ReplicaCell view={view} replica={replica} />}
        <p className={isEvident ? 'pf-v6-screen-reader' : 'sk-row__sentence'}>{text}</p>
      </div>
      <ModuleActions view={view} isCompact />
    </article>
  );
}

function Name({ view }: { view: ModuleView }) {
  const { t } = useTranslation('monitoring');
  const mode = MODES.find((each) => each === view.mode);
  return (
    <div className="sk-module__name">
      <h3>
        <Link to={modulePath(view.module, 'overview')}>{view.module}</Link>
      </h3>
      {mode && <span className="sk-subtle">{t(`mode.${mode}`)}</span>}
    </div>
  );
}

function useSummary(view: ModuleView) {
  const { t } = useTranslation('monitoring');
  const { key, tone, active, others } = summaryOf(view);
  const text = t(`summary.${key}`, { active: formatList(active), others: formatList(others) });
  return view.staleSince === undefined
    ? { key, tone, text }
    : { key, tone: 'unknown' as const, text: t('lastKnown', { text }) };
}

function Sentence({ view }: { view: ModuleView }) {
  const { tone, text } = useSummary(view);
  return (
    <p className={view.staleSince === undefined ? 'sk-sentence' : 'sk-sentence sk-subtle'}>
      <ToneIcon tone={tone} />
      {text}
    </p>
  );
}

function RunningJob({ job }: { job: NodeJob }) {
  const { t } = useTranslation('actions');
  const operation = useOperationName(job.operation);
  return (
    <Label color="blue" icon={<Spinner isInline aria-hidden />}>
      {t('jobs.byAuthor', { operation, author: formatAuthor(job.author) })}
    </Label>
  );
}
