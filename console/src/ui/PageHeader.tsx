import { Content, Flex, FlexItem, PageSection, Title } from '@patternfly/react-core';
import HelpIcon from '@patternfly/react-icons/dist/esm/icons/outlined-question-circle-icon';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';

interface Props {
  title: string;
  description?: ReactNode;
  /** The page of the manual that explains this page, such as "cluster" or "userconfig#rfs". */
  help: string;
  actions?: ReactNode;
}

export function PageHeader({ title, description, help, actions }: Props) {
  return (
    <PageSection>
      <title>{`${title} - SafeKit`}</title>
      <Flex alignItems={{ default: 'alignItemsCenter' }} gap={{ default: 'gapMd' }}>
        <FlexItem grow={{ default: 'grow' }}>
          <Title headingLevel="h1">{title}</Title>
        </FlexItem>
        {actions}
        <HelpLink page={help} />
      </Flex>
      {description && <Content component="p">{description}</Content>}
    </PageSection>
  );
}

/** Opens the manual in another tab, so that unsaved edits stay. */
export function HelpLink({ page }: { page: string }) {
  const { t } = useTranslation();
  return (
    <Link to={'/manual/' + page} target="safekit-manual">
      <HelpIcon /> {t('help')}
    </Link>
  );
}
