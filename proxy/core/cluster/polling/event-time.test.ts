import { expect, it } from 'vitest';
import { NOW_MS, SECOND, lifecycle } from '#core/domain/testing/snapshots.ts';
import { sentAtMsOf } from './event-time.ts';

const BASE_MS = Math.floor(NOW_MS / SECOND) * SECOND;

it.each([
  { title: 'arrives late', aheadS: 0, stampS: -20, sentS: -20 },
  { title: 'comes from a clock that is behind', aheadS: -20, stampS: -20, sentS: 0 },
  { title: 'arrives late from a clock that is ahead', aheadS: 30, stampS: 25, sentS: -5 },
  { title: 'has lost the timestamp of a clock that is far ahead', aheadS: 300, stampS: 0, sentS: 0 },
])('dates an event that $title', ({ aheadS, stampS, sentS }) => {
  const clock = { date: new Date(BASE_MS + aheadS * SECOND).toUTCString(), receivedAtMs: BASE_MS };
  const event = lifecycle(1, { atMs: BASE_MS + stampS * SECOND });
  expect(sentAtMsOf(event, BASE_MS, clock)).toBe(BASE_MS + sentS * SECOND);
});

it("uses the time of arrival if the member's clock is unknown", () => {
  expect(sentAtMsOf(lifecycle(1, { atMs: BASE_MS - 20 * SECOND }), BASE_MS, undefined)).toBe(BASE_MS);
});
