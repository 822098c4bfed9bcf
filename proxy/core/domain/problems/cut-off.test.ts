import { expect, it } from 'vitest';
import type { ClusterSnapshot, Probe } from '#core/wire/snapshot.ts';
import { availability } from '../summary/availability.ts';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  failed,
  ok,
  online,
  silent,
  snapshotOf,
} from '../testing/snapshots.ts';
import { span, statusHistoryOf } from '../testing/status-history.ts';
import { assess } from '../verdict/assess.ts';
import { isOpenProblem, isWithdrawn } from './record.ts';
import { trackProblems } from './tracker.ts';

const dark = silent({ forMs: MINUTE });
const refusing = silent({ forMs: MINUTE }, 'refused');

const seenFromH1 = (h2: Probe, h3: Probe, members = failed('blocked', MINUTE)) =>
  snapshotOf({
    cluster: { ...snapshotOf().cluster, ownHost: { member: 'h1' } },
    members: [
      online('h1', ['database-leader', 'database']),
      online('h2', undefined, { probe: h2 }),
      online('h3', undefined, { probe: h3 }),
    ],
    parts: { members },
  });
const track = (...snapshots: ClusterSnapshot[]) =>
  snapshots.reduce((before, next) => trackProblems(before, next), snapshotOf());
const open = ({ problems = [] }: ClusterSnapshot) =>
  problems.filter(isOpenProblem).map(({ code, subject }) => subject.name ?? code);

it('names both explanations when all other members stop responding at once', () => {
  expect(assess(track(seenFromH1(dark, dark)), NOW_MS)).toMatchObject({
    level: 'critical',
    sentence: 'Rollcall runs on h1, which cannot reach h2 or h3. Either h1 is cut off or both are down.',
    quorum: { state: 'unknown' },
  });
});

it('withdraws the outage of the member whose probe failed first', () => {
  const snapshot = track(seenFromH1(dark, answering(), ok()), seenFromH1(dark, dark));
  expect(open(snapshot)).toEqual(['cut-off']);
  expect(snapshot.problems?.filter(isWithdrawn)).toMatchObject([{ key: 'member-down/h2' }]);
});

it("withdraws the downtime of that member's instances too", () => {
  const workloads = new Map([['h2', { since: dark.since, params: { pendingCount: 1, unknownCount: 1 } }]]);
  const instanceEvidence = { ends: new Map(), hidden: new Set(), unread: [], workloads };
  const first = { ...seenFromH1(dark, answering(), ok()), instanceEvidence };
  const both = { ...seenFromH1(dark, dark), instanceEvidence };
  expect(open(track(first, first))).toEqual(['h2', 'h2']);
  expect(open(track(first, first, both, both))).toEqual(['cut-off']);
});

it.each([
  ['a host refuses connections', [seenFromH1(dark, dark), seenFromH1(refusing, dark)]],
  ['the hosts refused connections first', [seenFromH1(refusing, refusing), seenFromH1(dark, dark)]],
  [
    'the database responded in between',
    [
      seenFromH1(refusing, dark),
      seenFromH1(dark, dark, failed('stale-view', MINUTE)),
      seenFromH1(dark, dark),
    ],
  ],
  ['a voter had failed earlier', [seenFromH1(silent({ forMs: 5 * MINUTE }), dark)]],
])('reports lost quorum if %s', (_title, snapshots) => {
  expect(open(track(...snapshots))).toEqual(['quorum-lost', 'h2', 'h3']);
});

it('reports a member only if it stays unreachable after another one responds', () => {
  const after = (forMs: number) =>
    open(track(seenFromH1(dark, dark), seenFromH1(answering({ forMs }), dark)));
  expect(after(SECOND)).toEqual(['quorum-recovering']);
  expect(after(10 * SECOND)).toEqual(['quorum-recovering', 'h3']);
});

it('counts the failed probes of the other members as unknown time', () => {
  const { problems = [] } = track(seenFromH1(dark, dark));
  const members = { h2: [span(0), span(NOW_MS - MINUTE, 'Online', 'silent')] };
  const history = statusHistoryOf({ members, problems, toMs: NOW_MS, nowMs: NOW_MS });
  expect(availability(history, NOW_MS - 2 * MINUTE, NOW_MS).members).toMatchObject([
    { probe: { silent: 0, unknown: MINUTE }, upShare: 1 },
  ]);
});
