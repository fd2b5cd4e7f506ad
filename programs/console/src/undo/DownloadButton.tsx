import { Button } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { apiUrl } from '../api/urls';
import { useTab } from '../module/tab';
import { download } from '../ui/download';
import { ErrorAlert } from '../ui/ErrorAlert';

/** Saves a file or directory of a recovery point as a tar archive. */
export function DownloadButton({ point, path }: { point: string; path: string }) {
  const { t } = useTranslation('undo');
  const { module } = useTab();
  const saving = useMutation({
    mutationFn: () => {
      const query = new URLSearchParams({ point, path });
      const url = apiUrl(`/modules/${encodeURIComponent(module)}/point/download?${query}`);
      return download(url, `${path.slice(path.lastIndexOf('/') + 1)}.tar`);
    },
  });
  return (
    <>
      <Button
        variant="link"
        isInline
        isLoading={saving.isPending}
        isAriaDisabled={saving.isPending}
        onClick={() => saving.mutate()}
      >
        {t('browser.download')}
      </Button>
      {saving.error && <ErrorAlert error={saving.error} />}
    </>
  );
}
