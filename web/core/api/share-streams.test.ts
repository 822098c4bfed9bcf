import { expect, it } from 'vitest';
import { shareStreams } from './share-streams.ts';

/** Simulates browser tabs that share a broadcast channel. */
function openTabs(count: number) {
  const listeners: ((event: MessageEvent) => void)[] = [];
  const streaming = new Set<number>();
  const opens = Array.from({ length: count }, (_, tab) => {
    const open = shareStreams(
      {
        postMessage: (data) =>
          listeners.forEach(
            (listener, index) => index !== tab && listener(new MessageEvent('message', { data })),
          ),
        addEventListener: (_type, listener) => void listeners.push(listener),
      },
      String(tab),
      () => streaming.delete(tab),
    );
    return () => {
      streaming.add(tab);
      open();
    };
  });
  return { streaming, opens };
}

it('keeps streams only in the three tabs that opened one last', () => {
  const { streaming, opens } = openTabs(7);
  for (const open of opens) open();
  expect([...streaming]).toEqual([4, 5, 6]);
  opens[0]?.();
  expect([...streaming]).toEqual([5, 6, 0]);
});

it('does not evict other tabs when one tab reopens its stream repeatedly', () => {
  const { streaming, opens } = openTabs(2);
  for (const open of opens) open();
  for (let times = 0; times < 9; times += 1) opens[1]?.();
  expect([...streaming]).toEqual([0, 1]);
});
