import { expect, it } from 'vitest';
import { knownParts, unseenTime } from './known-parts.ts';

const RANGE = { fromMs: 0, toMs: 1000 };
const GAP = { fromMs: 100, toMs: 800 };
const subject = { kind: 'member', name: 'a', member: 'a' } as const;

type Times = Parameters<typeof knownParts>[0];

const partsOf = (key: string, times: Times & { flaps?: number }, range = RANGE): number[][] =>
  knownParts(times, unseenTime([GAP], [{ key, subject, ...times }]), range).map(({ fromMs, toMs }) => [
    fromMs,
    toMs,
  ]);

const REBOOT = { startedAtMs: 150, endedAfterMs: 150, endedAtMs: 805 };

it('has only a mark for a reboot in a data gap', () => {
  expect(partsOf('rebooted/a', REBOOT)).toEqual([[150, 150]]);
});

it('has no mark if the reboot lies before the range', () => {
  expect(partsOf('rebooted/a', REBOOT, { fromMs: 500, toMs: 1000 })).toEqual([]);
});

it('omits the time between two reboots of one incident', () => {
  const second = { startedAtMs: 600, endedAfterMs: 600, endedAtMs: 805 };
  const unseen = unseenTime(
    [GAP],
    [REBOOT, second].map((each) => ({ ...each, key: 'rebooted/a', subject })),
  );
  expect(knownParts({ ...second, startedAtMs: 150 }, unseen, RANGE)).toEqual([{ fromMs: 150, toMs: 150 }]);
});

it.each(['member-down/a', 'cluster/unreachable'])('keeps a server that was down at both ends (%s)', (key) => {
  expect(partsOf(key, { startedAtMs: 50, endedAtMs: null })).toEqual([[50, 1000]]);
});

it('ends an outage at its last sighting if the server returned unseen', () => {
  expect(partsOf('member-down/a', { startedAtMs: 50, endedAfterMs: 100, endedAtMs: 805 })).toEqual([
    [50, 100],
  ]);
});

it('keeps the downtime that the uptimes prove', () => {
  expect(partsOf('cluster/down', { startedAtMs: 100, endedAfterMs: 400, endedAtMs: 805 })).toEqual([
    [100, 400],
  ]);
});

it.each([
  ['another problem', 'pool-full/a', {}],
  ['an outage with recoveries', 'member-down/a', { flaps: 3 }],
])('omits a data gap that %s spans', (_, key, fields) => {
  expect(partsOf(key, { startedAtMs: 50, endedAtMs: 900, ...fields })).toEqual([
    [50, 100],
    [800, 900],
  ]);
});
