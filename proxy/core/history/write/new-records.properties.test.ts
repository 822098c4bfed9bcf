import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { deltaOf } from '#core/domain/delta.ts';
import { isFresh, isProbeFresh } from '#core/domain/freshness.ts';
import { reportedStatusOf, probeStatusOf } from '#core/domain/members/member-status.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { NOW_MS, PIN, answering, failed, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { stripNumbers } from '#core/domain/text/strip-numbers.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { histories } from '#testing/histories.ts';
import { record } from '#testing/record.ts';
import { VERDICT_LANE } from '../facts.ts';
import { createHistoryReader } from '../read/reader.ts';
import { restoreSnapshot, readSavedState } from '../resume/saved-state.ts';
import { VerdictLane } from '../stored/lanes.ts';
import { readRow } from '../stored/read.ts';
import { openMemory } from '../testing/memory-store.ts';
import { createRecordWriter } from './new-records.ts';

/** The parts of a snapshot that are stored exactly: all except the values that change with every poll. */
const storedFieldsOf = (snapshot: ClusterSnapshot) => {
  const { observedAtMs: nowMs, cluster, leadership, groups, parts, members, warnings } = snapshot;
  const part = (name: keyof typeof parts) => {
    const { status, failure, failingSinceMs, observedAtMs } = parts[name];
    const fresh = status === 'ok' && isFresh(parts[name], snapshot, nowMs);
    return [status, failure?.kind, failingSinceMs, fresh || observedAtMs];
  };
  return {
    nowMs,
    cluster,
    leadership,
    groups,
    parts: [part('server'), part('members')],
    members: members.map((member) => {
      const { statusSince, probe, vitals: _vitals, message, ...listed } = member;
      return {
        ...listed,
        words: [reportedStatusOf(member, snapshot, nowMs).word, probeStatusOf(probe, snapshot, nowMs).state],
        message: stripNumbers(message),
        statusSince,
        probe: [probe.state, probe.version, probe.failure?.kind, probe.since],
        probed: isProbeFresh(probe, snapshot, nowMs) || probe.observedAtMs,
      };
    }),
    warnings: warnings.map(({ uuid, status, severity }) => [uuid, status, severity]),
  };
};

/** Records the snapshots, optionally restarting the recorder partway through. */
async function recorded(history: readonly ClusterSnapshot[], restartAt: number) {
  const store = openMemory();
  const make = () =>
    createRecordWriter({ detail: () => undefined, hardware: () => undefined, allInstances: () => null });
  let writer = make();
  let before: ClusterView = {
    seq: 0,
    snapshot: snapshotOf({ members: [] }),
    changes: [],
    events: [],
    flapping: [],
  };
  for (const [index, snapshot] of history.entries()) {
    if (index === restartAt) {
      writer = make();
      const facts = await store.at(
        'prod',
        ['frame', 'rings', 'member', 'warning', 'lane', 'counts'],
        snapshot.observedAtMs,
      );
      if (facts.ok) writer.restore(facts.value);
    }
    const view = { ...before, seq: index + 1, snapshot };
    const records = writer.recordView(view, deltaOf(before, view));
    before = view;
    const batch = { cluster: 'prod', run: 'run', seq: index + 1, atMs: snapshot.observedAtMs };
    await store.write({ ...batch, ...records, changes: [], samples: [] });
  }
  const past = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshotOf({ members: [] }),
    runningOperations: () => [],
    onUnreadable: () => {},
    now: () => history.at(-1)?.observedAtMs ?? NOW_MS,
  });
  return { store, past };
}

/** Snapshots from before the first poll are not recorded. */
const heard = (history: readonly ClusterSnapshot[]): ClusterSnapshot[] =>
  history.filter(({ parts }) => parts.members.status !== 'pending');

