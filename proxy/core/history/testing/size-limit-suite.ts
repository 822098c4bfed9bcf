/** Tests of the size limit, which SQLite and PostgreSQL must both pass. */

import { randomBytes, randomInt } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { StoreLocation } from '../location/location.ts';
import { openStore, readHistory } from '../open.ts';
import { incidentRecords } from '../read/incidents.ts';
import { createHistoryReader } from '../read/reader.ts';
import { checkLists } from '../sql/check/check-lists.ts';
import type { Fact, HistoryStore, Json, NewOccurrence } from '../store.ts';
import { IMPACT_KIND, INCIDENT_KIND, type PastIncident } from '../stored/incident-records.ts';
import { DEFAULT_RETENTION } from '../upkeep/retention.ts';
import { readSize } from '../upkeep/size.ts';
import {
  DAY,
  DAY_0,
  HOUR,
  MINUTE,
  SECOND,
  batch,
  change,
  fact,
  lifecycle,
  operationEnded,
  sample,
  usageSample,
} from './batches.ts';
import { runUpkeep, valueOf } from './store-suite.ts';

const NOW_MS = DAY_0 + 3 * DAY;
const EARLY_MS = DAY_0 + HOUR;
const KINDS = ['instance@node-1', 'instance@node-2'] as const;
const EVERYTHING = { cluster: 'prod', fromMs: 0, toMs: NOW_MS + 1, limit: 10_000 };

type Rows = { facts: Fact[]; occurrences: NewOccurrence[]; changes?: RecordedChange[] };

/** Random, so that the database cannot compress it. */
const padding = (bytes: number): string => randomBytes(bytes / 2).toString('hex');

function instance(
  name: string,
  fromMs: number,
  lengthMs: number | null,
  more: Record<string, Json> = {},
  kind: string = KINDS[0],
): Rows {
  const created = fact(`default/${name}`, fromMs, { createdAtMs: fromMs, ...more }, kind);
  return {
    facts: lengthMs === null ? [created] : [created, { ...created, fromMs: fromMs + lengthMs, value: null }],
    occurrences: [lifecycle(fromMs, name)],
  };
}

/** A job that exits by itself after 10 s and is deleted after 30 s. Its problem stays listed until `listedToMs`. */
function exitedJob(
  name: string,
  fromMs: number,
  {
    level = 'notice',
    listedToMs = fromMs + 10 * MINUTE,
  }: { level?: string; listedToMs?: number | null } = {},
): Rows {
  const [atMs, goneMs] = [fromMs + 10 * SECOND, fromMs + 30 * SECOND];
  const [ref, since] = [
    { project: 'default', name, member: 'node-1' },
    { atMs, witnessed: true },
  ];
  const state = {
    ...ref,
    noticedAtMs: atMs,
    lastRunningAtMs: fromMs,
    lastUsedAtMs: fromMs,
    evidence: { stop: { atMs, seenAtMs: atMs, isExit: true } },
    state: { is: 'down', atMs, diagnosis: { kind: 'stopped', since } },
  };
  const key = `${level === 'notice' ? 'notice/' : ''}instance/${name}`;
  const problem = {
    key,
    code: 'instance-stopped',
    subject: { kind: 'instance', ...ref },
    level,
    params: {},
    members: ['node-1'],
    since,
    state: 'present',
    seenAtMs: atMs,
  };
  const stop = { ...ref, kind: 'stopped', since, watched: level !== 'notice' };
  const listed = instance(name, fromMs, goneMs - fromMs);
  return {
    ...listed,
    facts: [
      ...listed.facts,
      ...instance(name, atMs, goneMs - atMs, state, 'instance-state').facts,
      ...instance(name, atMs, goneMs - atMs, stop, 'instance-problem').facts,
      fact(key, atMs, problem, 'problem'),
      fact(key, goneMs, { ...problem, end: { atMs: goneMs, outcome: 'removed' } }, 'problem'),
      ...(listedToMs === null ? [] : [fact(key, listedToMs, null, 'problem')]),
    ],
    changes: [atMs, goneMs].map((ms) =>
      change((ms - DAY_0) / SECOND, ms, { kind: 'instance-problem', before: name }),
    ),
  };
}

