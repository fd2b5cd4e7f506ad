import { useTranslation } from 'react-i18next';
import { useStatus } from '../live/hooks';
import { siteModule } from '../live/moduleView';
import { modulesOf } from './shared';

const NAMED = 3;

/** Returns a function that names some modules. A long list of all of them is only counted. */
export function useModuleNames() {
  const { t } = useTranslation('monitoring');
  const status = useStatus().data;
  const replicas = status?.replicas ?? [];
  const all = modulesOf([...(status?.modules ?? []), ...replicas]).filter((name) =>
    replicas.every(({ module }) => siteModule(module) !== name),
  );
  return (items: { module: string }[], beginsSentence = false) => {
    const names = modulesOf(items);
    return names.length > NAMED && names.join() === all.join()
      ? t(beginsSentence ? 'modules.allFirst' : 'modules.all', { total: names.length })
      : names.join(', ');
  };
}
