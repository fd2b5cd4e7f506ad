import {
  Button,
  Checkbox,
  ExpandableSection,
  FormGroup,
  FormHelperText,
  FormSelect,
  FormSelectOption,
  HelperText,
  HelperTextItem,
  Stack,
  TextInput,
} from '@patternfly/react-core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, result } from '../api/client';
import { type Job, runJob } from '../api/jobs';
import { languageQuery } from '../locales/query';
import { ConfirmDialog } from '../ui/ConfirmDialog';
import { Loaded } from '../ui/Loaded';
import { useDebounced } from '../ui/useDebounced';
import {
  type Answers,
  applicable,
  initCommand,
  initRequest,
  type Question,
  questionsRequest,
  SOURCE_HOST,
  withAnswer,
  withProposals,
} from './answers';
import { ImportProgress } from './ImportProgress';
import type { Template } from './InstallDialog';
import { baseName } from './installed';
import { ItemList } from './ItemList';
import { SetupPlan } from './SetupPlan';
import { useSetupPlan } from './useSetupPlan';

interface Props {
  template: Template;
  connected: string;
  /** Opens the dialog of another template, given by its file name. */
  onSwitch: (file: string) => void;
  onCreated: (job: Job, imported: boolean) => void;
  onClose: () => void;
}

/** Asks for the parameters that a template declares, and creates its module on all nodes. */
export function SetupDialog({ template, connected, onSwitch, onCreated, onClose }: Props) {
  const { t } = useTranslation('modules');
  const [typed, setTyped] = useState<Answers>({ module: baseName(template.name) });
  const [isTypingHost, setTypingHost] = useState(false);
  const [copyJob, setCopyJob] = useState<number>();
  const settled = useDebounced(typed);
  const body = { ...questionsRequest(template.name, settled), ...languageQuery() };
  const query = useQuery({
    queryKey: ['setup', body],
    queryFn: () => result(api().POST('/init/questions', { body })),
    enabled: settled === typed && !isTypingHost && copyJob === undefined,
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const questions = query.data?.questions ?? [];
  const answers = withProposals(applicable(typed, questions), questions);
  const imports = query.data?.imports ?? false;
  const request = initRequest(template.name, answers);
  const plan = useSetupPlan(request);
  const better = query.data?.betterTemplate;
  const valueOf = ({ key, defaultAnswer }: Question) => answers[key] ?? defaultAnswer;
  // The node applies the defaults, so they must be on the screen before the user confirms.
  const isCurrent =
    query.isSuccess && !query.isPlaceholderData && settled === typed && !isTypingHost;
  const isComplete = questions.every((each) => each.use !== 'REQUIRED' || valueOf(each).trim());
  const advanced = questions.filter(({ use }) => use === 'ADVANCED');
  const hasLists = questions.some(({ key }) => key === 'ports');
  const field = (question: Question) => (
    <Field
      key={question.key}
      question={question}
      value={valueOf(question)}
      hasLists={hasLists}
      error={plan.verdict?.errors[question.key]}
      onChange={(value) => {
        setTypingHost(question.key === SOURCE_HOST);
        setTyped(withAnswer(typed, question.key, value, hasLists));
      }}
      onDone={() => setTypingHost(false)}
    >
      {question.key === 'services' && query.isPlaceholderData && (
        <p role="status">{t('setup.inspecting')}</p>
      )}
      {better && question.key === 'services' && (
        <Button variant="link" isInline onClick={() => onSwitch(better)}>
          {t('setup.switch', { template: better })}
        </Button>
      )}
    </Field>
  );

  async function create() {
    // Only a dry run is answered without a job.
    const started = api().POST('/init', { body: request }) as Promise<{ data?: Job }>;
    if (imports) setCopyJob((await result(started)).job.id);
    else onCreated(await runJob(started), false);
  }

  if (copyJob !== undefined) {
    return (
      <ImportProgress
        id={copyJob}
        module={answers.module ?? ''}
        onCreated={(job) => onCreated(job, true)}
        onBack={() => {
          plan.reset();
          setCopyJob(undefined);
        }}
        onClose={onClose}
      />
    );
  }
  const needsPlan = !plan.isAccepted;

  return (
    <ConfirmDialog
      title={t('setup.title', { title: template.title })}
      confirm={t(needsPlan ? 'import.showPlan' : imports ? 'import.confirm' : 'setup.confirm')}
      command={{ node: connected, text: initCommand(template.name, answers) }}
      isWide
      isDisabled={!isCurrent || !isComplete}
      staysOpen={imports || needsPlan}
      run={needsPlan ? plan.load : create}
      onClose={onClose}
    >
      <p>{t(imports ? 'import.explanation' : 'setup.explanation')}</p>
      <Loaded query={query}>
        {() => questions.filter((each) => !advanced.includes(each)).map(field)}
      </Loaded>
      {advanced.length > 0 && (
        <ExpandableSection toggleText={t('setup.advanced')}>
          <Stack hasGutter>{advanced.map(field)}</Stack>
        </ExpandableSection>
      )}
      <SetupPlan verdict={plan.verdict} isLoading={plan.isLoading} />
    </ConfirmDialog>
  );
}

interface FieldProps {
  hasLists: boolean;
  question: Question;
  value: string;
  error?: string;
  onChange: (value: string) => void;
  /** The user has left the field, or pressed Enter. */
  onDone: () => void;
  children: ReactNode;
}

function Field(props: FieldProps) {
  const { t } = useTranslation('modules');
  const { key, text, use, items } = props.question;
  const reasons = props.question.reasons.filter(
    (each) => !items.some(({ reason }) => reason === each),
  );
  const choices = key === 'commit' ? ['write', 'sync'] : props.question.choices;
  const id = useId();
  const help = reasons.length > 0 && (
    <FormHelperText>
      <HelperText id={`${id}-reasons`}>
        {reasons.map((each) => (
          <HelperTextItem key={each}>{each}</HelperTextItem>
        ))}
      </HelperText>
    </FormHelperText>
  );
  if (props.hasLists && (key === 'services' || key === 'directory')) {
    return (
      <ItemList kind={key} items={items} value={props.value} onChange={props.onChange}>
        {help}
        {props.children}
      </ItemList>
    );
  }
  if (key === 'drill' || key === 'prepare') {
    return (
      <Checkbox
        id={id}
        name={key}
        label={t(`setup.${key}`)}
        description={key === 'drill' && t('setup.drillHelp')}
        body={help}
        isChecked={props.value === 'yes'}
        onChange={(_, isChecked) => props.onChange(isChecked ? 'yes' : 'no')}
      />
    );
  }
  const isRequired = use === 'REQUIRED';
  const input = {
    id,
    name: key,
    isRequired,
    value: props.value,
    validated: props.error ? ('error' as const) : undefined,
    'aria-describedby': reasons.length > 0 ? `${id}-reasons` : undefined,
    onChange: (_: unknown, value: string) => props.onChange(value),
  };
  return (
    <FormGroup label={<span lang="en">{text}</span>} fieldId={id} isRequired={isRequired}>
      {choices.length > 0 ? (
        <FormSelect {...input}>
          {/* A list that lacks the value would show another one than is sent. */}
          {[
            ...new Set([...(props.question.defaultAnswer ? [] : ['']), ...choices, props.value]),
          ].map((each) => (
            <FormSelectOption key={each} value={each} label={each} />
          ))}
        </FormSelect>
      ) : (
        <TextInput
          {...input}
          onBlur={props.onDone}
          onKeyDown={(event) => event.key === 'Enter' && props.onDone()}
          autoFocus={key === 'module'}
          type={key === 'password' ? 'password' : 'text'}
          autoComplete={key === 'password' ? 'new-password' : 'off'}
        />
      )}
      {help}
      {props.children}
    </FormGroup>
  );
}
