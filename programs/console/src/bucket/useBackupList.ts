import { api, result } from '../api/client';
import { useLiveQuery } from '../live/hooks';
import { useTab } from '../module/tab';

export function useBackupList() {
  const { module, via } = useTab();
  return useLiveQuery(
    {
      queryKey: ['backups', module, via.name],
      queryFn: () =>
        result(api(via.name).GET('/modules/{module}/backup', { params: { path: { module } } })),
      enabled: !via.isDown,
    },
    (event) => event.type === 'JOB' && event.module === module,
  );
}
