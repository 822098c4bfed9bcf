import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { actorOf } from '#core/domain/activity/operator.ts';
import { describeEdit } from '#core/domain/edits/differences.ts';
import { type ObservedEvent, comparisonsOf } from '#core/domain/edits/evidence.ts';
import { NOW_MS, SECOND, instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { openSqlite } from '../sqlite.ts';
import type { OccurrenceQuery } from '../store.ts';
import { batch } from '../testing/batches.ts';
import { readJoinedEvents } from './joined-events.ts';
import { unwrap } from './store-reads.ts';

const at = (seconds: number): number => NOW_MS + seconds * SECOND;
const evidenceAt = (seconds: number) => ({ atMs: at(seconds), listeningSinceMs: 0 });
const edit = (seconds: number, username: string): ObservedEvent => ({
  ...lifecycle(1, {
    atMs: at(seconds),
    action: 'instance-updated',
    requestor: { username, protocol: 'unix', address: '' },
  }),
  evidence: evidenceAt(seconds),
});
const reading = (sinceS: number, seconds: number, after: string) =>
  comparisonsOf(
    instance('web-1', 'node-1'),
    { own: [{ key: 'limits.memory', kind: 'added', after }], inherited: [] },
    { sinceMs: at(sinceS), atMs: at(seconds), evidence: evidenceAt(seconds) },
  );
const RANGE = { cluster: 'prod', fromMs: at(-600), toMs: at(0) };
const [ANA, BEN, NOBODY] = [
  'ana: limits.memory unset → 1GiB',
  'ben: limits.memory unset → 2GiB',
  'null: limits.memory unset → 3GiB',
];

async function start() {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-joined-'));
  const store = await unwrap(openSqlite(join(dir, 'rollcall.db')));
  onTestFinished(async () => {
    await store.close();
    await rm(dir, { recursive: true });
  });
  const events = [
    edit(-90, 'ana'),
    ...reading(-100, -89, '1GiB'),
    edit(-60, 'ben'),
    ...reading(-89, -59, '2GiB'),
    ...reading(-59, -10, '3GiB'),
  ];
  const occurrences = events.map(
    (event) => ({ kind: 'lifecycle', atMs: event.atMs, member: 'node-1', event }) as const,
  );
  await store.write(batch(1, NOW_MS, { occurrences }));
  const read = async (query: Partial<OccurrenceQuery> = {}) => {
    const { items, next } = await readJoinedEvents(store, { ...RANGE, limit: 100, ...query });
    const shown = items.flatMap((each) => (each.kind === 'lifecycle' ? each.event : []));
    return { shown, next, lines: shown.map((each) => `${actorOf(each)}: ${describeEdit(each.edit)}`) };
  };
  return { store, read };
}

it('lists each edit once, without its evidence', async () => {
  const { shown, lines } = await (await start()).read();
  expect(lines).toEqual([NOBODY, BEN, ANA]);
  expect(JSON.stringify(shown)).not.toContain('evidence');
});

it('fills every page, and joins across pages', async () => {
  const { read } = await start();
  const pages: string[][] = [];
  for (let cursor: string | undefined, more = true; more; more = cursor !== undefined) {
    const { lines, next } = await read({ limit: 1, cursor });
    pages.push(lines);
    cursor = next ?? undefined;
  }
  expect(pages).toEqual([[NOBODY], [BEN], [ANA]]);
});

it('joins across the end of the range', async () => {
  const { read } = await start();
  expect((await read({ toMs: at(-59.5) })).lines).toEqual([BEN, ANA]);
  expect((await read({ fromMs: at(-59.5) })).lines).toEqual([NOBODY]);
});

it.each(['2gib', 'ben'])('finds an edit by "%s"', async (text) => {
  expect((await (await start()).read({ text })).lines).toEqual([BEN]);
});

it.each([0, 2, 100])("counts only the server's events in a digest of the newest %i", async (limit) => {
  const { counts } = await unwrap((await start()).store.digestOccurrences({ ...RANGE, limit }));
  expect(counts.reduce((sum, { count }) => sum + count, 0)).toBe(2);
});

it('reads a large join once for all requests, and adds an event that is stored later', async () => {
  const { store, read } = await start();
  const write = (seq: number, events: ObservedEvent[]) => {
    const occurrences = events.map(
      (event) => ({ kind: 'lifecycle', atMs: event.atMs, member: null, event }) as const,
    );
    return store.write(batch(seq, NOW_MS, { occurrences }));
  };
  await write(
    2,
    Array.from({ length: 2000 }, () => ({ ...edit(-120, 'ci'), source: '/1.0/instances/job' })),
  );
  const queries = vi.spyOn(store, 'occurrences');
  const pages = await Promise.all([read({ limit: 1 }), read({ limit: 1 })]);
  expect(pages.map(({ lines }) => lines)).toEqual([[NOBODY], [NOBODY]]);
  expect(queries.mock.calls.filter(([query]) => query.editRecordsAfterId === 0)).toHaveLength(1);
  await write(3, [edit(-11, 'cem')]);
  expect((await read({ limit: 1 })).lines).toEqual(['cem: limits.memory unset → 3GiB']);
});
