import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { encodeText } from '../api/base64';
import { api, result } from '../api/client';
import type { Finding } from '../editor/findingText';
import { useDebounced } from '../ui/useDebounced';
import type { Editing } from './useEditing';

const NO_FINDINGS: Finding[] = [];

export type Validation = ReturnType<typeof useValidation>;

/** The product's findings about userconfig.xml. They stay until the next ones have arrived. */
export function useValidation({ module, saved, xml }: Editing) {
  const text = useDebounced(xml);
  const { data, error, isFetching, refetch } = useQuery({
    // Some findings depend on the saved scripts.
    queryKey: ['wizard', module, 'validate', saved.signature, text],
    queryFn: () =>
      result(
        api().POST('/modules/{module}/config/validate', {
          params: { path: { module } },
          body: { content: text === undefined ? undefined : encodeText(text) },
        }),
      ),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const findings = data?.findings ?? NO_FINDINGS;
  const errors = findings.filter(({ severity }) => severity === 'ERROR').length;
  return { findings, errors, isChecking: isFetching || text !== xml, error, refetch };
}
