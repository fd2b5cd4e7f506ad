import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { encodeText } from '../api/base64';
import { api, result } from '../api/client';
import { hasCode } from '../api/errors';
import { type Job, runJob } from '../api/jobs';
import { layoutQuery, reload } from '../api/queries';
import type { Schema } from '../api/types';
import { type Edit, NO_EDITS, withoutEdit } from './draft';
import { savedQuery } from './saved';
import type { Editing } from './useEditing';

export interface Submitted {
  action: 'check' | 'apply';
  nodes: string[];
  /** Whether the user has accepted the risks that the review showed. */
  force: boolean;
}

/** The saved files are no longer those that the user has reviewed. */
export class OutdatedError extends Error {}

export type Submission = ReturnType<typeof useSubmission>;

/** Saves the draft on the connected node, and then checks or applies the saved files. */
export function useSubmission(editing: Editing) {
  const [isSaved, setSaved] = useState(false);
  const [job, setJob] = useState<Job>();
  const mutation = useMutation({
    mutationFn: async ({ action, nodes, force }: Submitted) => {
      setSaved(false);
      setJob(undefined);
      await save(editing);
      setSaved(true);
      const params = { path: { module: editing.module } };
      if (action === 'check') {
        const check: Schema<'ConfigCheck'> & { diagnostics?: string[] } = await result(
          api().POST('/modules/{module}/config/check', { params }),
        );
        return { check };
      }
      const body = { nodes: nodes.join(','), force };
      const request = api().POST('/modules/{module}/config/apply', { params, body });
      const exported = (await runJob(request, undefined, setJob)).result;
      await reload({ queryKey: layoutQuery.queryKey });
      return { exported: exported as Schema<'ExportedModule'> };
    },
  });
  return { ...mutation, isSaved, job };
}

/** After a failure, the draft has exactly the edits that are not saved. */
async function save({ module, saved, draft, setDraft }: Editing) {
  const params = { path: { module } };
  let rest = draft;
  try {
    // Applying delivers all files, so a change in one that the user has not edited counts too.
    const { current } = await result(api().GET('/modules/{module}/config', { params }));
    if (current.signature !== saved.signature) throw new OutdatedError();
    for (const edit of draft.edits) {
      await write(module, edit);
      rest = withoutEdit(rest, edit.base.name);
    }
    if (draft.key === 'new') await runJob(api().POST('/modules/{module}/key', { params }));
    if (draft.key === 'none') await runJob(api().DELETE('/modules/{module}/key', { params }));
    rest = NO_EDITS;
  } catch (error) {
    throw hasCode(error, 'OUTDATED') ? new OutdatedError() : error;
  } finally {
    await reload({ queryKey: savedQuery(module).queryKey });
    setDraft(rest);
  }
}

function write(module: string, { base: { name, signature: expect }, text }: Edit) {
  const path = { module, name };
  return runJob(
    text === null
      ? api().DELETE('/modules/{module}/config/files/{name}', {
          params: { path, query: { expect } },
        })
      : api().PUT('/modules/{module}/config/files/{name}', {
          params: { path },
          body: { expect, content: encodeText(text) },
        }),
  );
}
