import { Title } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { api, result } from '../../api/client';
import { useStatus } from '../../live/hooks';
import { wizardPath } from '../../modules/installed';
import { useHasRole } from '../../session/role';
import { formatBytes } from '../../ui/format';
import { Output } from '../../ui/Output';
import { Time } from '../../ui/Time';
import { FromNode } from '../FromNode';
import { Origin } from '../Origin';
import { SidePanel } from '../SidePanel';
import { useTab } from '../tab';
import { ALL_LEVELS, type LogLine, scriptStartOf, verboseRun } from './log';
import { logQuery } from './queries';

const MAX_LINES = 200;

/** The script may still be running. */
const OUTPUT_POLL_MS = 3_000;

/** A line of the log, with the output of its script or the verbose lines that led to it. */
export function LineDetails({ id, onClose }: { id: number; onClose: () => void }) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const query = useQuery({
    ...logQuery(module, node.name, { level: ALL_LEVELS, before: id + 1, limit: MAX_LINES }),
    enabled: !node.isDown,
  });
  return (
    <SidePanel title={t('log.selected')} onClose={onClose}>
      <FromNode node={node} query={query}>
        {({ lines: [line, ...earlier], more }) => {
          if (line?.id !== id) return <p>{t('log.gone')}</p>;
          const start = scriptStartOf(line, earlier);
          return (
            <>
              <Entries lines={[line]} />
              {start ? (
                <ScriptOutput id={start.id} />
              ) : (
                <VerboseLines earlier={earlier} more={more} />
              )}
            </>
          );
        }}
      </FromNode>
    </SidePanel>
  );
}

function Entries({ lines }: { lines: LogLine[] }) {
  return (
    <ul className="sk-module-entries">
      {lines.map(({ id, time, origin, text }) => (
        <li key={id} className="sk-log-text">
          <small>
            <Time at={time} milliseconds /> · <Origin name={origin} />
          </small>
          {text}
        </li>
      ))}
    </ul>
  );
}

function VerboseLines({ earlier, more }: { earlier: LogLine[]; more: boolean }) {
  const { t } = useTranslation('module');
  const lines = verboseRun(earlier);
  return (
    <>
      <Title headingLevel="h3" size="md">
        {t('log.verboseBefore')}
      </Title>
      {lines.length > 0 ? (
        <Entries lines={lines} />
      ) : (
        <p className="sk-subtle">{t('log.noVerbose')}</p>
      )}
      {more && lines.length === earlier.length && (
        <p className="sk-subtle">{t('log.moreVerbose')}</p>
      )}
    </>
  );
}

function ScriptOutput({ id }: { id: number }) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const params = { path: { module, id } };
  const query = useQuery({
    queryKey: ['script output', module, node.name, id],
    queryFn: () => result(api(node.name).GET('/modules/{module}/log/{id}/output', { params })),
    enabled: !node.isDown,
    refetchInterval: ({ state }) => state.status === 'success' && OUTPUT_POLL_MS,
    gcTime: 0,
  });
  return (
    <>
      <Title headingLevel="h3" size="md">
        {t('log.output')}
      </Title>
      <FromNode node={node} query={query}>
        {({ text, truncated, file, size }) => (
          <>
            {truncated && <p>{t('log.truncated', { file, size: formatBytes(size) })}</p>}
            {text ? <Output text={text} /> : <p className="sk-subtle">{t('log.noOutput')}</p>}
          </>
        )}
      </FromNode>
      <EditScripts />
    </>
  );
}

/** The wizard edits the files of the connected node, which must therefore have the module. */
function EditScripts() {
  const { t } = useTranslation('module');
  const { module, nodes } = useTab();
  const connected = useStatus().data?.node;
  if (!useHasRole('ADMIN') || !nodes.some(({ name }) => name === connected)) return null;
  return <Link to={`${wizardPath(module)}?step=scripts`}>{t('log.editScripts')}</Link>;
}
