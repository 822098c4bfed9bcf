/** Tests of the size limit, which SQLite and PostgreSQL must both pass. */

import { randomBytes } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { snapshotOf } from '../../domain/testing/snapshots.ts';
import type { StoreLocation } from '../location/location.ts';
import { openStore, readHistory } from '../open.ts';
import { incidentRecords } from '../read/incidents.ts';
import { createHistoryReader } from '../read/reader.ts';
import { checkLists } from '../sql/check/check-lists.ts';
import type { Fact, HistoryStore, Json, NewOccurrence } from '../store.ts';
import { IMPACT_KIND, INCIDENT_KIND, type PastIncident } from '../stored/incident-records.ts';
import { DEFAULT_RETENTION } from '../upkeep/retention.ts';
import { readSize } from '../upkeep/size.ts';
import { DAY, DAY_0, HOUR, MINUTE, batch, change, fact, lifecycle, sample, usageSample } from './batches.ts';
import { runUpkeep, valueOf } from './store-suite.ts';

const NOW_MS = DAY_0 + 3 * DAY;
const EARLY_MS = DAY_0 + HOUR;
const KINDS = ['instance@node-1', 'instance@node-2'] as const;
const EVERYTHING = { cluster: 'prod', fromMs: 0, toMs: NOW_MS + 1, limit: 10_000 };

type Rows = { facts: Fact[]; occurrences: NewOccurrence[] };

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
      valueOf(await store.write(batch(1, NOW_MS, { facts, occurrences, usage: [usageSample(DAY_0)] })));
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
