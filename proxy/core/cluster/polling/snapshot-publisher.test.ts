import { expect, it } from 'vitest';
import { NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { fakeClock } from '#sim/testing/fake-clock.ts';
import { createCurrentSnapshot } from '../state/current-snapshot.ts';
import { createMemberDetails } from '../state/member-details.ts';
import { createSnapshotPublisher } from './snapshot-publisher.ts';

it.each([
  { takesMs: 10, pauseMs: 100 },
  { takesMs: 400, pauseMs: 800 },
  { takesMs: 600_000, pauseMs: 2200 },
])('pauses for $pauseMs ms after a publish that took $takesMs ms', ({ takesMs, pauseMs }) => {
  const timers = fakeClock(NOW_MS);
  let busyMs = 0;
  const publishedAtMs: number[] = [];
  const publisher = createSnapshotPublisher({
    current: createCurrentSnapshot(snapshotOf({})),
    details: createMemberDetails(),
    observe: [],
    conclude: (snapshot) => snapshot,
    attribute: (event) => event,
    withName: (event) => event,
    withAuthor: (event) => event,
    awaitsName: () => false,
    pingEvents: (onPong) => onPong(),
    sentAtMs: (_event, receivedAtMs) => receivedAtMs,
    onPublish() {
      publishedAtMs.push(timers.nowMs() - NOW_MS);
      busyMs += takesMs;
    },
    clock: { ...timers, nowMs: () => timers.nowMs() + busyMs },
    signal: new AbortController().signal,
  });

  publisher.publish();
  publisher.publishWithin(100);
  timers.advance(2500);
  expect(publishedAtMs).toEqual([0, pauseMs]);
});
