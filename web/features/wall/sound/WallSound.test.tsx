// @vitest-environment happy-dom

import { QueryClient } from '@tanstack/react-query';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { NOW_MS } from '~domain/testing/snapshots.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { clustersQuery } from '#web/core/api/queries.ts';
import { withContexts } from '#web/testing/render-component.tsx';
import { summaryOf } from '../testing/summaries.ts';
import * as chime from './chime.ts';
import { WallSound } from './WallSound.tsx';

it('chimes when one of several clusters gets worse', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const played: chime.Chime[] = [];
  vi.spyOn(chime, 'createChimePlayer').mockReturnValue({
    canPlay: () => true,
    async resume() {},
    play: (each) => void played.push(each),
    close() {},
  });
  const client = new QueryClient();
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => act(async () => root.unmount()));
  const show = (level: ClusterSummary['level']): Promise<void> =>
    act(async () => {
      const clusters = [summaryOf('lab', 'ok'), summaryOf('prod', level)].map((each) => ({
        ...each,
        observedAtMs: NOW_MS,
      }));
      client.setQueryData(clustersQuery().queryKey, { nowMs: NOW_MS, clusters });
      root.render(withContexts(<WallSound />, { client }));
    });
  await show('ok');
  await show('critical');
  expect(played).toEqual(['worse']);
});
