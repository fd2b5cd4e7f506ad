import { Button } from '@patternfly/react-core';
import AngleDownIcon from '@patternfly/react-icons/dist/esm/icons/angle-down-icon';
import AngleRightIcon from '@patternfly/react-icons/dist/esm/icons/angle-right-icon';
import InfoIcon from '@patternfly/react-icons/dist/esm/icons/info-circle-icon';
import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Acknowledge } from '../actions/Acknowledge';
import { Remedies } from '../actions/Remedies';
import { Diagnostics } from '../ui/Diagnostics';
import { ProblemCode } from '../ui/ProblemCode';
import { capitalized, sentence } from '../ui/text';
import { Time } from '../ui/Time';
import { keyOf, type Shared, sharedSteps, sharedText, sharedWhat } from './shared';
import { ToneIcon } from './ToneIcon';
import { useModuleNames } from './useModuleNames';
import { type Group, groupsOf, isUrgent, type Matter } from './verdict';

const SHOWN = 4;
/** The steps of more modules are collapsed at first. */
const FEW = 3;

/** The problems and notices of the status report, the worst first. */
export const Problems = memo(function Problems(props: { matters: Matter[]; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  const [showsAll, setShowsAll] = useState(false);
  const problems = groupsOf(props.matters);
  if (problems.length === 0) return null;
  return (
    <section className="sk-panel sk-problems" aria-label={t('problems.region')}>
      <ul>
        {(showsAll ? problems : problems.slice(0, SHOWN)).map((group) => (
          <Problem key={group.cause[0].id} group={group} isStale={props.isStale} />
        ))}
      </ul>
      {problems.length > SHOWN && (
        <Button variant="link" onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t('showFewer') : t('showMore', { count: problems.length - SHOWN })}
        </Button>
      )}
    </section>
  );
});

function levelOf({ level, expected }: Matter) {
  if (expected) return 'expected';
  return level === 'down' || level === 'well' ? level : 'attention';
}

/** Whether it stands for notices that have only their code in common. */
function isMixed(shared: Shared): boolean {
  return shared.some((each) => keyOf(each) !== keyOf(shared[0]));
}

interface Props {
  group: Group;
  isStale: boolean;
}

/** The icon is that of the worst consequence. Each label is the severity that status prints. */
function Problem({ group, isStale }: Props) {
  const { t } = useTranslation('monitoring');
  const names = useModuleNames();
  const { cause, effects, worst } = group;
  const level = levelOf(worst);
  const label = ([matter]: Shared) => (
    <span className="sk-problem__level">
      {t(`problems.${isStale ? 'stale' : levelOf(matter)}`)}
    </span>
  );
  const tone = isStale ? 'unknown' : level === 'down' ? 'danger' : 'warning';
  const what = isMixed(cause) ? t('problems.quarantines') : sharedWhat(cause);
  const title =
    cause.length === 1
      ? cause[0].title
      : t('problems.shared', { modules: names(cause, true), what });
  return (
    <li className="sk-problem">
      {level === 'well' || level === 'expected' ? (
        <span className="sk-tone-icon" data-tone={isStale ? 'unknown' : 'info'}>
          <InfoIcon />
        </span>
      ) : (
        <ToneIcon tone={tone} />
      )}
      <div className="sk-problem__text">
        <h3>
          <span>{sentence(title)}</span> {label(cause)}
        </h3>
        <Details shared={cause} group={group} isStale={isStale} />
        {effects.map((effect) => (
          <div key={effect[0].id} className="sk-problem__effect">
            <h4>
              {t('problems.effect', {
                subject: names(effect) || effect[0].node,
                what: sentence(sharedWhat(effect)),
              })}{' '}
              {label(effect)}
            </h4>
            <Details shared={effect} group={group} isStale={isStale} />
          </div>
        ))}
      </div>
    </li>
  );
}

/** What the modules have in common, and their own steps in a section that can be collapsed. */
function Details({ shared, ...props }: Props & { shared: Shared }) {
  const { t } = useTranslation('monitoring');
  const [wantsOpen, setOpen] = useState<boolean>();
  const [first] = shared;
  const steps = sharedSteps(shared);
  const cause = isMixed(shared) ? '' : sharedText(shared.map((each) => each.cause));
  const code = <ProblemCode code={first.code} manual={first.manual} />;
  if (shared.length === 1) {
    return (
      <>
        {cause && <p>{cause}</p>}
        <OwnDetails matter={first} steps={steps} code={code} {...props} />
      </>
    );
  }
  const isOpen = wantsOpen ?? (isUrgent(first) && shared.length <= FEW && steps.length === 0);
  const isOwn = (step: Matter['steps'][number]) => steps.every((it) => it.command !== step.command);
  return (
    <>
      {cause && <p>{cause}</p>}
      {steps.length > 0 && !props.isStale && <Remedies steps={steps} />}
      <div className="sk-problem__more">
        <Button
          variant="link"
          isInline
          icon={isOpen ? <AngleDownIcon /> : <AngleRightIcon />}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {t('problems.byModule')}
        </Button>
        {code}
      </div>
      {isOpen &&
        shared.map((matter) => (
          <div key={matter.id} className="sk-problem__module">
            <strong>{isMixed(shared) ? sentence(matter.title) : matter.module}</strong>
            {isMixed(shared) && <p>{matter.cause}</p>}
            <OwnDetails matter={matter} steps={matter.steps.filter(isOwn)} {...props} />
          </div>
        ))}
    </>
  );
}

interface OwnProps extends Props {
  matter: Matter;
  steps: Matter['steps'];
  code?: React.ReactNode;
}

function OwnDetails({ matter, steps, code, group, isStale }: OwnProps) {
  const { t } = useTranslation('monitoring');
  // An acknowledgement does not cover a warning that is part of an outage.
  const isWarning = matter.level === 'attention' && group.worst.level !== 'down';
  return (
    <>
      {steps.length > 0 && !isStale && <Remedies steps={steps} />}
      <Diagnostics text={matter.diagnostics} />
      <div className="sk-subtle sk-problem__footer">
        {code} {t('problems.since')} <Time at={matter.since} />
        {isWarning && !matter.expected && !isStale && <Acknowledge warning={matter} />}
      </div>

      {group.notes
        .filter(({ item }) => item === matter.id)
        .map((note) => (
          <div key={note.id} className="sk-problem__note">
            <p>
              {sentence(capitalized(note.what))} {note.cause}
            </p>
            {!isStale && <Remedies steps={note.steps} />}
          </div>
        ))}
    </>
  );
}
