import { QueryObserver } from '@tanstack/react-query';
import { expect, test, vi } from 'vitest';
import { queryClient, reload } from './queries';

vi.mock('./client', () => ({}));
vi.mock('../locales/query', () => ({}));

test('a change during the first request is not lost', async () => {
  const slowLink = Promise.withResolvers<undefined>();
  let stored = 'up';
  const observer = new QueryObserver(queryClient, {
    queryKey: ['resource'],
    queryFn: async () => {
      const answer = stored;
      await slowLink.promise;
      return answer;
    },
  });
  const unsubscribe = observer.subscribe(() => undefined);

  stored = 'down';
  const reloaded = reload({ queryKey: ['resource'] });
  slowLink.resolve(undefined);
  await reloaded;

  expect(observer.getCurrentResult().data).toBe('down');
  unsubscribe();
});
