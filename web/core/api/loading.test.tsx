// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished } from 'vitest';
import { useValueAfterLoad } from './loading.ts';

it('lets a slow request finish before its key advances to the latest value', async () => {
  const requests: { step: number; signal: AbortSignal; finish(data: null): void }[] = [];
  function Chart(props: { step: number }) {
    const step = useValueAfterLoad(props.step);
    useQuery({
      queryKey: ['chart', step],
      queryFn: ({ signal }) => new Promise((finish) => requests.push({ step, signal, finish })),
    });
    return null;
  }
  const client = new QueryClient();
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => root.unmount());
  for (const step of [1, 2, 3])
    flushSync(() =>
      root.render(
        <QueryClientProvider client={client}>
          <Chart step={step} />
        </QueryClientProvider>,
      ),
    );
  expect(requests).toMatchObject([{ step: 1, signal: { aborted: false } }]);
  requests[0]?.finish(null);
  await expect.poll(() => requests.map(({ step }) => step)).toEqual([1, 3]);
});
