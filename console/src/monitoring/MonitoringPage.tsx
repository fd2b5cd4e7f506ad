import { PageSection } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { useStatus } from '../live/hooks';
import { Loaded } from '../ui/Loaded';
import { PageHeader } from '../ui/PageHeader';

export function MonitoringPage() {
  const { t } = useTranslation('monitoring');
  return (
    <>
      <PageHeader title={t('title')} help="states" />
      <PageSection>
        <Loaded query={useStatus()}>{(status) => status.level}</Loaded>
      </PageSection>
    </>
  );
}
