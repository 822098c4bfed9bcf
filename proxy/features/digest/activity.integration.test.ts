import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { buildEntries } from '#core/domain/activity/entries/build.ts';
import { ciJob, ran, sent } from '#core/domain/testing/activity.ts';
import { change } from '#core/domain/testing/history.ts';
import { NOW_MS, lifecycle, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import { DAY, batch } from '#core/history/testing/batches.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { ActivityResponse, type ActivityRow } from '#core/wire/activity.ts';
import { ChangeKind } from '#core/wire/change.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import { Digest } from '#core/wire/digest.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { pick, seededRandom } from '#sim/random.ts';
import { makeApp } from '#testing/app.ts';
import { createTestClusters } from '#testing/clusters.ts';

const DAYS = 3;
type Request = readonly [action: string, description: string];
const REQUESTS: readonly [Request, ...Request[]] = [
  ['instance-started', 'Starting instance'],
  ['instance-shutdown', 'Stopping instance'],
  ['instance-paused', 'Freezing instance'],
  ['instance-created', 'Creating instance'],
  ['instance-deleted', 'Deleting instance'],
  ['instance-migrated', 'Migrating instance'],
  ['instance-updated', 'Updating instance'],
  ['instance-restored', 'Restoring snapshot'],
  ['instance-snapshot-created', 'Snapshotting instance'],
  ['certificate-created', 'Rebuilding instance'],
  ['profile-updated', 'Updating profile'],
  ['cluster-member-evacuated', 'Evacuating cluster member'],
  ['instance-teleported', 'Teleporting instance'],
  ['constructor', 'toString'],
];

/** Requests come in bursts, lose their event or their operation, and fail. Some are of invented types. */
function simulate(seed: number) {
  const random = seededRandom(seed);
  const any = <T>(choices: readonly [T, ...T[]]): T => pick(random, choices) ?? choices[0];
  const occurrences: Occurrence[] = [];
  const changes = [];
  for (let at = -DAYS * 86_400 + 60; at < -200; at += any([1, 1, 5, 40, 700, 4000])) {
    const [[action, description], name, by] = [
      any(REQUESTS),
      any(['a', 'b', 'c']),
      any(['ana', 'grafana', '']) || null,
    ];
    if (random() < 0.2) occurrences.push(...ciJob(at, `job-${-at}`));
    if (random() < 0.8) occurrences.push(sent(at, action, name, by, { location: any(['node-1', 'node-2']) }));
    if (random() < 0.7)
      occurrences.push(
        ran(
          [at - any([0, 3]), at],
          description,
          any([name, name, '']) || null,
          by,
          random() < 0.1 ? { err: 'no' } : {},
        ),
      );
    if (random() < 0.2)
      changes.push(
        change(NOW_MS + at * 1000, { id: changes.length + 1, kind: any(['status', ...ChangeKind.options]) }),
      );
  }
  return { occurrences: occurrences.toSorted((a, b) => a.atMs - b.atMs), changes };
}

async function serve(rows: ReturnType<typeof simulate>, live: Partial<ClusterView> = {}) {
  const store = await unwrap(openSqlite(':memory:'));
  onTestFinished(() => store.close());
  await unwrap(store.write(batch(1, NOW_MS - DAYS * DAY)));
  const occurrences = rows.occurrences.map(({ id: _id, ...each }) => each);
  await unwrap(store.write(batch(2, NOW_MS - 1000, { changes: rows.changes, occurrences })));
  const { snapshot = snapshotOf() } = live;
  const view = () => ({ seq: 1, changes: [], events: [], flapping: [], ...live, snapshot });
  const history = createHistoryReader({
    store,
    cluster: 'prod',
    empty: () => snapshot,
    runningOperations: () => [],
    onUnreadable: (unreadable) => expect(unreadable).toEqual([]),
    now: () => NOW_MS,
  });
  const app = await makeApp({ store, clusters: createTestClusters([snapshot], () => ({ history, view })) });
  onTestFinished(() => app.close());
  async function list(query: string): Promise<ActivityRow[]> {
    const all: ActivityRow[] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const response = await app.inject(`/api/activity?${query}${cursor && `&cursor=${cursor}`}`);
      const page = ActivityResponse.parse(response.json());
      all.push(...page.rows);
      cursor = page.next;
    }
    return all;
  }
  return { store, app, list };
}

const RANGE = `from=${new Date(NOW_MS - DAYS * DAY).toISOString()}&zone=Asia/Kolkata`;
const idsOf = (rows: readonly ActivityRow[]) => rows.map(({ id }) => id).toSorted();

