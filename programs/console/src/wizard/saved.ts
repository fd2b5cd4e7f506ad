import { queryOptions } from '@tanstack/react-query';
import { decodeBytes, decodeText } from '../api/base64';
import { api, result } from '../api/client';
import { queryClient } from '../api/queries';
import type { Schema } from '../api/types';
import { type Saved, type SavedFile, USERCONFIG } from './draft';

/** The API's limit. */
const MAX_FILE_BYTES = 512 * 1024;

export function savedQuery(module: string) {
  return queryOptions({
    queryKey: ['wizard', module, 'saved'],
    queryFn: () => load(module),
    gcTime: 0,
    // An editor on the node causes no event.
    refetchOnWindowFocus: true,
  });
}

async function load(module: string): Promise<Saved> {
  const params = { path: { module } };
  // The signature comes first: if a file changes meanwhile, saving finds the signature outdated.
  const { active, current } = await result(api().GET('/modules/{module}/config', { params }));
  const [list, changes] = await Promise.all([
    result(api().GET('/modules/{module}/config/files', { params })),
    active && active.signature !== current.signature
      ? result(api().GET('/modules/{module}/config/diff', { params }))
      : undefined,
  ]);
  return {
    files: await Promise.all(list.files.map((file) => read(module, file))),
    signature: current.signature,
    ownKey: current.ownKey,
    applied: active && {
      signature: active.signature,
      ownKey: active.ownKey,
      diff: changes?.diff ?? '',
    },
  };
}

async function read(module: string, file: Schema<'FileInfo'>): Promise<SavedFile> {
  const { name, signature, size } = file;
  if (size > MAX_FILE_BYTES || !/^(bin|conf)\//.test(name)) return { name, signature };
  const previous = queryClient.getQueryData(savedQuery(module).queryKey)?.files;
  const known = previous?.find((each) => each.name === name && each.signature === signature);
  if (known) return known;
  const params = { path: { module, name } };
  const request = api().GET('/modules/{module}/config/files/{name}', { params });
  // The route can also answer with the raw file, so its generated type is unknown.
  const found = (await result(request)) as Schema<'FileContent'>;
  return { name, signature: found.signature, text: textIn(name, found.content) };
}

function textIn(name: string, base64: string): string | undefined {
  try {
    const text = decodeText(base64);
    return text.includes('\0') ? undefined : text;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return name === USERCONFIG ? fromLatin1(decodeBytes(base64)) : undefined;
  }
}

/** Files from SafeKit 8 often declare this encoding. An edit saves them as UTF-8. */
function fromLatin1(bytes: Uint8Array): string | undefined {
  const declaration = /^(\s*<\?xml\s[^>]*?encoding\s*=\s*["'])(iso-8859-1|windows-1252)(?=["'])/i;
  const text = new TextDecoder('windows-1252').decode(bytes);
  return declaration.test(text) ? text.replace(declaration, '$1UTF-8') : undefined;
}
