import { Button } from '@patternfly/react-core';
import InfoIcon from '@patternfly/react-icons/dist/esm/icons/info-circle-icon';
import { memo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Remedies } from '../actions/Remedies';
import type { Schema } from '../api/types';
import { ToneIcon } from './ToneIcon';
import { headingOf, problemsOf } from './verdict';

type Matter = Schema<'ClusterStatusFinding'>;

const SHOWN = 4;

/** The problems and notices of the status report, the worst first. */
export const Problems = memo(function Problems(props: { matters: Matter[]; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  const [showsAll, setShowsAll] = useState(false);
  const problems = problemsOf(props.matters);
  if (problems.length === 0) return null;
  return (
    <section className="sk-panel sk-problems" aria-label={t('problems.region')}>
      <ul>
        {(showsAll ? problems : problems.slice(0, SHOWN)).map((matter, index) => (
          <Problem key={index} matter={matter} isStale={props.isStale} />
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

function Problem({ matter, isStale }: { matter: Matter; isStale: boolean }) {
  const { t } = useTranslation('monitoring');
  const { cause, steps } = matter;
  const level = matter.level === 'down' || matter.level === 'well' ? matter.level : 'attention';
  const tone = isStale ? 'unknown' : level === 'down' ? 'danger' : 'warning';
  return (
    <li className="sk-problem">
      {level === 'well' ? (
        <span className="sk-tone-icon" data-tone={isStale ? 'unknown' : 'info'}>
          <InfoIcon />
        </span>
      ) : (
        <ToneIcon tone={tone} />
      )}
      <div className="sk-problem__text">
        <h3>
          <span lang="en">{headingOf(matter)}</span>{' '}
          <span className="sk-problem__level">{t(`problems.${isStale ? 'stale' : level}`)}</span>
        </h3>
        {cause && <p lang="en">{cause}</p>}
      </div>
      {steps.length > 0 && !isStale && <Remedies steps={steps} />}
    </li>
  );
}
