import type { ChangeKind } from '../actions/action';
import { via } from '../actions/run';
import { api } from '../api/client';
import { ApiError } from '../api/errors';
import { commandLine } from '../ui/Command';

export interface Change {
  kind: ChangeKind;
  module: string;
  /** The new address or directories. */
  value: string;
  /** The address to replace, or the node whose files are kept. */
  choice?: string;
  conflicts: Conflict[];
}

/** A file whose edited lines an update changes too. */
export interface Conflict {
  file: string;
  lines: string;
  resolution?: 'keep' | 'replace';
}

/** The cause of a refused update has a line with each file's path, followed by both versions. */
export function conflictsOf(error: unknown): Conflict[] {
  if (!(error instanceof ApiError) || error.code !== 'CONFLICT') return [];
  const parts = error.problem.cause.split(/^((?:bin|conf)\/[\w.-]+):$/m);
  return parts.flatMap((file, index) =>
    index % 2 === 1 ? [{ file, lines: parts[index + 1]?.trim() ?? '' }] : [],
  );
}

const directoriesIn = (list: string) => list.split(/\s*,\s*(?=\/)/);

/** Answers a dry run with the plan, and otherwise with a job. */
export function post(change: Change, node: string, dryRun: boolean) {
  const { kind, module, value, choice, conflicts } = change;
  const files = (wanted: Conflict['resolution']) =>
    conflicts.filter((each) => each.resolution === wanted).map((each) => each.file);
  const [directory = '', ...more] = directoriesIn(value);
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
        body: { ...mode, directory, more, source: choice },
      });
    case 'applyEdits':
      return client.POST('/modules/{module}/apply', { params, body: mode });
    case 'update':
    case 'undoUpdate':
      return client.POST('/modules/{module}/update', {
        params,
        body: {
          ...mode,
          undo: kind === 'undoUpdate',
          keep: files('keep'),
          replace: files('replace'),
        },
      });
  }
}

export function commandOf({ kind, module, value, choice, conflicts }: Change): string {
  const words = {
    setVip: ['set-vip', value || 'ADDRESS'],
    addDirectory: ['add-directory', ...directoriesIn(value || 'DIRECTORY')],
    applyEdits: ['apply'],
    update: ['update'],
    undoUpdate: ['update', '--undo'],
  }[kind];
  const option = choice ? [kind === 'setVip' ? '--replace' : '--source', choice] : [];
  const resolutions = conflicts.flatMap(({ file, resolution }) =>
    resolution ? [`--${resolution}`, file] : [],
  );
  return commandLine('safekit', 'module', ...words, '-m', module, ...option, ...resolutions);
}
