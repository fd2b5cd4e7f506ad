import { Bullseye, Spinner } from '@patternfly/react-core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ErrorAlert } from './ErrorAlert';

interface Props<T> {
  query: { data: T | undefined; error: Error | null; refetch: () => unknown };
  children: (data: T) => ReactNode;
}

/** Shows the result of a query. After a failure, the last result stays below the error. */
export function Loaded<T>({ query, children }: Props<T>) {
  const { t } = useTranslation();
  return (
    <>
      {query.error && <ErrorAlert error={query.error} onRetry={query.refetch} />}
      {query.data !== undefined && children(query.data)}
      {query.data === undefined && !query.error && (
        <Bullseye>
          <Spinner size="lg" aria-label={t('loading')} />
        </Bullseye>
      )}
    </>
  );
}
