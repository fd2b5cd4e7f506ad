import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { api, result } from '../../api/client';
import type { Schema } from '../../api/types';
import { useLiveQuery } from '../../live/hooks';
import { Loaded } from '../../ui/Loaded';
import { Output } from '../../ui/Output';
import { stateName } from '../../ui/StateLabel';
import { Time } from '../../ui/Time';
import { logPath } from '../paths';
import { useTab } from '../tab';
import type { Change } from './timeline';

/** What led to a change of state, as `safekit why` explains it. */
export function Why({ change }: { change: Change }) {
  const { t } = useTranslation('module');
  const { module } = useTab();
  const { node, logId, time } = change;
  const at = new Date(time).toISOString().slice(0, 19).replace('T', ' ') + 'Z';
  const params = { path: { module }, query: logId === undefined ? { at } : { id: logId } };
  const query = useLiveQuery(
    {
      queryKey: ['why', node, params],
      queryFn: () => result(api(node).GET('/modules/{module}/why', { params })),
      gcTime: 0,
    },
    // The explanation of a transition grows until the transition ends.
    (event) => event.type === 'STATE' && event.node === node && event.module === module,
  );
  return (
    <div className="sk-module-stack sk-timeline-why">
      {logId === undefined && <p>{t('timeline.notLogged')}</p>}
      <Loaded query={query}>
        {({ lines, state, causes, peer }) =>
          // Without causes, the text says why none is known.
          causes?.length ? (
            <>
              <Entries
                title={t('timeline.causes', { node, state: stateName(state) })}
                node={node}
                entries={causes}
              />
              {peer.length > 0 && (
                <Entries title={t('timeline.peer', { node })} node={node} entries={peer} />
              )}
            </>
          ) : (
            <Output text={lines.join('\n')} />
          )
        }
      </Loaded>
    </div>
  );
}

interface EntriesProps {
  title: string;
  node: string;
  entries: Schema<'StateExplanationEntry'>[];
}

function Entries({ title, node, entries }: EntriesProps) {
  const { module } = useTab();
  return (
    <div>
      <strong>{title}</strong>
      <ol aria-label={title}>
        {entries.map((entry, index) => (
          <li key={index}>
            <Link to={logPath(module, node, entry)}>
              <Time at={entry.time} milliseconds />
            </Link>
            <span className="sk-module-grow">{entry.text}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}