function operation(
  id: string,
  atMs: number,
  name: string,
  more: { project?: string; status_code?: number } = {},
): Rows {
  const row = operationEnded(atMs, atMs, id);
  if (row.kind === 'operation')
    Object.assign(row.operation, { subjects: [`/1.0/instances/${name}`], ...more });
  return { facts: [], occurrences: [row] };
}

const inProject = (project: string, { facts }: Rows): Rows => ({
  facts: facts.map((each) => ({ ...each, name: each.name.replace('default', project) })),
  occurrences: [],
});

const server = (product: string, serverVersion: string, fromMs = DAY_0): Rows => ({
  facts: [fact('', fromMs, { cluster: { product, serverVersion } }, 'frame')],
  occurrences: [],
});

const incident = (startedAtMs: number, name: string): PastIncident => {
  const common = { severity: 'degraded', startedAtMs, endedAtMs: NOW_MS - DAY } as const;
  const subject = { kind: 'instance', name, member: 'node-1' } as const;
  const problems = [{ ...common, key: name, subject, cause: 'stopped', text: '', witnessed: true }];
  return {
    ...common,
    id: 'one',
    cluster: 'prod',
    title: '',
    currentSeverity: null,
    acknowledgment: null,
    problems,
    history: [],
  };
};

export function sizeLimitTests(makeLocation: () => StoreLocation | Promise<StoreLocation>): void {
  describe('the size limit', () => {
    let location: StoreLocation;
    let store: HistoryStore;
    beforeEach(async () => {
      location = await makeLocation();
      store = valueOf(await openStore(location));
    });
    afterEach(() => store.close());

    /** Writes the rows, and 900 jobs on the second day that take most of the space. */
    async function writeWithJobs(...rows: Rows[]): Promise<void> {
      const jobs = Array.from({ length: 900 }, (_, index) =>
        instance(`job-${index}`, DAY_0 + DAY + index * MINUTE, MINUTE, { description: padding(1000) }),
      );
      const all = [instance('web', DAY_0, null), ...rows, ...jobs];
      const facts = all.flatMap((each) => each.facts);
      const occurrences = all.flatMap((each) => each.occurrences);
      const changes = [...all.flatMap((each) => each.changes ?? []), change(NOW_MS / SECOND, NOW_MS)];
      valueOf(
        await store.write(batch(1, NOW_MS, { facts, occurrences, changes, usage: [usageSample(DAY_0)] })),
      );
      await runUpkeep(store, NOW_MS);
    }
    async function limitTo(share: number): Promise<number> {
      const maxBytes = share * valueOf(await store.usedBytes());
      await runUpkeep(store, NOW_MS, { ...DEFAULT_RETENTION, maxBytes });
      expect(await readHistory(location, checkLists)).toEqual([]);
      return maxBytes;
    }
    const rowsOf = async (name: string) => ({
      facts: valueOf(await store.over('prod', [...KINDS, 'instance-state'], 0, NOW_MS, `default/${name}`))
        .length,
      events: valueOf(await store.occurrences({ ...EVERYTHING, text: `/instances/${name} ` })).items.length,
    });
    const [WHOLE, NONE] = [
      { facts: 2, events: 1 },
      { facts: 0, events: 0 },
    ];
    const momentAt = async (atMs: number) => {
      const history = createHistoryReader({
        store,
        cluster: 'prod',
        empty: () => snapshotOf(),
        runningOperations: () => [],
        onUnreadable: () => {},
        now: () => NOW_MS,
      });
      return valueOf(await history.view(atMs)).moment;
    };

    test('deletes nothing from a store that just fits', async () => {
      await writeWithJobs();
      const { rows } = valueOf(await store.size());
      await limitTo(1);
      expect(valueOf(await store.size()).rows).toEqual(rows);
      expect(valueOf(await store.last('prod'))).toEqual({ firstMs: DAY_0, atMs: NOW_MS });
    });

    test('deletes summaries beyond their reserve before any record, and builds them again once there is room', async () => {
      const usage = Array.from({ length: 12 * 6 }, (_, step) =>
        Array.from({ length: 160 }, (_each, index) =>
          usageSample(NOW_MS - DAY / 2 + step * 10 * MINUTE, {
            name: `web-${index}`,
            cpuCores: randomInt(8000) / 1000,
          }),
        ),
      ).flat();
      const job = instance('job', EARLY_MS, MINUTE);
      valueOf(await store.write(batch(1, NOW_MS, { ...job, usage })));
      await runUpkeep(store, NOW_MS);
      const countSummaries = () =>
        readHistory(location, async (db) => (await db.selectFrom('summaries').select('id').execute()).length);
      const readRecords = async () => [valueOf(await store.size()).rows, valueOf(await store.last('prod'))];
      const [built, records] = [await countSummaries(), await readRecords()];

      const maxBytes = await limitTo(0.97);
      expect(valueOf(await store.usedBytes())).toBeLessThanOrEqual(maxBytes);
      expect(await countSummaries()).toBeLessThan(built);
      expect(await readRecords()).toEqual(records);

      await runUpkeep(store, NOW_MS);
      expect(await countSummaries()).toBe(built);
    });

    test('keeps the summary of a recent hour in a full store', async () => {
      await writeWithJobs();
      await limitTo(0.9);
      const newestMs = await readHistory(location, async (db) => {
        const rows = await db.selectFrom('summaries').select('to_ms').execute();
        return Math.max(...rows.map((row) => row.to_ms));
      });
      expect(newestMs).toBeGreaterThan(NOW_MS - 3 * HOUR);
    });

    test('deletes the oldest short-lived instances first, until the store fits', async () => {
      await writeWithJobs();
      const maxBytes = await limitTo(0.9);
      expect(valueOf(await store.usedBytes())).toBeLessThanOrEqual(maxBytes);
      expect([await rowsOf('job-0'), await rowsOf('job-800')]).toEqual([NONE, WHOLE]);
      expect(await rowsOf('web')).toEqual({ facts: 1, events: 1 });
      expect(valueOf(await store.usage(EVERYTHING)).items).toHaveLength(1);
    });

    test('tells readers up to when short-lived instances are missing', async () => {
      await writeWithJobs();
      await limitTo(0.9);
      const { state, firstMs, shortLivedFromMs = 0 } = await momentAt(EARLY_MS);
      expect({ state, firstMs }).toEqual({ state: 'recorded', firstMs: DAY_0 });
      expect(valueOf(await store.at('prod', KINDS, shortLivedFromMs))).toHaveLength(2);
      expect(valueOf(await readSize(location)).clusters).toMatchObject([{ shortLivedFromMs }]);
    });

    const MOVED_MS = EARLY_MS + MINUTE;
    const brief = instance('a', EARLY_MS, MINUTE);
    const interrupted = (more: Record<string, Json>): Rows => {
      const times = { noticedAtMs: EARLY_MS, lastRunningAtMs: null, lastUsedAtMs: null };
      const record = {
        project: 'default',
        name: 'a',
        member: 'node-1',
        ...times,
        evidence: {},
        state: { is: 'excused' },
        ...more,
      };
      return { ...instance('a', EARLY_MS, 2 * MINUTE, record, 'instance-state'), occurrences: [] };
    };
    test.each<[string, Rows[], typeof WHOLE]>([
      ['keeps a deleted instance that lived long', [instance('a', EARLY_MS, 7 * HOUR)], WHOLE],
      [
        'keeps an old instance that was recorded briefly',
        [instance('a', EARLY_MS, MINUTE, { createdAtMs: 1 })],
        WHOLE,
      ],
      [
        'keeps a new instance that moved',
        [brief, instance('a', MOVED_MS, null, {}, KINDS[1])],
        { facts: 3, events: 2 },
      ],
      [
        'keeps a new instance that was renamed',
        [
          brief,
          instance('b', MOVED_MS, null, { formerly: { project: 'default', name: 'a', atMs: MOVED_MS } }),
        ],
        WHOLE,
      ],
      [
        'keeps a job that was evacuated',
        [brief, interrupted({ by: { kind: 'evacuation', member: 'node-1', planned: true } })],
        { facts: 4, events: 1 },
      ],
      ['deletes the ordinary stop of a job', [brief, interrupted({})], NONE],
      [
        'deletes a job but not its later namesake',
        [brief, instance('a', MOVED_MS + MINUTE, null)],
        { facts: 1, events: 1 },
      ],
      [
        'deletes a job but not its earlier namesake',
        [instance('a', DAY_0, 7 * HOUR), instance('a', DAY_0 + 8 * HOUR, MINUTE)],
        WHOLE,
      ],
    ])('%s', async (_title, rows, left) => {
      await writeWithJobs(...rows);
      await limitTo(0.9);
      expect([await rowsOf('a'), await rowsOf('job-0')]).toEqual([left, NONE]);
    });

    describe('with jobs that exit by themselves', () => {
      const problemFacts = async () =>
        valueOf(await store.over('prod', ['problem', 'instance-problem'], 0, NOW_MS));
      const allRowsOf = async (name: string) => ({
        ...(await rowsOf(name)),
        problems: (await problemFacts()).filter((each) => each.name.endsWith(`/${name}`)).length,
        changes: valueOf(await store.changes(EVERYTHING)).items.filter(({ before }) => before === name)
          .length,
      });
      const KEPT = { facts: 4, events: 1, problems: 5, changes: 2 };

      test('deletes all their records, except for a fault and the jobs of an incident', async () => {
        const laterMs = EARLY_MS + HOUR;
        await writeWithJobs(
          exitedJob('a', EARLY_MS),
          exitedJob('watched', EARLY_MS + MINUTE, { level: 'degraded' }),
          exitedJob('present', laterMs),
        );
        valueOf(await store.putRecords(incidentRecords(incident(laterMs + 1, 'web')), NOW_MS));
        expect(await allRowsOf('a')).toEqual(KEPT);
        await limitTo(0.9);
        expect(await Promise.all(['a', 'watched', 'present'].map(allRowsOf))).toEqual([
          { ...NONE, problems: 0, changes: 0 },
          { ...NONE, problems: KEPT.problems, changes: 0 },
          KEPT,
        ]);
      });

      test('keeps a watched job that a large incident may have left out', async () => {
        await writeWithJobs(
          exitedJob('a', EARLY_MS),
          exitedJob('watched', EARLY_MS + MINUTE, { level: 'degraded' }),
        );
        valueOf(
          await store.putRecords(incidentRecords({ ...incident(DAY_0, 'web'), omittedProblems: 1 }), NOW_MS),
        );
        await limitTo(0.9);
        expect([await rowsOf('a'), await allRowsOf('watched')]).toEqual([NONE, KEPT]);
      });

      test.each([0, 1, 2])('keeps only job %i of an incident, although all share one name', async (kept) => {
        const times = [0, 1, 2].map((index) => EARLY_MS + index * MINUTE);
        const lastMs = EARLY_MS + 3 * MINUTE;
        await writeWithJobs(
          ...times.map((atMs, index) => exitedJob('a', atMs, { listedToMs: index === 2 ? lastMs : null })),
        );
        const keptMs = EARLY_MS + kept * MINUTE;
        valueOf(await store.putRecords(incidentRecords(incident(keptMs + 1, 'web')), NOW_MS));
        await limitTo(0.9);
        expect(await allRowsOf('a')).toEqual(KEPT);
        const problems = (await problemFacts()).filter(({ kind }) => kind === 'problem');
        expect(problems.map(({ fromMs, value }) => [(fromMs - keptMs) / SECOND, value !== null])).toEqual([
          [10, true],
          [30, true],
          [kept === 2 ? 60 : 70, false],
        ]);
      });
    });

    describe('with operations', () => {
      const operationIds = async () =>
        valueOf(await store.occurrences({ ...EVERYTHING, kinds: ['operation'] }))
          .items.flatMap((each) => (each.kind === 'operation' ? each.operation.id : []))
          .toSorted();
      const [lxd5, lxd6] = [server('lxd', '5.0.2'), server('lxd', '6.9')];
      const lasting = instance('a', DAY_0, null);

      test.each<[string, Rows[], string[]]>([
        ['deletes those of a job in default', [lxd6, brief], ['shop']],
        ['keeps those of its namesake', [lxd6, brief, inProject('shop', lasting)], ['shop']],
        ['does so on Incus', [server('incus', '6.0.4'), brief, inProject('shop', lasting)], ['shop']],
        ['keeps those of a namesake in default', [lxd6, lasting, inProject('shop', brief)], ['plain']],
        ['deletes those of a job in any project on LXD 5.0', [lxd5, inProject('shop', brief)], []],
        [
          "keeps those that may be a namesake's on LXD 5.0, also after an upgrade",
          [lxd5, server('lxd', '6.9', EARLY_MS + HOUR), brief, inProject('shop', lasting)],
          ['plain', 'shop'],
        ],
        ['keeps them for an unknown server', [brief, inProject('shop', lasting)], ['plain', 'shop']],
        ['keeps those of an instance that was never listed', [lxd6], ['plain', 'shop']],
      ])('%s', async (_title, rows, left) => {
        const operations = [
          operation('plain', EARLY_MS, 'a'),
          operation('shop', EARLY_MS, 'a', { project: 'shop' }),
        ];
        await writeWithJobs(...rows, ...operations);
        await limitTo(0.9);
        expect(await operationIds()).toEqual(left);
      });

      test('deletes those that version 1.7 left behind when it deleted their job', async () => {
        const cutoffMs = EARLY_MS + HOUR;
        await writeWithJobs(
          lxd6,
          operation('left', EARLY_MS, 'gone'),
          operation('failed', EARLY_MS, 'gone', { status_code: 400 }),
          operation('lasting', EARLY_MS, 'web'),
          operation('later', cutoffMs + 1, 'gone'),
        );
        const cutoff = { kind: 'short-lived-cutoff', id: 'prod', atMs: cutoffMs, untilMs: null, body: {} };
        valueOf(await store.putRecords([cutoff], NOW_MS));
        await limitTo(0.9);
        expect(await operationIds()).toEqual(['failed', 'lasting', 'later']);
      });
    });

    test('keeps the jobs of an incident, but not all that ran while it was open', async () => {
      await writeWithJobs(brief);
      const body = {
        incident: 'one',
        endedAtMs: NOW_MS,
        members: [],
        instances: { problem: ['job-2'] },
        titled: null,
        pastTitle: null,
      };
      const impact = { kind: IMPACT_KIND, id: 'one', atMs: NOW_MS, untilMs: null, body };
      valueOf(await store.putRecords([...incidentRecords(incident(EARLY_MS + 1, 'job-1')), impact], NOW_MS));
      await limitTo(0.9);
      expect(await Promise.all(['a', 'job-1', 'job-2', 'job-3'].map(rowsOf))).toEqual([
        WHOLE,
        WHOLE,
        WHOLE,
        NONE,
      ]);
    });

    test('then cuts all kinds at one time, before which nothing reads as recorded', async () => {
      const times = Array.from({ length: 72 }, (_, hour) => DAY_0 + hour * HOUR);
      const recent = instance('recent', NOW_MS - 2 * HOUR, MINUTE);
      const content = {
        facts: [...recent.facts, ...times.map((atMs) => fact('node-1', atMs, padding(40_000), 'hardware'))],
        changes: times.map((atMs, index) => change(index + 1, atMs)),
        occurrences: [...recent.occurrences, ...times.map((atMs) => lifecycle(atMs, 'web'))],
        samples: times.map((atMs) => sample(atMs)),
        usage: times.map((atMs) => usageSample(atMs)),
      };
      valueOf(await store.write(batch(1, NOW_MS, content)));
      const maxBytes = await limitTo(0.6);
      const share = valueOf(await store.usedBytes()) / maxBytes;
      expect(share).toBeLessThanOrEqual(1);
      expect(share).toBeGreaterThan(0.9);
      const firstMs = valueOf(await store.last('prod'))?.firstMs ?? 0;
      const { length } = times.filter((atMs) => atMs >= firstMs);
      expect(valueOf(await store.changes(EVERYTHING)).items).toHaveLength(length);
      expect([(await rowsOf('web')).events, await rowsOf('recent')]).toEqual([length, WHOLE]);
      const usage = valueOf(await store.usage(EVERYTHING)).items;
      expect(usage).toHaveLength(times.filter((atMs) => atMs + HOUR > firstMs).length);
      // The coarsest metrics are stored in whole days.
      const days = valueOf(await store.samples({ ...EVERYTHING, fromMs: DAY_0, toMs: NOW_MS, stepMs: DAY }));
      expect(days.map(({ atMs }) => atMs)).toEqual([DAY_0 + DAY, DAY_0 + 2 * DAY]);
      expect([(await momentAt(firstMs - 1)).state, (await momentAt(firstMs)).state]).toEqual([
        'before',
        'recorded',
      ]);
    });

    test('keeps the renames of members until they expire with the incidents before them', async () => {
      const atMs = NOW_MS - 4 * HOUR;
      const renamed = change(1, atMs, { kind: 'member-renamed', member: 'b', before: 'a', after: 'b' });
      valueOf(await store.write(batch(1, atMs, { changes: [renamed, change(2, atMs)] })));
      valueOf(await store.write(batch(2, NOW_MS, { changes: [change(3, NOW_MS)] })));
      const ids = async () => valueOf(await store.changes(EVERYTHING)).items.map(({ id }) => id);
      await limitTo(0);
      expect(await ids()).toEqual([3, 1]);
      await runUpkeep(store, NOW_MS + DEFAULT_RETENTION.changesMs);
      expect(await ids()).toEqual([3]);
    });

    test('keeps incidents, notes, the audit log, the current state and the last hour at any limit', async () => {
      const atMs = NOW_MS - 4 * HOUR;
      const facts = [fact('node-1', atMs, 1), fact('node-1', atMs + 1, 2)];
      const changes = [change(1, atMs), change(2, atMs)];
      const usage = [usageSample(atMs), usageSample(NOW_MS - HOUR)];
      valueOf(await store.write(batch(1, NOW_MS, { facts, changes, usage })));
      valueOf(await store.putRecords(incidentRecords(incident(DAY_0, 'web')), NOW_MS));
      valueOf(
        await store.addNote('prod', {
          fromMs: atMs,
          toMs: null,
          text: 'A cable.',
          author: null,
          createdAtMs: atMs,
          editedAtMs: atMs,
        }),
      );
      valueOf(
        await store.addAudit({ atMs, kind: 'log-in', name: 'ana', by: 'account', address: '', detail: null }),
      );
      await limitTo(0);
      expect(valueOf(await store.size()).rows).toMatchObject({ facts: 1, changes: 1, notes: 1, audit: 1 });
      expect(valueOf(await store.lastChangeId())).toBe(2);
      expect(valueOf(await store.records({ kinds: [INCIDENT_KIND] })).items).toHaveLength(1);
      expect(valueOf(await store.at('prod', ['member'], NOW_MS))).toEqual(facts.slice(1));
      expect(valueOf(await store.usage(EVERYTHING)).items).toMatchObject([{ atMs: NOW_MS - HOUR }]);
    });
  });
}
