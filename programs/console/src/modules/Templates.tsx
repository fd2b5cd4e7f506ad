import {
  Button,
  Card,
  CardBody,
  CardFooter,
  CardTitle,
  Flex,
  Gallery,
  Label,
  Stack,
  Title,
} from '@patternfly/react-core';
import DownloadIcon from '@patternfly/react-icons/dist/esm/icons/download-icon';
import UploadIcon from '@patternfly/react-icons/dist/esm/icons/upload-icon';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import type { Job } from '../api/jobs';
import { apiUrl } from '../api/urls';
import { download } from '../ui/download';
import { ErrorAlert } from '../ui/ErrorAlert';
import { Loaded } from '../ui/Loaded';
import { InstallDialog, type Template } from './InstallDialog';
import { baseName, type NodeModules } from './installed';
import { SetupDialog } from './SetupDialog';
import { SetupResult } from './SetupResult';
import { refreshModules } from './useInstalled';

const CATEGORIES = ['generic', 'whole', 'published', 'cloud', 'backup', 'other', 'demo'] as const;
const ANY_SERVICE = 'generic/mirror.safe';
const MODES = ['mirror', 'farm', 'light'] as const;

function categoryOf({ category, name, imports }: Template) {
  if (/^published\/(aws|azure|gcp|hetzner)\.safe$/.test(name)) return 'cloud';
  if (imports && category === 'published') return 'whole';
  return CATEGORIES.find((each) => each === category) ?? 'other';
}

/** The templates and backups of the connected node, and the upload of a .safe file. */
export function Templates(props: { nodes: NodeModules[]; connected: string }) {
  const { t } = useTranslation('modules');
  const [dialog, setDialog] = useState<{ template?: Template }>();
  const [toSetUp, setUp] = useState<Template>();
  const [created, setCreated] = useState<{ job: Job; imported: boolean }>();
  const query = useQuery({
    queryKey: ['modules-page', 'templates'],
    queryFn: () => result(api().GET('/templates')),
    select: ({ templates }) => ({
      templates: templates.map((each) =>
        each.name === ANY_SERVICE
          ? {
              ...each,
              title: t('templates.anyService'),
              description: t('templates.anyServiceHelp'),
            }
          : each,
      ),
    }),
  });
  if (created) {
    return (
      <SetupResult {...created} connected={props.connected} onClose={() => setCreated(undefined)} />
    );
  }
  return (
    <Stack hasGutter>
      <Flex justifyContent={{ default: 'justifyContentSpaceBetween' }} gap={{ default: 'gapSm' }}>
        <p>{t('templates.introduction')}</p>
        <Button variant="secondary" icon={<UploadIcon />} onClick={() => setDialog({})}>
          {t('upload.title')}
        </Button>
      </Flex>
      <Loaded query={query}>
        {({ templates }) =>
          CATEGORIES.map((category) => {
            const members = templates.filter((each) => categoryOf(each) === category);
            if (members.length === 0) return null;
            return (
              <Stack key={category} hasGutter>
                <Title headingLevel="h2">{t(`templates.category.${category}`)}</Title>
                <Gallery hasGutter minWidths={{ default: '17rem' }}>
                  {members.map((template) => (
                    <TemplateCard
                      key={template.name}
                      template={template}
                      onChoose={() => setDialog({ template })}
                      onSetUp={() => setUp(template)}
                    />
                  ))}
                </Gallery>
              </Stack>
            );
          })
        }
      </Loaded>
      {toSetUp && (
        <SetupDialog
          key={toSetUp.name}
          onSwitch={(file) =>
            setUp(query.data?.templates.find(({ name }) => name === `published/${file}`))
          }
          template={toSetUp}
          connected={props.connected}
          onCreated={(job, imported) => {
            setCreated({ job, imported });
            setUp(undefined);
            void refreshModules();
          }}
          onClose={() => setUp(undefined)}
        />
      )}
      {dialog && <InstallDialog {...props} {...dialog} onClose={() => setDialog(undefined)} />}
    </Stack>
  );
}

function TemplateCard(props: { template: Template; onChoose: () => void; onSetUp: () => void }) {
  const { template, onChoose, onSetUp } = props;
  // A backup has its answers already.
  const title = template.backup ? undefined : template.title;
  const { t } = useTranslation('modules');
  const name = baseName(template.name);
  const mode = MODES.find((each) => each === template.mode);
  const url = apiUrl('/templates/download?' + new URLSearchParams({ template: template.name }));
  const saving = useMutation({
    mutationFn: () => download(url, `${name}.safe`, 'application/octet-stream'),
  });
  return (
    <Card isCompact className="sk-template" data-template={template.name}>
      <CardTitle component="h3">
        {title ?? name} {mode && <Label isCompact>{t(`templates.mode.${mode}`)}</Label>}
      </CardTitle>
      <CardBody>
        {template.error ? t('templates.unreadable', template) : template.description}
        {saving.error && <ErrorAlert error={saving.error} />}
      </CardBody>
      <CardFooter>
        <Flex gap={{ default: 'gapSm' }}>
          {title && (
            <Button variant="secondary" aria-label={t('setup.title', { title })} onClick={onSetUp}>
              {t('setup.open')}
            </Button>
          )}
          <Button
            variant={title ? 'link' : 'secondary'}
            isDisabled={Boolean(template.error)}
            aria-label={t('templates.configureNamed', { module: name })}
            onClick={onChoose}
          >
            {t('templates.configure')}
          </Button>
          <Button
            variant="plain"
            icon={<DownloadIcon />}
            aria-label={t('templates.download', { name })}
            onClick={() => saving.mutate()}
          />
        </Flex>
      </CardFooter>
    </Card>
  );
}
