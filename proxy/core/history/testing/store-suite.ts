/** Contract tests that every store implementation must pass. */

import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Result } from '#core/util/result.ts';
import type { AuditEntry } from '#core/wire/audit.ts';
import type { AuditQuery, HistoryStore, StoreFailure, UsageQuery } from '../store.ts';
import { DEFAULT_RETENTION } from '../upkeep/retention.ts';
import { parseSummary } from '../usage-summary.ts';
import {
  DAY,
  DAY_0,
  DISPLAY,
  HOUR,
  MINUTE,
  SECOND,
  batch,
  change,
  fact,
  lifecycle,
  operationEnded,
  sample,
  warningBegan,
  usageSample,
  MIB,
} from './batches.ts';

export type MadeStore = { store: HistoryStore; dispose(): Promise<void> };

export function valueOf<T>(result: Result<T, StoreFailure>): T {
  if (!result.ok) throw new Error(`${result.error.kind}: ${result.error.message}`);
  return result.value;
}

/** Runs upkeep until no work remains. */
export async function runUpkeep(
  store: HistoryStore,
  nowMs: number,
  retention = DEFAULT_RETENTION,
): Promise<void> {
  while (valueOf(await store.upkeep(retention, nowMs)));
}

export function historyStoreTests(name: string, make: () => Promise<MadeStore>): void {
  describe(name, () => {
    let made: MadeStore;
    let store: HistoryStore;
    beforeEach(async () => {
      made = await make();
      ({ store } = made);
    });
    afterEach(() => made.dispose());

    const write = async (...args: Parameters<typeof batch>): Promise<void> => {
      valueOf(await store.write(batch(...args)));
    };
    const everything = { cluster: 'prod', fromMs: 0, toMs: DAY_0 + 400 * DAY, limit: 100 };

    const audited = (atMs: number, differs: Partial<AuditEntry> = {}) => ({
      atMs,
      kind: 'log-in' as const,
      name: 'ana',
      by: 'account' as const,
      address: '192.0.2.1',
      detail: null,
      ...differs,
    });
    const auditOf = async (query: Partial<AuditQuery> = {}) =>
      valueOf(await store.audit({ fromMs: 0, toMs: DAY_0 + 400 * DAY, limit: 100, ...query }));

    test('paginates the audit log, newest first', async () => {
      const atMs = [0, 1, 1, 2, 5].map((minutes) => DAY_0 + minutes * MINUTE);
      for (const [index, each] of atMs.entries())
        valueOf(await store.addAudit(audited(each, { detail: `number ${index}` })));
      const pages: string[][] = [];
      let cursor: string | undefined;
      do {
        const page = await auditOf({ limit: 2, cursor });
        pages.push(page.items.map(({ detail }) => detail ?? ''));
        cursor = page.next ?? undefined;
      } while (cursor !== undefined);
      expect(pages).toEqual([['number 4', 'number 3'], ['number 2', 'number 1'], ['number 0']]);
      const within = await auditOf({ fromMs: DAY_0 + MINUTE, toMs: DAY_0 + 2 * MINUTE });
      expect(within.items).toMatchObject([{ detail: 'number 2' }, { detail: 'number 1' }]);
      expect(within.items[0]).toEqual({ id: 3, ...audited(DAY_0 + MINUTE, { detail: 'number 2' }) });
      expect(await store.audit({ fromMs: 0, toMs: 1, limit: 1, cursor: 'x' })).toMatchObject({
        error: { kind: 'not-found' },
      });
    });

    test('retains the audit log as long as changes', async () => {
      for (const atMs of [DAY_0, DAY_0 + DAY]) valueOf(await store.addAudit(audited(atMs)));
      await runUpkeep(store, DAY_0 + 1 + DEFAULT_RETENTION.changesMs);
      expect((await auditOf()).items.map(({ atMs }) => atMs)).toEqual([DAY_0 + DAY]);
    });

    test('keeps session revocations until the sessions expire', async () => {
      const ending = (subject: string, atMs: number, untilMs: number) =>
        ({ kind: 'session', subject, atMs, untilMs }) as const;
      const everywhere = { ...ending('ana', DAY_0, DAY_0 + DAY), kind: 'everywhere' as const };
      for (const each of [ending('a', DAY_0, DAY_0 + HOUR), ending('b', DAY_0, DAY_0 + DAY), everywhere])
        valueOf(await store.addEnding(each));
      valueOf(await store.addEnding({ ...everywhere, atMs: DAY_0 + HOUR + 1, untilMs: DAY_0 + 2 * DAY }));
      expect(valueOf(await store.endings())).toEqual([
        ending('b', DAY_0, DAY_0 + DAY),
        { ...everywhere, atMs: DAY_0 + HOUR + 1, untilMs: DAY_0 + 2 * DAY },
      ]);
    });

    test('updates display tokens, and deletes those revoked before the cutoff', async () => {
      const first = { ...DISPLAY, id: 'b' };
      const second = {
        ...DISPLAY,
        id: 'a',
        clusters: ['prod', 'lab'],
        madeBy: null,
        tokenSha256: 'other',
        madeAtMs: DAY_0 + 1,
      };
      for (const each of [first, second]) valueOf(await store.putToken(each, 0));
      expect(valueOf(await store.tokens())).toEqual([first, second]);
      const used = { ...second, firstUsedAtMs: DAY_0 + 2, lastSeenAtMs: DAY_0 + 3 };
      valueOf(await store.putToken(used, 0));
      const revoked = { ...first, revokedAtMs: DAY_0 + 4 };
      valueOf(await store.putToken(revoked, 0));
      expect(valueOf(await store.tokens())).toEqual([revoked, used]);
      valueOf(await store.putToken(used, DAY_0 + 4));
      expect(valueOf(await store.tokens())).toEqual([revoked, used]);
      valueOf(await store.putToken(used, DAY_0 + 5));
      expect(valueOf(await store.tokens())).toEqual([used]);
    });

    test('keeps the latest version of each record until it expires', async () => {
      const record = (id: string, untilMs: number | null, body = {}) => ({
        kind: 'alert',
        id,
        atMs: DAY_0,
        untilMs,
        body,
      });
      valueOf(await store.putRecords([record('a', null), record('b', null), record('c', DAY_0 + 2)], DAY_0));
      valueOf(
        await store.putRecords([record('a', null, { level: 'critical' }), record('b', DAY_0 + 1)], DAY_0 + 1),
      );
      expect(valueOf(await store.records({ kinds: ['alert'] })).items).toEqual([
        record('a', null, { level: 'critical' }),
        record('c', DAY_0 + 2),
      ]);
    });

    test('accepts only one of two writes that expect the same record', async () => {
      const key = { kind: 'guarded', id: 'a' };
      const put = (atMs: number, expectedMs: number | null) => {
        const records = [key.id, String(atMs)].map((id) => ({ ...key, id, atMs, untilMs: null, body: {} }));
        return store.putRecords(records, DAY_0, { ...key, atMs: expectedMs });
      };
      let current: number | null = null;
      for (const atMs of [DAY_0, DAY_0 + 2]) {
        const results: Awaited<ReturnType<typeof put>>[] = await Promise.all([
          put(atMs, current),
          put(atMs + 1, current),
        ]);
        expect(results.map((each) => (each.ok ? 'ok' : each.error.kind)).toSorted()).toEqual([
          'conflict',
          'ok',
        ]);
        current = results[0]?.ok === true ? atMs : atMs + 1;
      }
      const { items } = valueOf(await store.records({ kinds: [key.kind] }));
      expect([items.length, items.find(({ id }) => id === key.id)?.atMs]).toEqual([3, current]);
    });

    test('selects records by kind, ID and time, and pages by descending ID', async () => {
      const records = ['a', 'b', 'c', 'd'].map((id, index) => ({
        kind: id === 'd' ? 'other' : 'wanted',
        id,
        atMs: DAY_0 - index,
        untilMs: null,
        body: {},
      }));
      valueOf(await store.putRecords(records, DAY_0));
      const idsOf = async (query: object) =>
        valueOf(await store.records({ kinds: ['wanted'], ...query })).items.map(({ id }) => id);
      expect(await idsOf({})).toEqual(['c', 'b', 'a']);
      expect(await idsOf({ kinds: [] })).toEqual([]);
      expect(await idsOf({ id: 'b' })).toEqual(['b']);
      expect(await idsOf({ id: ['a', 'c', 'x'] })).toEqual(['c', 'a']);
      expect(await idsOf({ id: [] })).toEqual([]);
      expect(await idsOf({ fromMs: DAY_0 - 1 })).toEqual(['b', 'a']);
      expect(await idsOf({ limit: 2 })).toEqual(['c', 'b']);
      expect(await idsOf({ limit: 2, beforeId: 'b' })).toEqual(['a']);
    });

    test('a new store is empty', async () => {
      expect(await auditOf()).toEqual({ items: [], next: null });
      expect(valueOf(await store.endings())).toEqual([]);
      expect(valueOf(await store.tokens())).toEqual([]);
      expect(valueOf(await store.records({ kinds: ['alert'] }))).toEqual({ items: [], unreadable: [] });
      expect(valueOf(await store.last('prod'))).toBeNull();
      expect(valueOf(await store.lastChangeId())).toBe(0);
      expect(valueOf(await store.at('prod', ['member'], DAY_0))).toEqual([]);
      expect(valueOf(await store.at('prod', [], DAY_0))).toEqual([]);
      expect(valueOf(await store.changes(everything))).toEqual({ items: [], next: null, unreadable: [] });
      expect(valueOf(await store.samplesAt('prod', DAY_0, DAY))).toEqual([]);
      await runUpkeep(store, DAY_0);
    });

    test('ignores a duplicate batch', async () => {
      const once = batch(1, DAY_0, {
        changes: [change(1, DAY_0)],
        occurrences: [lifecycle(DAY_0, 'web-1')],
        samples: [sample(DAY_0)],
      });
      for (let times = 0; times < 2; times += 1) valueOf(await store.write(once));
      expect(valueOf(await store.changes(everything)).items).toEqual([change(1, DAY_0)]);
      expect(valueOf(await store.occurrences(everything)).items).toHaveLength(1);
      const range = { cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + MINUTE, stepMs: MINUTE };
      expect(valueOf(await store.samples(range))).toEqual([sample(DAY_0)]);
      // Each run has its own sequence numbers.
      await write(1, DAY_0 + 1, { run: 'second', changes: [change(2, DAY_0 + 1)] });
      expect(valueOf(await store.lastChangeId())).toBe(2);
    });

    test('rolls back a failed batch completely', async () => {
      await write(1, DAY_0, { changes: [change(1, DAY_0)] });
      const twice = batch(2, DAY_0 + 1, {
        facts: [fact('node-1', DAY_0 + 1, {})],
        changes: [change(2, DAY_0 + 1), change(1, DAY_0 + 1)],
      });
      expect(await store.write(twice)).toMatchObject({ ok: false, error: { kind: 'failed' } });
      expect(valueOf(await store.last('prod'))).toEqual({ firstMs: DAY_0, atMs: DAY_0 });
      expect(valueOf(await store.at('prod', ['member'], DAY_0 + 1))).toEqual([]);
      await write(2, DAY_0 + 1, { changes: [change(2, DAY_0 + 1)] });
      expect(valueOf(await store.lastChangeId())).toBe(2);
    });

    test('a fact applies until the next one of the same kind and name', async () => {
      await write(1, DAY_0 + 30, {
        facts: [fact('a', DAY_0 + 10, { x: 1 }), fact('b', DAY_0, 'b'), fact('a', DAY_0, 'lane', 'lane')],
      });
      // Covers an out-of-order fact, two facts with the same time, and a deletion.
      await write(2, DAY_0 + 40, { facts: [fact('a', DAY_0 + 5, 5), fact('b', DAY_0 + 20, null)] });
      await write(3, DAY_0 + 50, { facts: [fact('a', DAY_0 + 10, 'old'), fact('a', DAY_0 + 10, 'new')] });
      const at = async (atMs: number) => valueOf(await store.at('prod', ['member'], DAY_0 + atMs));
      expect(await at(-1)).toEqual([]);
      expect(await at(0)).toEqual([fact('b', DAY_0, 'b')]);
      expect(await at(9)).toEqual([fact('a', DAY_0 + 5, 5), fact('b', DAY_0, 'b')]);
      expect(await at(10)).toEqual([fact('a', DAY_0 + 10, 'new'), fact('b', DAY_0, 'b')]);
      expect(await at(20)).toEqual([fact('a', DAY_0 + 10, 'new')]);
      expect(valueOf(await store.at('prod', ['lane', 'watch'], DAY_0))).toEqual([
        fact('a', DAY_0, 'lane', 'lane'),
      ]);
      expect(valueOf(await store.at('other', ['member'], DAY_0))).toEqual([]);
      expect(valueOf(await store.over('prod', ['member'], DAY_0 + 5, DAY_0 + 21))).toEqual([
        fact('a', DAY_0 + 5, 5),
        fact('a', DAY_0 + 10, 'new'),
        fact('b', DAY_0, 'b'),
        fact('b', DAY_0 + 20, null),
      ]);
      // A deleted entity reappears.
      await write(4, DAY_0 + 60, { facts: [fact('b', DAY_0 + 60, 'again')] });
      expect(await at(60)).toEqual([fact('a', DAY_0 + 10, 'new'), fact('b', DAY_0 + 60, 'again')]);
      expect(await at(59)).toEqual([fact('a', DAY_0 + 10, 'new')]);
      expect(valueOf(await store.last('prod'))).toEqual({ firstMs: DAY_0, atMs: DAY_0 + 60 });
    });

    test.each([MINUTE, DAY, DAY + 1, 30 * DAY])(
      'finds an entity throughout a life of %d ms',
      async (lifeMs) => {
        const [created, deleted] = [fact('a', DAY_0, 1), fact('a', DAY_0 + lifeMs, null)];
        await write(1, deleted.fromMs, { facts: [created, deleted] });
        const at = async (ms: number) => valueOf(await store.at('prod', ['member'], DAY_0 + ms));
        const over = async (fromMs: number, toMs: number) =>
          valueOf(await store.over('prod', ['member'], DAY_0 + fromMs, DAY_0 + toMs));
        expect(await Promise.all([-1, 0, lifeMs - 1, lifeMs].map(at))).toEqual([
          [],
          [created],
          [created],
          [],
        ]);
        expect(await over(-2 * DAY, 0)).toEqual([]);
        expect(await over(-2 * DAY, 1)).toEqual([created]);
        expect(await over(-2 * DAY, lifeMs + 1)).toEqual([created, deleted]);
        expect(await over(lifeMs, lifeMs + 1)).toEqual([]);
      },
    );

    test('filters and paginates changes, newest first', async () => {
      const changes = [
        change(1, DAY_0, { member: 'node-1', note: '100% sure_!' }),
        change(2, DAY_0 + 1, { member: 'node-2', kind: 'roles', before: 'database', after: 'none' }),
        change(3, DAY_0 + 1, {
          member: null,
          kind: 'verdict',
          before: 'ok',
          after: 'CRITICAL',
          sinceMs: DAY_0,
        }),
      ];
      await write(1, DAY_0 + 1, { changes });
      const ids = async (more: Partial<Parameters<HistoryStore['changes']>[0]>) =>
        valueOf(await store.changes({ ...everything, ...more })).items.map(({ id }) => id);
      expect(valueOf(await store.changes(everything)).items).toEqual(changes.toReversed());
      expect(await ids({ fromMs: DAY_0 + 1 })).toEqual([3, 2]);
      expect(await ids({ toMs: DAY_0 + 1 })).toEqual([1]);
      expect(await ids({ member: 'node-2' })).toEqual([2]);
      expect(await ids({ kinds: ['roles', 'status'] })).toEqual([2, 1]);
      expect(await ids({ kinds: [] })).toEqual([]);
      expect(await ids({ text: 'critical' })).toEqual([3]);
      expect(await ids({ text: 'NODE-2' })).toEqual([2]);
      expect(await ids({ text: '0% sure_!' })).toEqual([1]);
      expect(await ids({ text: '%' })).toEqual([1]);
      expect(await ids({ text: '_' })).toEqual([1]);
      const first = valueOf(await store.changes({ ...everything, limit: 2 }));
      expect(first.items.map(({ id }) => id)).toEqual([3, 2]);
      expect(await ids({ limit: 2, cursor: first.next ?? '' })).toEqual([1]);
      expect(await store.changes({ ...everything, cursor: 'bogus' })).toMatchObject({
        ok: false,
        error: { kind: 'not-found', message: expect.stringContaining('bogus') },
      });
    });

    test('stores occurrences intact and filters them by text and kind', async () => {
      const occurrences = [
        lifecycle(DAY_0, 'web-1'),
        operationEnded(DAY_0 + 1, DAY_0 - MINUTE),
        warningBegan(DAY_0 + 2, 'Offline cluster member'),
      ];
      await write(1, DAY_0 + 2, { occurrences });
      const { items } = valueOf(await store.occurrences(everything));
      expect(items).toEqual(occurrences.map((one, index) => ({ ...one, id: index + 1 })).toReversed());
      const kinds = async (more: Partial<Parameters<HistoryStore['occurrences']>[0]>) =>
        valueOf(await store.occurrences({ ...everything, ...more })).items.map(({ kind }) => kind);
      expect(await kinds({ text: 'creating' })).toEqual(['operation']);
      expect(await kinds({ text: 'instance started' })).toEqual(['lifecycle']);
      expect(await kinds({ text: 'offline CLUSTER' })).toEqual(['warning']);
      expect(await kinds({ kinds: ['warning', 'lifecycle'] })).toEqual(['warning', 'lifecycle']);
    });

    test('counts the events of a range that follow a cursor', async () => {
      const ended = [1, 2, 3, 4].map((ms) => operationEnded(DAY_0 + ms, DAY_0, `op-${ms}`));
      await write(1, DAY_0 + 10, { occurrences: ended });
      const range = { cluster: 'prod', fromMs: DAY_0 + 2, toMs: DAY_0 + 10 };
      const { next } = valueOf(await store.occurrences({ ...range, limit: 1 }));
      const { counts } = valueOf(
        await store.digestOccurrences({ ...range, limit: 0, cursor: next ?? undefined }),
      );
      expect(counts).toEqual([{ category: 'operation-ended', count: 2 }]);
    });

    test('lists the notable events among the newest, and counts the others', async () => {
      const occurrences = [
        warningBegan(DAY_0, 'Old'),
        lifecycle(DAY_0, 'web-1'),
        operationEnded(DAY_0 + 1, null),
        operationEnded(DAY_0 + 2, DAY_0),
        lifecycle(DAY_0 + 2, 'web-2', 'node-2'),
        warningBegan(DAY_0 + 3, 'New'),
      ];
      await write(1, DAY_0 + 10, { occurrences });
      const { items, counts } = valueOf(await store.digestOccurrences({ ...everything, limit: 2 }));
      expect(items).toMatchObject([{ warning: { type: 'New' } }]);
      expect(counts.flatMap(({ category, count }) => Array<string>(count).fill(category)).toSorted()).toEqual(
        ['lifecycle', 'lifecycle', 'operation-ended', 'operation-ended', 'warning-began'],
      );
    });

    test('summarizes activity alike before and after its upkeep, with short-lived instances as routine', async () => {
      const done = (action: string, subject: string, atMs: number) => {
        const plain = lifecycle(atMs, subject);
        return plain.kind === 'lifecycle' ? { ...plain, event: { ...plain.event, action } } : plain;
      };
      await write(1, DAY_0 + 10, {
        occurrences: [
          done('instance-created', 'job', DAY_0),
          done('instance-started', 'db', DAY_0 + 1),
          done('instance-deleted', 'job', DAY_0 + 2),
          done('instance-deleted', 'db', DAY_0 + 3),
        ],
      });
      const read = async () =>
        JSON.parse(
          valueOf(await store.activitySummary({ cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + HOUR })),
        );
      const expected = {
        entries: ['instance-started', 'instance-deleted'].map((action) => ({ action, instances: ['db'] })),
        routine: [{ noun: 'short-lived instance', instances: ['job'] }],
      };
      expect(await read()).toMatchObject({ ...expected, toMs: DAY_0 + HOUR });

      await write(2, DAY_0 + 2 * DAY, { facts: [fact('node-1', DAY_0, 1)] });
      await write(3, DAY_0 + 2 * DAY, {});
      await runUpkeep(store, DAY_0 + 2 * DAY);
      expect(await read()).toMatchObject(expected);
    });

    test('lists the evidence of edits after a row, and counts no comparison as an event', async () => {
      const plain = lifecycle(DAY_0, 'web-1');
      const withFields = (fields: object) =>
        plain.kind === 'lifecycle' ? { ...plain, event: { ...plain.event, ...fields } } : plain;
      const evidence = { atMs: DAY_0 };
      await write(1, DAY_0 + 10, {
        occurrences: [plain, withFields({ evidence }), withFields({ evidence, sinceMs: DAY_0 })],
      });
      const idsAfter = async (editRecordsAfterId: number) =>
        valueOf(await store.occurrences({ ...everything, editRecordsAfterId, limit: 10 })).items.map(
          ({ id }) => id,
        );
      const [newest, oldest = 0, ...others] = await idsAfter(0);
      expect([await idsAfter(oldest), others]).toEqual([[newest], []]);
      for (const limit of [0, 10]) {
        const { counts } = valueOf(await store.digestOccurrences({ ...everything, limit }));
        expect(counts).toMatchObject([{ category: 'lifecycle', count: 2 }]);
      }
    });

    test('reads the records of several names, and none for an empty list', async () => {
      const names = Array.from({ length: 600 }, (_, index) => `node-${1000 + index}`);
      await write(1, DAY_0, { facts: names.map((each) => fact(each, DAY_0, 1)) });
      const read = async (wanted: string[]) =>
        valueOf(await store.over('prod', ['member'], DAY_0, DAY_0 + 1, wanted)).map((each) => each.name);
      expect(await read([...names.slice(1).toReversed(), 'node-1599'])).toEqual(names.slice(1));
      expect(await read([])).toEqual([]);
    });

    test('finds the operations that were running at a given time', async () => {
      const ended = [
        operationEnded(DAY_0 + 10, DAY_0, 'long'),
        operationEnded(DAY_0 + 10, null, 'unknown'),
        operationEnded(DAY_0 + 4, DAY_0, 'over'),
        operationEnded(DAY_0 + 2 * DAY, DAY_0, 'too long'),
        operationEnded(DAY_0 + 20, DAY_0 + 6, 'later'),
      ];
      await write(1, DAY_0 + 2 * DAY, { occurrences: ended });
      const found = valueOf(await store.operationsUnderWay('prod', DAY_0 + 5));
      expect(found.items.map((one) => one.kind === 'operation' && one.operation.id)).toEqual(['long']);
    });

    test('finds instances by the start of their name, in every project and on every member', async () => {
      const names = {
        'node-1': ['a/api', 'a/web', 'a/web-1', 'a/zoo', 'a-b/web', 'b/old-web', 'c/zoo', 'd/web2'],
        'node-2': ['a/web', 'e/web'],
        'node-3': [],
      };
      const facts = Object.entries(names).flatMap(([member, all]) => [
        fact(`member:${member}`, DAY_0, {}, 'lane'),
        ...all.map((each) => fact(each, DAY_0, null, `instance@${member}`)),
      ]);
      await write(1, DAY_0, { facts });
      const find = async (cluster: string, prefix: string) =>
        valueOf(await store.instanceNames(cluster, prefix)).toSorted();
      expect(await find('prod', 'web')).toEqual(['a-b/web', 'a/web', 'a/web-1', 'd/web2', 'e/web']);
      expect([await find('prod', '%'), await find('prod', 'a/'), await find('lab', 'web')]).toEqual([
        [],
        [],
        [],
      ]);
    });

    test('merges samples that two runs wrote for the same step', async () => {
      await write(1, DAY_0, { samples: [sample(DAY_0, { count: 2, min: 3, sum: 7, max: 4 })] });
      await write(1, DAY_0, {
        run: 'second',
        samples: [sample(DAY_0, { count: 1, min: 9, sum: 9, max: 9 })],
      });
      const range = { cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + HOUR, stepMs: 10 * SECOND };
      const whole = sample(DAY_0, { count: 3, min: 3, sum: 16, max: 9 });
      expect(valueOf(await store.samples(range))).toEqual([whole]);
      expect(valueOf(await store.samples({ ...range, stepMs: HOUR }))).toEqual([whole]);
    });

    test('finds samples by member, metric and time', async () => {
      const samples = [
        sample(DAY_0 + 10 * SECOND),
        sample(DAY_0 + 20 * SECOND, { min: 20, sum: 20, max: 20 }),
        sample(DAY_0, { metric: 'pool:local' }),
        sample(DAY_0, { member: 'node-2' }),
      ];
      await write(1, DAY_0, { samples });
      const range = { cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + MINUTE, stepMs: MINUTE };
      const names = async (more: object) =>
        valueOf(await store.samples({ ...range, ...more })).map(
          ({ member, metric }) => `${member} ${metric}`,
        );
      expect(await names({})).toEqual(['node-1 load1', 'node-1 pool:local', 'node-2 load1']);
      expect(await names({ members: ['node-2'] })).toEqual(['node-2 load1']);
      expect(await names({ metrics: ['pool:local'] })).toEqual(['node-1 pool:local']);
      expect(await names({ cluster: 'other' })).toEqual([]);
      const at = async (atMs: number, withinMs: number) =>
        valueOf(await store.samplesAt('prod', DAY_0 + atMs, withinMs, 'node-1')).map(
          ({ metric, atMs: of }) => [metric, of - DAY_0],
        );
      expect(await at(25 * SECOND, MINUTE)).toEqual([
        ['load1', 20 * SECOND],
        ['pool:local', 0],
      ]);
      expect(await at(15 * SECOND, MINUTE)).toContainEqual(['load1', 10 * SECOND]);
      expect(await at(25 * SECOND, 10 * SECOND)).toEqual([['load1', 20 * SECOND]]);
      expect(await at(20 * MINUTE, HOUR)).toContainEqual(['load1', 20 * SECOND]);
      expect(await at(-1, HOUR)).toEqual([]);
    });

    test('deletes expired rows, but keeps facts that apply at the cutoff', async () => {
      await write(1, DAY_0, {
        facts: [fact('a', DAY_0, 1), fact('gone', DAY_0, 1), fact('gone', DAY_0 + 1, null)],
        changes: [change(1, DAY_0), change(2, DAY_0 + 20 * DAY), change(3, DAY_0 + 21 * DAY)],
        occurrences: [lifecycle(DAY_0, 'old'), lifecycle(DAY_0 + 20 * DAY, 'new')],
      });
      await write(2, DAY_0 + 21 * DAY, {
        facts: [fact('a', DAY_0 + DAY, 2), fact('a', DAY_0 + 20 * DAY, 3)],
      });
      const retention = { ...DEFAULT_RETENTION, changesMs: 10 * DAY };
      await runUpkeep(store, DAY_0 + 21 * DAY, retention);
      expect(valueOf(await store.changes(everything)).items.map(({ id }) => id)).toEqual([3, 2]);
      expect(valueOf(await store.occurrences(everything)).items).toHaveLength(1);
      expect(valueOf(await store.at('prod', ['member'], DAY_0 + 11 * DAY))).toEqual([
        fact('a', DAY_0 + DAY, 2),
      ]);
      expect(valueOf(await store.at('prod', ['member'], DAY_0))).toEqual([]);
      expect(valueOf(await store.last('prod'))).toMatchObject({ firstMs: DAY_0 + 11 * DAY });
      expect(valueOf(await store.size()).rows).toMatchObject({ entities: 1, facts: 2 });
      // The last change ID survives expiry.
      await runUpkeep(store, DAY_0 + 100 * DAY, retention);
      expect(valueOf(await store.lastChangeId())).toBe(3);
    });

    test('a range of facts can be limited to one name', async () => {
      const facts = ['a', 'b'].flatMap((each) => [fact(each, DAY_0, 1), fact(each, DAY_0 + HOUR, 2)]);
      await write(1, DAY_0 + HOUR, { facts });
      const found = valueOf(await store.over('prod', ['member'], DAY_0 + MINUTE, DAY_0 + DAY, 'b'));
      expect(found).toEqual(facts.slice(2));
    });

    const usageOf = async (query: Partial<UsageQuery> = {}) =>
      valueOf(await store.usage({ cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + DAY, ...query })).items;

    test('instance usage is found by time, member and instance, also after a move', async () => {
      const first = [usageSample(DAY_0, { cpuCores: null }), usageSample(DAY_0, { project: 'shop' })];
      const moved = usageSample(DAY_0 + 2 * MINUTE, { member: 'node-2', memoryBytes: 7 * MIB });
      await write(1, DAY_0, { usage: first });
      await write(2, moved.atMs, { usage: [moved] });
      const instance = { project: 'default', name: 'web-1' };
      expect(await usageOf({ instance })).toMatchObject([first[0], moved]);
      expect(await usageOf({ member: 'node-2' })).toEqual([{ ...moved, stepMs: MINUTE }]);
      expect(await usageOf({ fromMs: DAY_0 + 30 * SECOND, toMs: DAY_0 + 31 * SECOND })).toHaveLength(2);
      expect(await usageOf({ fromMs: DAY_0 + MINUTE, toMs: DAY_0 + MINUTE + 1 })).toEqual([]);
      expect(await usageOf({ cluster: 'other' })).toEqual([]);
      expect(valueOf(await store.size())).toMatchObject({ instances: 2, clusters: [{ series: 0 }] });
    });

    test('instance usage is summarized in steps, weighted by the time in which it ran', async () => {
      const usage = [0, 1, 2, 5].map((minute) =>
        usageSample(DAY_0 + minute * MINUTE, { cpuCores: minute === 5 ? 5 : 1, sizeBytes: minute * MIB }),
      );
      await write(1, DAY_0, { usage: [...usage, usageSample(DAY_0, { name: 'db', member: 'node-2' })] });
      const query = { cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + 20 * MINUTE, stepMs: 10 * MINUTE };
      const summaryOf = async (members?: string[]) =>
        parseSummary(
          valueOf(await store.usageSummary({ ...query, members, series: ['cpuCores', 'sizeBytes'] })),
        );
      const own = {
        minutes: [4],
        means: { cpuCores: [2000] },
        tracks: [{ firstStep: 0, lastSizeBytes: 5 * MIB }],
      };
      expect(await summaryOf(['node-1'])).toMatchObject({ storedStepMs: MINUTE, ...own });
      while (valueOf(await store.upkeep(DEFAULT_RETENTION, DAY_0 + DAY)));
      expect(await summaryOf(['node-1'])).toMatchObject({ storedStepMs: 5 * MINUTE, ...own });
      expect((await summaryOf()).tracks).toHaveLength(2);
    });

    test('the usage summary of a whole day is stored, rebuilt after late usage, and expires', async () => {
      const nowMs = DAY_0 + DAY + HOUR;
      const query = { cluster: 'prod', fromMs: DAY_0, toMs: nowMs, stepMs: 6 * HOUR };
      const summaryAfter = async (upkeepAtMs?: number) => {
        if (upkeepAtMs !== undefined) while (valueOf(await store.upkeep(DEFAULT_RETENTION, upkeepAtMs)));
        const { stepMs, toMs, tracks } = parseSummary(valueOf(await store.usageSummary(query)));
        return [stepMs, toMs, tracks.length];
      };
      await write(1, DAY_0, { usage: [usageSample(DAY_0)] });
      await write(2, nowMs, {});
      expect(await summaryAfter(nowMs)).toEqual([2 * HOUR, DAY_0 + DAY, 1]);
      await write(3, nowMs, { usage: [usageSample(DAY_0, { name: 'late' })] });
      expect(await summaryAfter()).toEqual([6 * HOUR, DAY_0 + DAY, 2]);
      expect(await summaryAfter(nowMs)).toEqual([2 * HOUR, DAY_0 + DAY, 2]);
      expect(await summaryAfter(nowMs + 401 * DAY)).toEqual([6 * HOUR, DAY_0 + DAY, 0]);
    });

    test('instance usage becomes 5 min means, then hourly means, and then expires', async () => {
      const usage = [0, 1, 10].map((minute) => usageSample(DAY_0 + minute * MINUTE, { cpuCores: minute }));
      await write(1, DAY_0, { usage });
      const cpuAfter = async (ms: number) => {
        await runUpkeep(store, DAY_0 + ms);
        return (await usageOf()).map(({ atMs, stepMs, cpuCores }) => [atMs - DAY_0, stepMs, cpuCores]);
      };
      expect(await cpuAfter(3 * HOUR)).toHaveLength(3);
      expect(await cpuAfter(4 * HOUR)).toEqual([
        [0, 5 * MINUTE, 0.5],
        [10 * MINUTE, 5 * MINUTE, 10],
      ]);
      expect(await cpuAfter(31 * DAY)).toEqual([[0, HOUR, 5.25]]);
      expect(await cpuAfter(402 * DAY)).toEqual([]);
    });

    test('the peak of memory and its minute survive each summary', async () => {
      const usage = [100, 100, 850, 100].map((mib, index) =>
        usageSample(DAY_0 + (15 + index) * MINUTE, { memoryBytes: mib * MIB }),
      );
      await write(1, DAY_0, { usage: [usageSample(DAY_0), ...usage] });
      const memoryPeak = { bytes: 850 * MIB, atMs: DAY_0 + 17 * MINUTE };
      await runUpkeep(store, DAY_0 + 4 * HOUR);
      expect(await usageOf()).toMatchObject([
        { memoryPeak: { bytes: 100 * MIB, atMs: DAY_0 } },
        { stepMs: 5 * MINUTE, memoryBytes: 287.5 * MIB, memoryPeak },
      ]);
      await runUpkeep(store, DAY_0 + 31 * DAY);
      expect(await usageOf()).toMatchObject([{ stepMs: HOUR, memoryPeak }]);
    });

    test('a mean without a peak gets none from a summary', async () => {
      const memoryPeak = { bytes: 200 * MIB, atMs: DAY_0 };
      const usage = [usageSample(DAY_0, { memoryPeak }), usageSample(DAY_0 + 5 * MINUTE)];
      await write(1, DAY_0, { usage: usage.map((each) => ({ ...each, stepMs: 5 * MINUTE })) });
      await runUpkeep(store, DAY_0 + 31 * DAY);
      expect(await usageOf()).toEqual([{ ...usageSample(DAY_0), stepMs: HOUR, runningMs: 10 * MINUTE }]);
    });

    test('a final reading replaces the sample of its minute, but not its peak', async () => {
      await write(1, DAY_0, { usage: [usageSample(DAY_0)] });
      await write(2, DAY_0 + SECOND, { usage: [usageSample(DAY_0, { memoryBytes: 7 * MIB })] });
      expect(await usageOf()).toMatchObject([{ memoryBytes: 7 * MIB, memoryPeak: { bytes: 100 * MIB } }]);
    });

    test('notes keep every revision', async () => {
      const draft = {
        fromMs: DAY_0,
        toMs: null,
        text: 'What was that?',
        author: 'ann',
        createdAtMs: DAY_0 + 5,
        editedAtMs: DAY_0 + 5,
      };
      const note = valueOf(await store.addNote('prod', draft));
      expect(note).toEqual({ ...draft, id: note.id, revision: 1, deleted: false });
      const { createdAtMs: _made, ...said } = draft;
      const edit = { ...said, toMs: DAY_0 + HOUR, text: 'A cable.', editedAtMs: DAY_0 + 9, deleted: false };
      const edited = valueOf(await store.reviseNote('prod', note.id, 1, edit));
      expect(edited).toEqual({ ...edit, id: note.id, revision: 2, createdAtMs: DAY_0 + 5 });
      expect(await store.reviseNote('prod', note.id, 1, edit)).toMatchObject({ error: { kind: 'conflict' } });
      expect(await store.reviseNote('prod', 99, 1, edit)).toMatchObject({ error: { kind: 'not-found' } });
      expect(await store.reviseNote('other', note.id, 2, edit)).toMatchObject({
        error: { kind: 'not-found' },
      });
      expect(valueOf(await store.revisions('prod', note.id))).toEqual([edited, note]);
      const found = async (fromMs: number, toMs: number, deleted = false) =>
        valueOf(await store.notes('prod', fromMs, toMs, deleted)).map(({ revision }) => revision);
      expect(await found(DAY_0 + MINUTE, DAY_0 + DAY)).toEqual([2]);
      expect(await found(DAY_0 - DAY, DAY_0)).toEqual([]);
      expect(await found(DAY_0 + HOUR + 1, DAY_0 + DAY)).toEqual([]);
      valueOf(await store.reviseNote('prod', note.id, 2, { ...edit, deleted: true }));
      expect(await found(DAY_0, DAY_0 + 1)).toEqual([]);
      expect(await found(DAY_0, DAY_0 + 1, true)).toEqual([3]);
    });

    test('reports its size and row counts', async () => {
      await write(1, DAY_0, { facts: [fact('node-1', DAY_0, {})], samples: [sample(DAY_0)] });
      const { bytes, rows, clusters } = valueOf(await store.size());
      expect(bytes).toBeGreaterThan(4096);
      expect(rows).toMatchObject({ facts: 1, samples_10s: 1, changes: 0 });
      expect(clusters).toEqual([{ cluster: 'prod', members: 1, series: 1, firstMs: DAY_0, lastMs: DAY_0 }]);
    });

    test('returns a closed error after close', async () => {
      await store.close();
      await store.close();
      expect(await store.last('prod')).toMatchObject({ ok: false, error: { kind: 'closed' } });
    });
  });
}
