import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import * as z from 'zod/mini';
import { readReleased } from '#testing/released.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { valueOf } from '../testing/store-suite.ts';

const CLUSTER = { key: 'lxd', name: 'lxd', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };

/** Simulates a future version in which members have a rack and events have a reason. Older rows lack both. */
async function loadNext() {
  vi.resetModules();
  vi.doMock(import('#core/wire/snapshot.ts'), async (load) => {
    const now = await load();
    const LxdMember = z.extend(now.LxdMember, { rack: z.string() });
    const Member = z.extend(now.Member, { rack: z.string() });
    const ClusterSnapshot = z.extend(now.ClusterSnapshot, { members: z.array(Member) });
    return { ...now, LxdMember, Member, ClusterSnapshot };
  });
  vi.doMock(import('#core/wire/event.ts'), async (load) => {
    const now = await load();
    return { ...now, RecordedEvent: z.extend(now.RecordedEvent, { reason: z.string() }) };
  });
  vi.doMock(import('./member.ts'), async (load) => {
    const now = await load();
    return { ...now, MemberFact: z.extend(now.MemberFact, { rack: z._default(z.string(), '') }) };
  });
  vi.doMock(import('./event.ts'), async (load) => {
    const now = await load();
    return { ...now, StoredEvent: z.extend(now.StoredEvent, { reason: z._default(z.string(), '') }) };
  });
  const [{ ClusterView }, { openSqlite }, { createHistoryReader }, { restoreSnapshot, readSavedState }] =
    await Promise.all([
      import('#core/wire/delta.ts'),
      import('../sqlite.ts'),
      import('../read/reader.ts'),
      import('../resume/saved-state.ts'),
    ]);
  const [{ createClusterViews }, { firstSnapshot }] = await Promise.all([
    import('#core/cluster/state/cluster-views.ts'),
    import('#core/cluster/state/snapshot.ts'),
  ]);
  return {
    ClusterView,
    openSqlite,
    createPast: createHistoryReader,
    knownSnapshot: restoreSnapshot,
    readLast: readSavedState,
    createClusterViews,
    firstSnapshot,
  };
}

let scratch: Scratch;
let next: Awaited<ReturnType<typeof loadNext>>;
beforeAll(async () => {
  scratch = await makeScratch();
  await writeFile(scratch.path('released.db'), readReleased('rollcall.db'));
  next = await loadNext();
});
afterAll(async () => {
  for (const path of ['#core/wire/snapshot.ts', '#core/wire/event.ts', './member.ts', './event.ts'])
    vi.doUnmock(path);
  // Other test files share the module cache.
  vi.resetModules();
  await scratch.dispose();
});

it('a new member or event field gets its default in past and live views', async () => {
  const store = valueOf(await next.openSqlite(scratch.path('released.db')));
  const endMs = valueOf(await store.last('lxd'))?.atMs ?? 0;
  const empty = (atMs: number) => next.firstSnapshot(CLUSTER, atMs);
  const past = next.createPast({
    store,
    cluster: 'lxd',
    empty,
    runningOperations: () => [],
    onUnreadable: (rows) => expect(rows).toEqual([]),
    now: () => endMs,
  });
  const then = valueOf(await past.view(endMs)).view;

  // The state at startup, before the first poll.
  const { changes = [], events = [], resumeState = null } = (await next.readLast(store, 'lxd')) ?? {};
  const first = next.knownSnapshot(empty(endMs), resumeState);
  const views = next.createClusterViews();
  views.add(first, { changes, events, judged: null });
  const live = views.view('lxd');
  await store.close();

  for (const view of [then, live]) {
    const read = next.ClusterView.parse(view);
    expect(read.snapshot.members).toHaveLength(5);
    expect(read.snapshot.members[0]).toMatchObject({ server_name: 'node-1', rack: '' });
    expect(read.events).toHaveLength(19);
    expect(read.events[0]).toMatchObject({ reason: '' });
  }
});
