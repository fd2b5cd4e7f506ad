import { Button } from '@patternfly/react-core';
import InfoIcon from '@patternfly/react-icons/dist/esm/icons/info-circle-icon';
import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Remedies } from '../actions/Remedies';
import type { Schema } from '../api/types';
import { ProblemCode } from '../ui/ProblemCode';
import { sentence } from '../ui/text';
import { Time } from '../ui/Time';
import { ToneIcon } from './ToneIcon';
import { type Group, groupsOf } from './verdict';

type Matter = Schema<'ClusterStatusFinding'>;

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
        {(showsAll ? problems : problems.slice(0, SHOWN)).map((group, index) => (
          <Problem key={index} group={group} isStale={props.isStale} />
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

function Problem({ group, isStale }: { group: Group; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  const { cause, effects, worst } = group;
  const severity = worst.level === 'down' || worst.level === 'well' ? worst.level : 'attention';
  const level = worst.expected ? 'expected' : severity;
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
          <span>{sentence(cause.title)}</span>{' '}
          <span className="sk-problem__level">{t(`problems.${isStale ? 'stale' : level}`)}</span>
        </h3>
        <Details matter={cause} isStale={isStale} />
        {effects.map((effect) => (
          <div key={effect.id} className="sk-problem__effect">
            <h4>{t('problems.effect', { title: sentence(effect.title) })}</h4>
            <Details matter={effect} isStale={isStale} />
          </div>
        ))}
      </div>
    </li>
  );
}

function Details({ matter, isStale }: { matter: Matter; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  return (
    <>
      {matter.cause && <p>{matter.cause}</p>}
      <p className="sk-subtle">
        <ProblemCode code={matter.code} manual={matter.manual} /> {t('problems.since')}{' '}
        <Time at={matter.since} />
      </p>
      {matter.steps.length > 0 && !isStale && <Remedies steps={matter.steps} />}
    </>
  );
}
