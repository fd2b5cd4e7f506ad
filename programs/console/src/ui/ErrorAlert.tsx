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
  const retry = onRetry && (
    <AlertActionLink onClick={() => onRetry()}>{t('retry')}</AlertActionLink>
  );
  return (
    <Alert
      variant="danger"
      isInline
      role="alert"
      component="p"
      title={<Message error={error} />}
      actionLinks={retry}
    >
      <Details error={error} />
    </Alert>
  );
}

/** The same text, for an alert that has a title of its own. */
export function ErrorText({ error }: { error: Error }) {
  return (
    <>
      <p>
        <Message error={error} />
      </p>
      <Details error={error} />
    </>
  );
}

function Message({ error }: { error: Error }) {
  const { t } = useTranslation();
  return error instanceof ConnectionError
    ? t('noConnection')
    : sentence(capitalized(error.message));
}

function Details({ error }: { error: Error }) {
  const { t } = useTranslation();
  if (error instanceof ConnectionError) return <p>{t('noConnectionAdvice')}</p>;
  if (!(error instanceof ApiError)) return null;
  const { cause, advice, nextSteps } = error.problem;
  return (
    <>
      {cause && <p>{sentence(capitalized(cause))}</p>}
      {advice && <div>{withCommands(capitalized(advice), nextSteps)}</div>}
      {error.diagnostics.length > 0 && <Output text={error.diagnostics.join('\n')} showsEnd />}
    </>
  );
}

/** Makes the commands in a piece of advice copyable. They are listed in the order of the text. */
function withCommands(text: string, [command, ...others]: string[]): ReactNode {
  const start = command ? text.indexOf(command) : -1;
  if (!command || start < 0) return text && sentence(text);
  // The box separates the command already, and a comma after it could begin a line.
  const rest = text.slice(start + command.length).replace(/^,/, '');
  return (
    <>
      {text.slice(0, start)}
      <Command text={command} />
      {withCommands(rest, others)}
    </>
  );
}