it('reads back each snapshot with its original verdict', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(histories, fc.nat(8), async (observed, restartAt) => {
      // The recorder only ever receives snapshots whose problems are tracked.
      const history: ClusterSnapshot[] = [];
      for (const each of observed) history.push(trackProblems(history.at(-1) ?? each, each));
      const { past, store } = await recorded(history, restartAt);
      for (const snapshot of heard(history)) {
        const atMs = snapshot.observedAtMs;
        const then = await past.view(atMs);
        if (!then.ok) throw new Error(then.error.message);
        expect(storedFieldsOf(then.value.view.snapshot)).toEqual(storedFieldsOf(snapshot));
        const lanes = await store.at('prod', ['lane'], atMs);
        const lane = lanes.ok ? lanes.value.find(({ name }) => name === VERDICT_LANE) : undefined;
        const level = lane === undefined ? undefined : readRow(VerdictLane, lane, [])?.level;
        expect(level).toBe(assess(snapshot, atMs).level);
        expect(assess(then.value.view.snapshot, atMs).level).toBe(level);
      }
    }),
    { numRuns: 300 },
  );
});

it('returns the earlier snapshot for a time between two', async () => {
  await fc.assert(
    fc.property(histories, async (history) => {
      const { past } = await recorded(history, -1);
      const seen = heard(history);
      for (const [index, snapshot] of seen.entries()) {
        const next = seen[index + 1]?.observedAtMs ?? snapshot.observedAtMs + 1;
        const atMs = Math.floor((snapshot.observedAtMs + next) / 2);
        const then = await past.view(atMs);
        if (!then.ok) throw new Error(then.error.message);
        const { members, leadership, groups } = then.value.view.snapshot;
        expect({ leadership, groups }).toEqual({ leadership: snapshot.leadership, groups: snapshot.groups });
        expect(
          members.map(({ server_name, status, statusSince }) => [server_name, status, statusSince]),
        ).toEqual(
          snapshot.members.map(({ server_name, status, statusSince }) => [server_name, status, statusSince]),
        );
      }
    }),
    { numRuns: 100 },
  );
});

it('stores the probe URL and the source of the pin', async () => {
  const probe = { ...answering(), url: 'https://gateway.example.org:18443' };
  const trust = { pin: PIN, grant: null, others: [], pinBy: 'cluster' as const };
  const snapshot = snapshotOf({ members: [online('node-1', undefined, { probe })], trust });
  const then = await (await recorded([snapshot], -1)).past.view(snapshot.observedAtMs);
  expect(then.ok && then.value.view.snapshot).toMatchObject({
    trust,
    members: [{ probe: { url: probe.url } }],
  });
});

it('marks a member unknown if it was not listed since the last run', async () => {
  const known = snapshotOf({ members: [online('node-1')] });
  const atMs = NOW_MS + 60_000;
  const lost = snapshotOf({
    observedAtMs: atMs,
    watchedSinceMs: atMs - 10_000,
    members: [],
    parts: { members: failed('timeout', null) },
  });
  const { past } = await record([known], [lost]);
  const statusHistory = await past.statusHistory(NOW_MS, atMs + 1, atMs + 1);
  expect(statusHistory.ok && statusHistory.value?.members['node-1']?.at(-1)).toEqual({
    fromMs: NOW_MS + 1,
    status: null,
    ours: 'unknown',
  });
});

it("restores a member's baseline latency in the next run", async () => {
  const { store } = await recorded([snapshotOf()], -1);
  const latency = {
    member: 'node-1',
    metric: 'latency',
    atMs: NOW_MS,
    count: 2,
    min: 20,
    sum: 60,
    max: 40,
  } as const;
  const batch = {
    cluster: 'prod',
    run: 'run',
    seq: 2,
    atMs: NOW_MS,
    facts: [],
    changes: [],
    occurrences: [],
  };
  await store.write({ ...batch, samples: [latency] });
  const recalled = await readSavedState(store, 'prod');
  const known = restoreSnapshot(
    snapshotOf({ members: [] }),
    recalled?.resumeState ?? null,
    recalled?.samples,
  );
  const details = createMemberDetails();
  details.mergeInto(known);
  const found = [1, 2, 3].map((second) => {
    const probe = { ...answering(), latencyMs: 1500, observedAtMs: NOW_MS + second * 1000 };
    return details.mergeInto(snapshotOf({ members: [online('node-1', undefined, { probe })] })).members[0]
      ?.probe;
  });
  expect(found.map((probe) => probe?.slow?.usualMs)).toEqual([undefined, undefined, expect.closeTo(3, 0)]);
});
