import { Alert, AlertActionLink } from '@patternfly/react-core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ApiError, ConnectionError } from '../api/errors';
import { Command } from './Command';
import { Output } from './Output';
import { capitalized, sentence } from './text';

/** Says what failed, why, and what to do. */
export function ErrorAlert({ error, onRetry }: { error: Error; onRetry?: () => unknown }) {
  const { t } = useTranslation();
  const title =
    error instanceof ConnectionError ? t('noConnection') : sentence(capitalized(error.message));
  const retry = onRetry && (
    <AlertActionLink onClick={() => onRetry()}>{t('retry')}</AlertActionLink>
  );
  return (
    <Alert variant="danger" isInline role="alert" component="p" title={title} actionLinks={retry}>
      {error instanceof ApiError && (
        <>
          {error.problem.cause && <p>{sentence(capitalized(error.problem.cause))}</p>}
          {error.problem.advice && (
            <div>{withCommands(capitalized(error.problem.advice), error.problem.nextSteps)}</div>
          )}
          {error.diagnostics.length > 0 && <Output text={error.diagnostics.join('\n')} />}
        </>
      )}
    </Alert>
  );
}

/** Makes the commands in a piece of advice copyable. They are listed in the order of the text. */
function withCommands(text: string, [command, ...others]: string[]): ReactNode {
  const start = command ? text.indexOf(command) : -1;
  if (!command || start < 0) return text && sentence(text);
  return (
    <>
      {text.slice(0, start)}
      <Command text={command} />
      {withCommands(text.slice(start + command.length), others)}
    </>
  );
}
