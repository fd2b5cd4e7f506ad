import type { ChangeKind } from '../actions/action';
import { via } from '../actions/run';
import { api } from '../api/client';
import { commandLine } from '../ui/Command';

export interface Change {
  kind: ChangeKind;
  module: string;
  /** The new address or directory. */
  value: string;
  /** The address to replace, or the node whose files are kept. */
  choice?: string;
}

/** Answers a dry run with the plan, and otherwise with a job. */
export function post({ kind, module, value, choice }: Change, node: string, dryRun: boolean) {
  const client = api(via(node));
  const params = { path: { module } };
  const mode = { dryRun, yes: !dryRun };
  switch (kind) {
    case 'setVip':
      return client.POST('/modules/{module}/set-vip', {
        params,
        body: { ...mode, address: value, replace: choice },
      });
    case 'addDirectory':
      return client.POST('/modules/{module}/add-directory', {
        params,
        body: { ...mode, directory: value, source: choice },
      });
    case 'applyEdits':
      return client.POST('/modules/{module}/apply', { params, body: mode });
    case 'update':
    case 'undoUpdate':
      return client.POST('/modules/{module}/update', {
        params,
        body: { ...mode, undo: kind === 'undoUpdate' },
      });
  }
}

export function commandOf({ kind, module, value, choice }: Change): string {
  const words = {
    setVip: ['set-vip', value || 'ADDRESS'],
    addDirectory: ['add-directory', value || 'DIRECTORY'],
    applyEdits: ['apply'],
    update: ['update'],
    undoUpdate: ['update', '--undo'],
  }[kind];
  const option = choice ? [kind === 'setVip' ? '--replace' : '--source', choice] : [];
  return commandLine('safekit', 'module', ...words, '-m', module, ...option);
}
