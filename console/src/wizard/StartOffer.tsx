import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { layoutQuery } from '../api/queries';
import { own } from '../live/cluster';
import { useLive } from '../live/hooks';
import { Loaded } from '../ui/Loaded';
import { FirstStartDialog } from './FirstStartDialog';
import { nodeDataQuery } from './nodeData';

/** The way to start a module that is stopped on some of the nodes on which it was applied. */
export function StartOffer({ module, nodes }: { module: string; nodes: string[] }) {
  const { t } = useTranslation('wizard');
  const [isChoosing, setChoosing] = useState(false);
  const cluster = useLive((state) => state.cluster);
  const stopped = nodes.filter((node) =>
    own(own(cluster, node)?.modules, module)?.state.startsWith('STOP '),
  );
  const layout = useQuery(layoutQuery).data?.modules.find((each) => each.module === module);
  const mayBeNew = layout?.mode === 'mirror' && stopped.length === nodes.length;
  const data = useQuery({ ...nodeDataQuery(module), enabled: mayBeNew });
  const start = stopped.length > 0 && <p>{t('start.stopped', { module })}</p>;
  const firstStart = (
    <>
      <p>{t('start.never', { module })}</p>
      <div>
        <Button onClick={() => setChoosing(true)}>{t('start.first', { module })}</Button>
      </div>
    </>
  );
  return (
    <>
      {mayBeNew ? (
        <Loaded query={data}>
          {(found) => (found.some((each) => each.data?.hasRun) ? start : firstStart)}
        </Loaded>
      ) : (
        start
      )}
      {isChoosing && <FirstStartDialog module={module} onClose={() => setChoosing(false)} />}
    </>
  );
}
