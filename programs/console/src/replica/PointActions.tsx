import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Field } from '../access/fields';
import { isActive, isPromoted, type ModuleView, nodeNames } from '../live/moduleView';
import { useHasRole } from '../session/role';
import { useNodes } from '../shell/nodes';
import { Command, commandLine } from '../ui/Command';
import { type Source, wordsOfRecovery } from './recovery';
import { RecoveryButton } from './RecoveryButton';
import { optionWords } from './settings';

interface Props {
  source: Source;
  /** The exact time of a recovery point, or the ID of a backup. */
  point: string;
}

/** The API does not pass a restore on to another node. */
export function RestoreButton({ view, source, point }: Props & { view: ModuleView }) {
  const { t } = useTranslation('replica');
  const { connected, nodes } = useNodes();
  if (!useHasRole('ADMIN') || isPromoted(view)) return null;
  const able = nodeNames(
    view.nodes.filter(view.nodes.some(isActive) ? isActive : (each) => each.isReachable),
  );
  const other = nodes.find(({ node }) => able.includes(node));
  return (
    <div className="sk-module-row">
      {able.includes(connected) ? (
        <RecoveryButton
          recovery={{ source, kind: 'restore', module: view.module, node: connected, point }}
        />
      ) : (
        other && <a href={other.href}>{t('points.elsewhere', { node: other.node })}</a>
      )}
    </div>
  );
}

/** A restore into a directory is a command, because web clients may not name paths on a node. */
export function FilesCommand({
  only = [],
  ...choice
}: Props & { module: string; only?: string[] }) {
  const { t } = useTranslation('replica');
  const [target, setTarget] = useState('/srv/old');
  const words = [
    ...wordsOfRecovery({ ...choice, kind: 'restore', node: '' }),
    ...optionWords({ only, to: target.trim() || 'DIRECTORY' }),
  ];
  const all = choice.source === 'replica' ? 'replicaFiles' : 'files';
  return (
    <div>
      <p className="sk-subtle">{t(`points.${only.length > 0 ? 'selectedFiles' : all}`)}</p>
      <Command text={commandLine(...words)} />
      <div className="sk-module-row">
        <Field
          label={t('points.target')}
          hint={t('points.targetHint')}
          value={target}
          onChange={setTarget}
        />
      </div>
    </div>
  );
}
