import { expect, test, vi } from 'vitest';
import { type Job, runJob } from './jobs';

vi.mock('./client', () => ({ result: async (sent: Promise<{ data: Job }>) => (await sent).data }));

test('a failed job throws the reason that a node has given in a step', async () => {
  const step = (text: string, warning: boolean) => ({ time: '', text, warning });
  const data: Job = {
    job: { id: 1, operation: 'init', module: 'db', author: '', state: 'FAILED', started: '' },
    steps: [step('node2: no PostgreSQL', false), step('node2: get it', true)],
    output: 'from a script\n',
    problem: { code: 'FAILED', message: 'node2 refuses', cause: '', advice: '', nextSteps: [] },
  };
  await expect(runJob(Promise.resolve({ data }))).rejects.toMatchObject({
    message: 'node2 refuses',
    diagnostics: ['node2: no PostgreSQL', 'node2: get it', 'from a script'],
  });
});
