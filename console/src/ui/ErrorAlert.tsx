import { Alert, AlertActionLink } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { ApiError, ConnectionError } from '../api/errors';
import { Output } from './Output';
import { sentence } from './text';

/** Says what failed, why, and what to do. */
export function ErrorAlert({ error, onRetry }: { error: Error; onRetry?: () => unknown }) {
  const { t } = useTranslation();
  const title = error instanceof ConnectionError ? t('noConnection') : sentence(error.message);
  const retry = onRetry && (
    <AlertActionLink onClick={() => onRetry()}>{t('retry')}</AlertActionLink>
  );
  return (
    <Alert variant="danger" isInline role="alert" component="p" title={title} actionLinks={retry}>
      {error instanceof ApiError && (
        <>
          {error.problem.cause && <p>{sentence(error.problem.cause)}</p>}
          {error.problem.advice && <p>{sentence(error.problem.advice)}</p>}
          {error.diagnostics.length > 0 && <Output text={error.diagnostics.join('\n')} />}
        </>
      )}
    </Alert>
  );
}
