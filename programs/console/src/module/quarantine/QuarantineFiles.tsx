import { Tbody, Td, Tr } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { api, result } from '../../api/client';
import type { Schema } from '../../api/types';
import { formatBytes } from '../../ui/format';
import { Loaded } from '../../ui/Loaded';
import { Time } from '../../ui/Time';
import { DataTable } from '../DataTable';
import { useTab } from '../tab';
import { usePaging } from '../usePaging';
import { RestoreFiles } from './RestoreFiles';

export function QuarantineFiles({
  node,
  entry,
}: {
  node: string;
  entry: Schema<'QuarantineListEntry'>;
}) {
  const { t } = useTranslation('module');
  const { module } = useTab();
  const { id } = entry;
  const params = { path: { module }, query: { id } };
  const query = useQuery({
    // The summary changes while a resync fills the quarantine.
    queryKey: ['quarantine', node, params, entry.summary],
    queryFn: () => result(api(node).GET('/modules/{module}/quarantine/show', { params })),
    gcTime: 0,
  });
  return (
    <Loaded query={query}>
      {(contents) => (
        <>
          <p>{t(`quarantine.scope.${contents.scope}`, { node })}</p>
          <FileTable contents={contents} />
          <RestoreFiles node={node} id={id} />
        </>
      )}
    </Loaded>
  );
}

function FileTable({ contents }: { contents: Schema<'QuarantineContents'> }) {
  const { t } = useTranslation('module');
  const { page, pager } = usePaging([...contents.files, ...contents.removed]);
  return (
    <>
      <DataTable
        label={t('quarantine.files')}
        columns={[t('column.path'), t('quarantine.content'), t('column.modified')]}
      >
        <Tbody>
          {page.map((row, index) =>
            typeof row === 'string' ? (
              <Tr key={index}>
                <Td className="sk-module-main">{row}</Td>
                <Td colSpan={2}>{t('quarantine.removed')}</Td>
              </Tr>
            ) : (
              <FileRow key={index} file={row} />
            ),
          )}
        </Tbody>
      </DataTable>
      {pager}
    </>
  );
}

function FileRow({ file }: { file: Schema<'QuarantineContentsFile'> }) {
  const { t } = useTranslation('module');
  const { path, kind, size, keptBytes, modified } = file;
  const bytes = formatBytes(size);
  const content =
    keptBytes === undefined ? bytes : t('quarantine.part', { kept: formatBytes(keptBytes), bytes });
  return (
    <Tr>
      <Td className="sk-module-main">{path}</Td>
      <Td>{kind === 'directory' ? t('quarantine.directory') : content}</Td>
      <Td>
        <Time at={modified} />
      </Td>
    </Tr>
  );
}
