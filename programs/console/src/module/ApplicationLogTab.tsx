import { Alert, Button, Title } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Schema } from '../api/types';
import { useLiveQuery } from '../live/hooks';
import { useHasRole } from '../session/role';
import { Output } from '../ui/Output';
import { FromNode } from './FromNode';
import { NodeDown } from './NodeCards';
import { useTab, useUrlState } from './tab';

const LINES = 200;

export function ApplicationLogTab() {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  const isAdmin = useHasRole('ADMIN');
  const service = useUrlState()[0].get('service') ?? undefined;
  const params = { path: { module }, query: { count: LINES, service } };
  const query = useLiveQuery(
    {
      queryKey: ['application log', module, node.name, service],
      queryFn: () => result(api(node.name).GET('/modules/{module}/log/application', { params })),
      enabled: isAdmin && !node.isDown,
      gcTime: 0,
    },
    (event) => event.type === 'STATE' && event.module === module,
  );
  if (!isAdmin)
    return <Alert variant="info" isInline component="p" title={t('application.needsAdmin')} />;
  return (
    <>
      <NodeDown node={node}>{t('application.nodeDown')}</NodeDown>
      <div className="sk-module-row">
        <p className="sk-module-grow">
          {t(service ? 'application.aboutService' : 'application.about', {
            service,
            lines: LINES,
            node: node.name,
          })}
        </p>
        <Button
          variant="secondary"
          isLoading={query.isFetching}
          isAriaDisabled={query.isFetching || node.isDown}
          onClick={() => void query.refetch()}
        >
          {t('application.refresh')}
        </Button>
      </div>
      <FromNode node={node} query={query}>
        {({ logs, unmounted }) => (
          <>
            {unmounted ? (
              <Alert
                variant="info"
                isInline
                component="p"
                title={t('application.unmounted', { directory: unmounted, node: node.name })}
              />
            ) : (
              logs.length === 0 && <p>{t('application.none')}</p>
            )}
            {logs.map((log) => (
              <Log key={log.source} {...log} />
            ))}
          </>
        )}
      </FromNode>
    </>
  );
}

function Log({ source, lines, error }: Schema<'ApplicationLogsLog'>) {
  const { t } = useTranslation('module');
  return (
    <section aria-label={source}>
      <Title headingLevel="h2" size="md">
        <code>{source}</code>
      </Title>
      {error ? (
        <Alert variant="warning" isInline component="p" title={t('application.unreadable')}>
          {error}
        </Alert>
      ) : (
        <Output key={lines.at(-1)} text={lines.join('\n') || t('application.empty')} showsEnd />
      )}
    </section>
  );
}
