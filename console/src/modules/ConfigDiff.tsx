import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import { Loaded } from '../ui/Loaded';
import { Output } from '../ui/Output';

interface Props {
  module: string;
  node?: string;
  /** An entry of the history; without one, the active configuration. */
  date?: string;
}

/** The changes from an earlier configuration to a node's saved files. */
export function ConfigDiff({ module, node, date }: Props) {
  const { t } = useTranslation('modules');
  const params = { path: { module }, query: { date } };
  const query = useQuery({
    queryKey: ['modules-page', 'diff', module, node, date],
    queryFn: () => result(api(node).GET('/modules/{module}/config/diff', { params })),
    gcTime: 0,
  });
  return (
    <Loaded query={query}>
      {({ changed, diff }) => (changed ? <Output text={diff} /> : <p>{t('noChanges')}</p>)}
    </Loaded>
  );
}
