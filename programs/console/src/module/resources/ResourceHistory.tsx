import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../../api/client';
import { useLiveQuery } from '../../live/hooks';
import { Time } from '../../ui/Time';
import { FromNode } from '../FromNode';
import { Origin } from '../Origin';
import { SidePanel } from '../SidePanel';
import { useTab } from '../tab';
import { ResourceValue } from './ResourceValue';

const PAGE_VALUES = 25;

export function ResourceHistory({ resource, onClose }: { resource: string; onClose: () => void }) {
  const { t } = useTranslation('module');
  const { module, node } = useTab();
  // The id before which each of the pages after the first begins.
  const [pages, setPages] = useState<number[]>([]);
  const params = {
    path: { module, resource },
    query: { before: pages.at(-1), limit: PAGE_VALUES },
  };
  const query = useLiveQuery(
    {
      queryKey: ['resource history', node.name, params],
      queryFn: () =>
        result(api(node.name).GET('/modules/{module}/resources/{resource}/history', { params })),
      enabled: !node.isDown,
      gcTime: 0,
    },
    (event) =>
      event.node === node.name &&
      event.module === module &&
      (event.type === 'STATE' || event.resource === resource),
  );
  const last = query.data?.more ? query.data.values.at(-1) : undefined;
  return (
    <SidePanel title={t('resources.history', { resource })} onClose={onClose}>
      {node.isDown && !query.data && <p>{t('resources.historyDown', { node: node.name })}</p>}
      <FromNode node={node} query={query}>
        {({ values }) =>
          values.length === 0 ? (
            <p>{t('resources.noHistory')}</p>
          ) : (
            <ul className="sk-module-entries">
              {values.map(({ id, time, value, origin }) => (
                <li key={id}>
                  <small>
                    <Time at={time} /> · <Origin name={origin} />
                  </small>
                  <ResourceValue name={resource} value={value} isPast />
                </li>
              ))}
            </ul>
          )
        }
      </FromNode>
      {(last || pages.length > 0) && (
        <div>
          <Button
            variant="link"
            size="sm"
            isAriaDisabled={pages.length === 0}
            onClick={() => setPages(pages.slice(0, -1))}
          >
            {t('paging.newer')}
          </Button>
          <Button
            variant="link"
            size="sm"
            isAriaDisabled={!last}
            onClick={() => last && setPages([...pages, last.id])}
          >
            {t('paging.older')}
          </Button>
        </div>
      )}
    </SidePanel>
  );
}
