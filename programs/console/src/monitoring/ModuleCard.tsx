import { Label, Spinner } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { formatAuthor, type NodeJob, useOperationName, useRunningJob } from '../actions/jobs';
import { ModuleActions } from '../actions/ModuleActions';
import { modulePath } from '../actions/offers';
import type { ModuleView } from '../live/moduleView';
import { ProtectionOffer } from '../protection/ProtectionOffer';
import { formatList } from '../ui/format';
import { FarmDiagram, MirrorDiagram, ReplicaDiagram } from './Diagrams';
import { NodeCell } from './NodeTile';
import { Protection } from './Protection';
import { summaryOf } from './summary';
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

export function ModuleRow({ view }: { view: ModuleView }) {
  return (
    <article className="sk-row" aria-label={view.module}>
      <div className="sk-row__text">
        <Name view={view} />
        <Sentence view={view} />
      </div>
      <div className="sk-row__nodes">
        {view.nodes.map((node) => (
          <NodeCell key={node.node} view={view} target={node} />
        ))}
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
        <Link to={modulePath(view.module, 'timeline')}>{view.module}</Link>
      </h3>
      {mode && <span className="sk-subtle">{t(`mode.${mode}`)}</span>}
    </div>
  );
}

function Sentence({ view }: { view: ModuleView }) {
  const { t } = useTranslation('monitoring');
  const { key, tone, active, others } = summaryOf(view);
  const text = t(`summary.${key}`, { active: formatList(active), others: formatList(others) });
  const isStale = view.staleSince !== undefined;
  return (
    <p className={isStale ? 'sk-sentence sk-subtle' : 'sk-sentence'}>
      <ToneIcon tone={isStale ? 'unknown' : tone} />
      {isStale ? t('lastKnown', { text }) : text}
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
