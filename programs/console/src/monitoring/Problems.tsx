import { Button } from '@patternfly/react-core';
import InfoIcon from '@patternfly/react-icons/dist/esm/icons/info-circle-icon';
import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Acknowledge } from '../actions/Acknowledge';
import { Remedies } from '../actions/Remedies';
import { Diagnostics } from '../ui/Diagnostics';
import { ProblemCode } from '../ui/ProblemCode';
import { capitalized, sentence } from '../ui/text';
import { Time } from '../ui/Time';
import { ToneIcon } from './ToneIcon';
import { type Group, groupsOf, type Matter } from './verdict';

const SHOWN = 4;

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
          <Problem key={group.cause.id} group={group} isStale={props.isStale} />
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

/** The icon is that of the worst consequence. Each label is the severity that status prints. */
function Problem({ group, isStale }: { group: Group; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  const { cause, effects, worst } = group;
  const level = levelOf(worst);
  const label = (matter: Matter) => (
    <span className="sk-problem__level">
      {t(`problems.${isStale ? 'stale' : levelOf(matter)}`)}
    </span>
  );
  const tone = isStale ? 'unknown' : level === 'down' ? 'danger' : 'warning';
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
          <span>{sentence(cause.title)}</span> {label(cause)}
        </h3>
        <Details matter={cause} group={group} isStale={isStale} />
        {effects.map((effect) => (
          <div key={effect.id} className="sk-problem__effect">
            <h4>
              {t('problems.effect', {
                subject: effect.module || effect.node,
                what: sentence(effect.what),
              })}{' '}
              {label(effect)}
            </h4>
            <Details matter={effect} group={group} isStale={isStale} />
          </div>
        ))}
      </div>
    </li>
  );
}

function Details({ matter, group, isStale }: { matter: Matter; group: Group; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  // An acknowledgement does not cover a warning that is part of an outage.
  const isWarning = matter.level === 'attention' && group.worst.level !== 'down';
  return (
    <>
      {matter.cause && <p>{matter.cause}</p>}
      {matter.steps.length > 0 && !isStale && <Remedies steps={matter.steps} />}
      <Diagnostics text={matter.diagnostics} />
      <div className="sk-subtle">
        <ProblemCode code={matter.code} manual={matter.manual} /> {t('problems.since')}{' '}
        <Time at={matter.since} />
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