describe.each([1, 2, 3])('activity (seed %i)', (seed) => {
  const rows = simulate(seed);
  const built = buildEntries(rows);

  it('has each stored row in exactly one entry, and each failure in a failed one', () => {
    const stored = [...rows.occurrences.map(({ id }) => `e${id}`), ...rows.changes.map(({ id }) => `c${id}`)];
    expect(built.flatMap(({ recordIds }) => recordIds).toSorted()).toEqual(stored.toSorted());
    const inFailed = built.flatMap(({ entry, recordIds }) => (entry.kind === 'failed' ? recordIds : []));
    const failures = rows.occurrences.filter(
      (each) => each.kind === 'operation' && each.operation.err !== '',
    );
    expect(inFailed).toEqual(expect.arrayContaining(failures.map(({ id }) => `e${id}`)));
  });

  it('lists each entry once, in exactly one row, with and without stored summaries', async () => {
    const { store, list } = await serve(rows);
    const entries = await list(`${RANGE}&unfold=all&limit=150`);
    expect(entries.map(({ atMs, action }) => `${atMs} ${action}`).toSorted()).toEqual(
      built.map(({ entry }) => `${entry.atMs} ${entry.action}`).toSorted(),
    );
    const folded = await list(`${RANGE}&limit=40`);
    while (await unwrap(store.upkeep(DEFAULT_RETENTION, NOW_MS)));
    expect(await list(`${RANGE}&limit=1000`)).toEqual(folded);
    const opened = await Array.fromAsync(folded, async (row) =>
      row.isFolded ? list(`${RANGE}&row=${row.id}`) : row,
    );
    expect(idsOf(opened.flat())).toEqual(idsOf(entries));
  });

  it('lists the same entries for any range after it has remembered the jobs of the latest hours', async () => {
    const jobs = Array.from({ length: 300 }, (_, index) => ciJob(-14_000 + 45 * index, `runner-${index}`));
    const all = {
      ...rows,
      occurrences: [...rows.occurrences, ...jobs.flat()].toSorted((a, b) => a.atMs - b.atMs),
    };
    const [{ list }, whole] = [await serve(all), buildEntries(all).map(({ entry }) => entry)];
    const random = seededRandom(seed);
    for (const minutes of [60, 59, 200, 30, 31, 150]) {
      const [fromMs, toMs] = [
        NOW_MS - minutes * 60_000,
        minutes > 100 ? NOW_MS - Math.round(random() * 5e6) : NOW_MS,
      ];
      const range = `from=${new Date(fromMs).toISOString()}&to=${new Date(toMs).toISOString()}`;
      const [listed, expected] = [
        await list(`${range}&unfold=all&limit=1000`),
        whole.filter(({ atMs }) => fromMs <= atMs && atMs < toMs),
      ].map((each) => each.map(({ atMs, action, kind }) => `${atMs} ${action} ${kind}`).toSorted());
      expect(listed).toEqual(expected);
    }
  });

  it('counts the same routine work from the totals of stored summaries, whatever the filter', async () => {
    const jobs = Array.from({ length: 900 }, (_, index) => ciJob(-200_000 + 130 * index, `runner-${index}`));
    const occurrences = [...rows.occurrences, ...jobs.flat()].toSorted((a, b) => a.atMs - b.atMs);
    const { store, list } = await serve({ ...rows, occurrences });
    const filters = ['', 'by=ci', 'member=node-1', 'text=RUNNER-40', 'instance=runner-500', 'project=other'];
    const ranges = [RANGE, `from=${new Date(NOW_MS - 150_123_000).toISOString()}&zone=Asia/Kathmandu`];
    const read = () =>
      Array.fromAsync(
        ranges.flatMap((range) => filters.map((each) => `${range}&kind=routine&${each}`)),
        list,
      );
    const before = await read();
    while (await unwrap(store.upkeep(DEFAULT_RETENTION, NOW_MS)));
    expect(await read()).toEqual(before);
    expect(before[4]?.map(({ parts }) => parts)).toEqual([[{ text: '1 short-lived instance' }]]);
    const found = (await list(`${RANGE}&kind=routine&text=runner-`)).map(({ parts }) =>
      parseInt(parts[0]?.text ?? ''),
    );
    // A job that crosses midnight is in both days.
    expect(found.reduce((sum, count) => sum + count)).toBeOneOf([900, 901, 902]);
  });

  it("adds up to the digest's lines and counts", async () => {
    const { app, list } = await serve(rows);
    const { happened } = Digest.parse((await app.inject(`/api/digest?days=${DAYS}`)).json());
    const counts = happened.notes
      .flat()
      .filter(({ path }) => path?.includes('/activity') && !path.includes('routine'));
    let total = happened.lines.length;
    for (const { text, path = '' } of counts) {
      expect(await list(path.split('?')[1] ?? '')).toHaveLength(parseInt(text));
      total += parseInt(text);
    }
    expect((await list(RANGE)).filter(({ kind }) => kind !== 'routine')).toHaveLength(total);
  });

  it('finds a person by the whole name, and a text anywhere', async () => {
    const { list } = await serve(rows);
    const peopleOf = async (query: string) =>
      new Set((await list(`${RANGE}&unfold=all&limit=1000&${query}`)).map(({ by }) => by));
    expect(await peopleOf('by=ana')).toEqual(new Set(['ana']));
    expect(await peopleOf('text=ANA')).toEqual(new Set(['ana', 'grafana']));
    expect(await peopleOf('text=job-')).toEqual(new Set(['ci']));
  });
});

describe('while the history cannot be written', () => {
  const recording = { state: 'failing', sinceMs: NOW_MS, reason: 'the disk is full', firstMs: 0 } as const;
  const events = [NOW_MS, NOW_MS - 60_000].map((atMs) => lifecycle(atMs, { atMs }));
  const start = () =>
    serve(
      { occurrences: [sent(-60, 'instance-started', 'web-1')], changes: [] },
      { snapshot: { ...snapshotOf(), recording }, events },
    );

  it('the live events continue it, and the response says why', async () => {
    const { app } = await start();
    expect((await app.inject('/api/activity?unfold=groups')).json()).toMatchObject({
      rows: [{ atMs: NOW_MS }, { atMs: NOW_MS - 60_000 }],
      historyError: 'the disk is full',
    });
  });

  it('the live events replace it if it cannot be read either', async () => {
    const { store, list } = await start();
    await store.close();
    expect(await list('unfold=groups')).toHaveLength(2);
  });

  it('the live events replace it if a read hangs', async () => {
    const { store, list } = await start();
    vi.spyOn(store, 'last').mockReturnValue(new Promise(() => {}));
    expect(await list('unfold=groups')).toHaveLength(2);
  });

  it('no file is exported', async () => {
    const { app } = await start();
    expect((await app.inject('/api/activity?format=csv')).statusCode).toBe(503);
  });
});
