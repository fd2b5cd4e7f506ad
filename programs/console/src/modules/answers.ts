import type { Schema } from '../api/types';
import { commandLine } from '../ui/Command';

export type Question = Schema<'InitQuestions'>['questions'][number];

/** What the user has typed, by the keys of the questions. The node fills in the defaults. */
export type Answers = Record<string, string>;

const SETTING = 'set.';

/** The node connects to this host, so it must not get a name that is only half typed. */
export const SOURCE_HOST = `${SETTING}FROM`;

function settingsOf(answers: Answers): string[] {
  return Object.entries(answers)
    .filter(([key]) => key.startsWith(SETTING))
    .map(([key, value]) => `${key.slice(SETTING.length)}=${value}`);
}

/** The answers on which questions and defaults can depend. */
export function questionsRequest(template: string, answers: Answers) {
  const { module, ip, directory, services, peer, arbiter, prepare } = answers;
  return {
    template,
    module: module || undefined,
    services,
    peer,
    arbiter,
    prepare,
    directory: directory ? [directory] : undefined,
    set: [...settingsOf(answers), ...(ip ? [`VIRTUAL_IP=${ip}`] : [])],
  };
}

/** Other services or another peer have other proposals, which an earlier choice must not hide. */
export function withAnswer(
  answers: Answers,
  key: string,
  value: string,
  proposes: boolean,
): Answers {
  const all = { ...answers, [key]: value };
  if (key === 'services' && proposes) {
    delete all.directory;
    delete all.ports;
  }
  if (key === 'peer') delete all.arbiter;
  return all;
}

/** Leaves out the answers to questions that no longer apply. */
export function applicable(answers: Answers, questions: Question[]): Answers {
  return Object.fromEntries(
    Object.entries(answers).filter(([key]) => questions.some((each) => each.key === key)),
  );
}

/** Adds the proposals on the screen that the node would not apply, or might compute differently. */
export function withProposals(answers: Answers, questions: Question[]): Answers {
  const all = { ...answers };
  for (const { key, defaultAnswer, reasons } of questions) {
    if (['drill', 'ports', 'arbiter'].includes(key) || reasons.length > 0)
      all[key] ??= defaultAnswer;
  }
  return all;
}

export function initRequest(template: string, answers: Answers) {
  const { module, node, code, witness, ip, password, commit, ports, url, drill } = answers;
  const options = { module, node, code, witness, ip, password, commit, ports, url, drill };
  return {
    ...questionsRequest(template, answers),
    ...options,

    set: settingsOf(answers),
  };
}

export function initCommand(template: string, answers: Answers): string {
  const options = Object.entries(answers)
    .filter(([key]) => !key.startsWith(SETTING))
    .flatMap(([key, value]) => [
      key === 'module' ? '-m' : `--${key}`,
      key === 'password' ? '-' : value,
    ]);
  const settings = settingsOf(answers).flatMap((each) => ['--set', each]);
  return commandLine('safekit', 'init', template, ...options, ...settings, '--yes');
}
