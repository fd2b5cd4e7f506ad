import { Alert, ExpandableSection, Label, Spinner } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { ActionButton } from '../actions/ActionButton';
import { ApiError, hasCode } from '../api/errors';
import { FindingList } from '../editor/FindingList';
import { useStatus } from '../live/hooks';
import { ErrorAlert } from '../ui/ErrorAlert';
import { formatList } from '../ui/format';
import { Output } from '../ui/Output';
import { conflicts } from './draft';
import { NodeRow } from './NodeRow';
import { linesOfNode } from './plan';
import { RestartOffer } from './RestartOffer';
import { StartOffer } from './StartOffer';
import type { Editing } from './useEditing';
import { OutdatedError, type Submission } from './useSubmission';
import type { Validation } from './useValidation';

interface Props {
  editing: Editing;
  submission: Submission;
  validation: Validation;
}

export function ResultStep({ editing, submission, validation }: Props) {
  const { module } = editing;
  const { variables, data, job } = submission;
  return (
    <>
      <div role="status" className="sk-wizard-stack">
        <Verdict {...{ editing, submission, validation }} />
      </div>
      {job && (
        <ul className="sk-wizard-nodes">
          {variables?.nodes.map((node) => (
            <NodeResult key={node} module={module} node={node} submission={submission} />
          ))}
        </ul>
      )}
      {data?.exported && <StartOffer module={module} />}
      {data?.exported && <RestartOffer module={module} />}
    </>
  );
}

function Verdict({ editing: { module, draft, saved }, submission, validation }: Props) {
  const { t } = useTranslation('wizard');
  const node = useStatus().data?.node;
  const { variables, data, error, isSaved, job } = submission;
  const say = (variant: 'success' | 'warning' | 'info', title: string, text?: string) => (
    <Alert variant={variant} isInline component="p" title={title}>
      {text}
    </Alert>
  );
  if (error instanceof OutdatedError) {
    // A conflict, which is shown below, must be resolved before going back.
    const advice = conflicts(draft, saved).length > 0 ? undefined : t('result.outdatedAdvice');
    return say('warning', t('result.outdated', { module }), advice);
  }
  if (error) {
    return (
      <>
        <Failure error={withoutNodeLines(error, submission)} validation={validation} />
        <p>{t(isSaved ? 'result.savedOnly' : 'result.notSaved', { node })}</p>
        {job?.job.state === 'RUNNING' && <p>{t('result.mayContinue')}</p>}
      </>
    );
  }
  if (data?.exported) {
    const { applied, offline } = data.exported;
    const names = { module, nodes: formatList(applied), offline: formatList(offline) };
    return offline.length > 0
      ? say('warning', t('result.appliedPartly', names))
      : say('success', t('result.applied', names));
  }
  if (data?.check) {
    const { refusal, diagnostics = [] } = data.check;
    return (
      <>
        {say('success', t('result.checked', { node }), t('result.checkedAdvice'))}
        {refusal && <p>{t('result.wouldRefuse')}</p>}
        {refusal && <ErrorAlert error={new ApiError(refusal)} />}
        {refusal && (
          <div>
            <ActionButton action={{ kind: 'applyEdits', module, node: '' }} variant="primary" />
          </div>
        )}
        {diagnostics.length > 0 && <Output text={diagnostics.join('\n')} />}
      </>
    );
  }
  return (
    <p>
      <Spinner isInline aria-hidden />{' '}
      {t(`result.running.${isSaved && variables ? variables.action : 'save'}`)}
    </p>
  );
}

/** The row of each node has that node's lines. */
function withoutNodeLines(error: Error, { job, variables }: Submission): Error {
  if (!(error instanceof ApiError) || !job) return error;
  const isListed = (line: string) => variables?.nodes.some((node) => line.startsWith(`${node}: `));
  return new ApiError(
    error.problem,
    error.diagnostics.filter((line) => !isListed(line)),
  );
}

/** Errors in userconfig.xml are listed as in the other steps, instead of the command's output. */
function Failure({ error, validation }: { error: Error; validation: Validation }) {
  const { t } = useTranslation('wizard');
  if (!hasCode(error, 'INVALID_CONFIGURATION') || validation.errors === 0) {
    return <ErrorAlert error={error} />;
  }
  return (
    <Alert variant="danger" isInline component="p" title={t('review.obstacle.errors.title')}>
      <FindingList findings={validation.findings} />
    </Alert>
  );
}

function NodeResult(props: { module: string; node: string; submission: Submission }) {
  const { module, node, submission } = props;
  const { t } = useTranslation('wizard');
  const exported = submission.data?.exported;
  const isOffline = exported?.offline.includes(node);
  const hasFailed = submission.job?.problem !== undefined;
  const output = linesOfNode(submission.job, node).join('\n');
  return (
    <NodeRow module={module} node={node} title={<strong>{node}</strong>}>
      {exported?.applied.includes(node) && (
        <Label status="success">{t('result.node.applied')}</Label>
      )}
      {isOffline && <Label status="warning">{t('result.node.offline')}</Label>}
      {hasFailed && <Label status="danger">{t('result.node.failed')}</Label>}
      {isOffline && <p>{t('impact.down')}</p>}
      {output &&
        (hasFailed ? (
          <Output text={output} />
        ) : (
          <ExpandableSection toggleText={t('result.node.output', { node })}>
            <Output text={output} />
          </ExpandableSection>
        ))}
    </NodeRow>
  );
}
