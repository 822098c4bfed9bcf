import { readFile, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { makeApp } from '#testing/app.ts';
import { RELEASES, type Release, readReleased, readReleasedJson } from '#testing/released.ts';
import { openTokens } from '../auth/tokens.ts';
import { firstSnapshot } from '../cluster/state/snapshot.ts';
import { type Holding, StorageBreakdown } from '../wire/breakdown.ts';
import { IncidentsResponse } from '../wire/incident.ts';
import { type InstanceSpan, InstanceSpans } from '../wire/instance-history.ts';
import { ProblemRecord } from '../wire/problem.ts';
import { ReviewResponse } from '../wire/review.ts';
import { createHistoryReader } from './read/reader.ts';
import { readResumeState } from './resume/resume-state.ts';
import { restoreSnapshot } from './resume/saved-state.ts';
import { headerLine } from './sql/exported.ts';
import { SCHEMA_VERSION } from './sql/migrations.ts';
import { openSqlite } from './sqlite.ts';
import type { UnreadableRow } from './stored/read.ts';
import { StoredWatchChoice, WATCH_CHOICE_KIND } from './stored/watch-choice.ts';
import { withoutAddedFacts } from './testing/added-facts.ts';
import { inLayoutsOf } from './testing/released-layouts.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';
import { valueOf } from './testing/store-suite.ts';
import { backUp } from './transfer/backup.ts';
import { exportHistory } from './transfer/export.ts';
import { importHistory } from './transfer/import.ts';
import { checkHistory } from './upkeep/check.ts';
import { readSize } from './upkeep/size.ts';

const CLUSTER = { key: 'lxd', name: 'lxd', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };
const API = '/api/clusters/lxd';
const RANGES: Record<Release, string> = {
  '2bff5bf': 'from=2026-12-18T04:27:00Z&to=2026-12-18T04:37:20Z',
  '7a671a7c': 'from=2026-12-26T15:05:19.124Z&to=2026-12-26T15:12:19.124Z',
  d0e21adf: 'from=2026-12-27T06:39:01.134Z&to=2026-12-27T06:43:29.851Z',
  f3474e7a: 'from=2026-12-28T06:50:55.064Z&to=2026-12-28T06:54:50.197Z',
  '311a6a95': 'from=2026-12-29T17:47:18.021Z&to=2026-12-29T17:51:13.919Z',
  '9c907bd6': 'from=2026-12-30T09:39:59.022Z&to=2026-12-30T09:48:09.364Z',
  '9add86ba': 'from=2026-12-31T11:49:41.377Z&to=2026-12-31T11:58:26.285Z',
  aa509cd3: 'from=2027-01-01T02:29:59.715Z&to=2027-01-01T02:37:41.212Z',
  f6ef6b6d: 'from=2027-01-01T21:00:05.515Z&to=2027-01-01T21:25:22.605Z',
  '7e40f418': 'from=2027-01-03T02:08:23.619Z&to=2027-01-03T02:20:34.913Z',
  '97c83fe0': 'from=2027-01-03T13:27:39.457Z&to=2027-01-04T15:40:26.987Z',
  '8cd2c220': 'from=2027-01-04T09:35:23.769Z&to=2027-01-05T11:49:20.927Z',
  '1f0b1b14': 'from=2027-01-07T09:20:27.784Z&to=2027-01-08T07:01:11.279Z',
};

const text = z.string();
const texts = z.array(text);
const textOrNull = text.nullable();
const row = z.record(text, z.unknown());
const rows = z.array(row);

const ExpectedHistory = z.object({
  moments: z.array(
    z.object({
      at: text,
      level: text,
      /** By member name: status, roles, probe state, groups, description. */
      members: z.record(text, z.tuple([text, texts, text, texts, text])),
    }),
  ),
  /** ID, time, kind, member, before, after. */
  changes: z.array(z.tuple([z.number(), z.number(), text, textOrNull, textOrNull, textOrNull])),
  /** Up to 1.8.0, a note is its start, end and text. */
  notes: z.array(
    z.union([
      z
        .tuple([z.number(), z.number().nullable(), text])
        .transform(([fromMs, toMs, body]) => ({ fromMs, toMs, text: body })),
      z.looseObject({ revisions: rows }).transform(({ revisions: _revisions, ...note }) => note),
    ]),
  ),
});

/** Expected responses by URL. They are matched as subsets, because later versions may add fields. */
type Responses = Record<string, object>;

function historyResponses(
  release: Release,
  expected = readReleasedJson('expected.json', release),
  api = API,
): Responses {
  const { moments, changes, notes } = ExpectedHistory.parse(expected);
  const responses: Responses = {
    [`${api}/changes?${RANGES[release]}&limit=1000`]: {
      changes: changes.map(([id, atMs, kind, member, before, after]) => ({
        id,
        atMs,
        kind,
        member,
        before,
        after,
      })),
    },
    [`${api}/notes?${RANGES[release]}`]: { notes },
  };
  for (const { at, level, members } of moments) {
    const listed = Object.entries(members).map(
      ([server_name, [status, roles, state, groups, description]]) => ({
        server_name,
        status,
        roles,
        probe: { state },
        groups,
        description,
      }),
    );
    responses[`${api}?at=${at}`] = { verdict: { level }, snapshot: { members: listed } };
  }
  return responses;
}

let scratch: Scratch;
beforeAll(async () => {
  scratch = await makeScratch();
});
afterAll(() => scratch.dispose());

/** Exports of formats 3 and 4 did not name their format. */
const withoutOldFormat = (exported: string): string => exported.replace(/,"storeFormat":[34]\}/, '}');

let copies = 0;
async function copyStore(release: Release): Promise<string> {
  const path = scratch.path(`${release}-${copies++}.db`);
  await writeFile(path, readReleased('rollcall.db', release));
  return path;
}

async function importStore(release: Release): Promise<string> {
  const path = scratch.path(`${release}-${copies++}.db`);
  const lines = createInterface({ input: Readable.from(readReleased('history.jsonl', release)) });
  valueOf(await importHistory(path, lines));
  return path;
}

async function exportLines(path: string): Promise<string[]> {
  const chunks: string[] = [];
  valueOf(await exportHistory(path, async (lines) => void chunks.push(lines)));
  return chunks.join('').split('\n');
}

/** The conversion adds this to the only edit of a limit that a release before 1.7 has stored. */
const ADDED_DIFFERENCE = { key: 'limits.memory', kind: 'changed', before: '2GiB', after: '4GiB' };

function withoutAddedEdit(exported: string, release: Release): string {
  if (release !== '7e40f418') return exported;
  const { key, before, after } = ADDED_DIFFERENCE;
  const field = JSON.stringify(`,"edit":${JSON.stringify({ differences: [ADDED_DIFFERENCE] })}`).slice(1, -1);
  return exported.replace(field, '').replace(` ${key} ${before} → ${after}`.toLowerCase(), '');
}

/** Requests the URLs with the clock set to the end of the recording. Fails if any stored row is unreadable. */
async function responsesFrom(
  path: string,
  urls: readonly string[],
  key = CLUSTER.key,
): Promise<Record<string, unknown>> {
  const store = valueOf(await openSqlite(path));
  const endMs = valueOf(await store.last(key))?.atMs ?? 0;
  const now = () => endMs;
  const empty = (atMs: number) => firstSnapshot({ ...CLUSTER, key, name: key }, atMs);
  const unreadable: UnreadableRow[] = [];
  const onUnreadable = (skipped: readonly UnreadableRow[]) => void unreadable.push(...skipped);
  const history = createHistoryReader({
    store,
    cluster: key,
    empty,
    runningOperations: () => [],
    onUnreadable,
    now,
  });
  const tokens = await openTokens({ store, onError: () => {}, now });
  const app = await makeApp({ snapshots: [empty(endMs)], partsOf: () => ({ history }), store, tokens, now });
  const responses: Record<string, unknown> = {};
  for (const url of urls) responses[url] = (await app.inject(url)).json();
  await app.close();
  await store.close();
  expect(unreadable).toEqual([]);
  return responses;
}

async function expectResponses(path: string, expected: Responses, key = CLUSTER.key): Promise<void> {
  expect(await responsesFrom(path, Object.keys(expected), key)).toMatchObject(expected);
}

const SOURCES = [
  ['store', copyStore],
  ['export', importStore],
] as const;

it('keeps the stored notice about the ZFS cache of 9add86ba just after Rollcall stopped', async () => {
  await expectResponses(await copyStore('9add86ba'), {
    [`${API}?at=2026-12-31T11:57:52Z`]: {
      moment: { state: 'blind' },
      verdict: {
        level: 'ok',
        reasons: expect.arrayContaining([expect.objectContaining({ code: 'memory-full' })]),
      },
    },
  });
});

describe.each(RELEASES)('%s', (release) => {
  it.each(SOURCES)('reads member states, changes and notes from the %s', async (_source, open) => {
    await expectResponses(await open(release), historyResponses(release));
  });

  it.each([false, true])('exports all rows of the released export (migrated: %s)', async (isMigrated) => {
    const path = await copyStore(release);
    if (isMigrated) await valueOf(await openSqlite(path)).close();
    const chunks: string[] = [];
    valueOf(await exportHistory(path, async (lines) => void chunks.push(lines), { withTokens: true }));
    // Released exports lack these tables, so the row count in the footer differs too. A migration changes the header.
    const comparable = (exported: string): string[] =>
      exported
        .split('\n')
        .map(isMigrated ? inLayoutsOf(readReleased('history.jsonl', release)) : (line) => line)
        .slice(isMigrated ? 1 : 0)
        // The migration rewrites the rows that have a secret, so only their IDs count.
        .map((line) =>
          isMigrated && /planted-|\[hidden|server_name.*"user\./.test(line)
            ? line.split(',', 2).join()
            : line,
        )
        .filter((line) => !/^\{"(?:rows"|table":"(?:access_endings|displays|records)")/.test(line));
    const released = readReleased('history.jsonl', release).toString();
    const exported = isMigrated
      ? withoutAddedFacts(withoutAddedEdit(chunks.join(''), release), released)
      : withoutOldFormat(chunks.join(''));
    expect(comparable(exported)).toEqual(comparable(released));
  });

  it('checks, measures and backs up the store without changing it', async () => {
    const path = await copyStore(release);
    expect(valueOf(await checkHistory(path))).toEqual([]);
    const { rows: counts } = valueOf(await readSize(path));
    valueOf(await backUp(path, `${path}.backup`));
    expect(valueOf(await readSize(`${path}.backup`)).rows).toEqual(counts);
    expect((await readFile(path)).equals(readReleased('rollcall.db', release))).toBe(true);
  });
});

describe('2bff5bf', () => {
  it.each(SOURCES)('returns the same API responses from the %s', async (_source, open) => {
    const expected = z.record(text, row).parse(readReleasedJson('answers.json', '2bff5bf'));
    await expectResponses(await open('2bff5bf'), expected);
  });

  it('finds a stored change by text search', async () => {
    const store = valueOf(await openSqlite(await copyStore('2bff5bf')));
    const range = { cluster: CLUSTER.key, fromMs: 0, toMs: Date.parse('2027-01-01T00:00:00Z') };
    const { items } = valueOf(await store.changes({ ...range, text: 'unreachable', limit: 100 }));
    await store.close();
    expect(items).toContainEqual(
      expect.objectContaining({ kind: 'answering', member: 'node-1', after: 'silent' }),
    );
  });
});

describe.each(['7a671a7c', 'd0e21adf', '9c907bd6'] as const)('%s', (release) => {
  const range = RANGES[release];
  const expected = z
    .object({
      noteRevisions: rows,
      alerts: rows,
      silences: rows,
      actions: rows,
      actionEvents: rows,
      audit: rows,
      tokens: rows,
      displays: rows,
    })
    .parse(readReleasedJson('expected.json', release));

  it.each(SOURCES)('reads note revisions and the audit log from the %s', async (_source, open) => {
    await expectResponses(await open(release), {
      [`${API}/notes/1/revisions`]: { revisions: expected.noteRevisions },
      [`/api/audit?${range}`]: { entries: expected.audit },
    });
  });

  it.each(SOURCES)('reads action events from the %s', async (_source, open) => {
    const url = `${API}/events?${range}&limit=1000`;
    const responses = await responsesFrom(await open(release), [url]);
    const { events } = z.object({ events: rows }).parse(responses[url]);
    expect(events.filter(({ kind }) => kind === 'action')).toMatchObject(expected.actionEvents);
  });

  it('reads alerts, silences, actions, tokens and display links from the store', async () => {
    // The field `keys` is not part of the documented API.
    const alerts = expected.alerts.map(({ keys: _keys, ...alert }) => alert);
    await expectResponses(await copyStore(release), {
      '/api/alerts': { alerts, silences: expected.silences },
      [`${API}/actions`]: { runs: expected.actions },
      '/api/tokens': { tokens: expected.tokens },
      '/api/displays': { displays: expected.displays },
    });
  });
});

describe.each(['7a671a7c', 'd0e21adf'] as const)('%s', (release) => {
  it('accepts the stored tokens, except the revoked one', async () => {
    const { throwAway } = z
      .object({ throwAway: z.object({ tokens: z.record(text, text) }) })
      .parse(readReleasedJson('expected.json', release));
    const store = valueOf(await openSqlite(await copyStore(release)));
    const tokens = await openTokens({ store, onError: () => {}, now: () => Date.parse('2027-01-01') });
    const accepted = Object.entries(throwAway.tokens).flatMap(([name, secret]) =>
      tokens.identifyApiToken(secret) === null ? [] : name,
    );
    await store.close();
    expect(accepted).toEqual(['prometheus', 'scripts']);
  });
});

describe('d0e21adf', () => {
  const { incidents } = z
    .object({ incidents: z.array(z.looseObject({ id: text })) })
    .parse(readReleasedJson('expected.json', 'd0e21adf'));

  it.each(SOURCES)('reads incidents from the %s', async (_source, open) => {
    const responses: Responses = {
      '/api/incidents': { items: incidents.map(({ id }) => ({ id })) },
    };
    for (const incident of incidents) {
      // An export changes the queued delivery of the open incident, which `stored-alerts.test.ts` covers.
      if (incident['endedAtMs'] !== null) responses[`/api/incidents/${incident.id}`] = incident;
    }
    await expectResponses(await open('d0e21adf'), responses);
  });

  it.each(SOURCES)('resumes the open outage from the %s with its start', async (_source, open) => {
    const store = valueOf(await openSqlite(await open('d0e21adf')));
    const state = valueOf(await readResumeState(store, CLUSTER.key));
    await store.close();
    expect(restoreSnapshot(firstSnapshot(CLUSTER, Date.parse('2027-01-01')), state).problems).toContainEqual(
      expect.objectContaining({
        key: 'member-down/node-2',
        since: { atMs: 1_798_353_780_276, witnessed: true },
      }),
    );
  });

  it('migrates the store to format 14 and keeps a copy of format 4', async () => {
    const path = await copyStore('d0e21adf');
    await valueOf(await openSqlite(path)).close();
    const [header, ...lines] = (await exportLines(path)).map(
      inLayoutsOf(readReleased('history.jsonl', 'd0e21adf')),
    );
    expect(header).toBe('{"rollcall":"history","format":1,"storeFormat":14}');
    const released = readReleased('history.jsonl', 'd0e21adf').toString().split('\n');
    // The footer counts the added rows too.
    const kept = withoutAddedFacts(lines.slice(0, -2).join('\n'), released.join('\n'));
    expect(kept.split('\n')).toEqual(released.slice(1, -2));
    expect(await exportLines(`${path}.format-4`)).toEqual(released.with(0, headerLine(4)));
  });
});

describe.each(['d0e21adf', '9c907bd6'] as const)('%s', (release) => {
  const expected = z
    .object({
      maintenance: z.array(z.looseObject({ id: text })),
      instanceProblems: z.record(text, rows),
      instanceUsage: z.record(text, rows),
      instanceSeries: z.object({ at: text, response: row }),
    })
    .parse(readReleasedJson('expected.json', release));

  it.each(SOURCES)('reads maintenance runs from the %s', async (_source, open) => {
    const responses = expected.maintenance.map((run) => [`${API}/maintenance/${run.id}`, run] as const);
    await expectResponses(await open(release), Object.fromEntries(responses));
  });

  it.each(SOURCES)('reads the problems and usage of instances from the %s', async (_source, open) => {
    const series = expected.instanceSeries;
    const responses: Responses = {
      [`${API}/projects/default/instances/wiki-1/series?range=hour&at=${series.at}`]: series.response,
    };
    for (const [at, instanceProblems] of Object.entries(expected.instanceProblems))
      if (instanceProblems.length > 0) responses[`${API}?at=${at}`] = { snapshot: { instanceProblems } };
    for (const [at, value] of Object.entries(expected.instanceUsage))
      responses[`${API}/instance-usage?at=${at}`] = { value };
    await expectResponses(await open(release), responses);
  });
});

const IncidentSearch = z.object({ incidentSearch: z.record(text, texts) });

const searchResponses = (idsByName: Record<string, string[]>): Responses =>
  Object.fromEntries(
    Object.entries(idsByName).map(([name, ids]) => [
      `/api/incidents?q=${name}`,
      { items: ids.map((id) => ({ id })) },
    ]),
  );

it.each(SOURCES)('finds the incidents of f3474e7a in the %s by what they affected', async (_source, open) => {
  const { incidentSearch } = IncidentSearch.parse(readReleasedJson('expected.json', 'f3474e7a'));
  await expectResponses(await open('f3474e7a'), searchResponses(incidentSearch));
});

const RecordedOutages = z.object({
  range: z.object({ from: text }),
  incidents: z.array(
    z.object({
      id: text,
      severity: text,
      startedAtMs: z.number(),
      endedAtMs: z.number().nullable(),
      acknowledgment: row.nullable(),
      problems: rows,
      history: rows,
    }),
  ),
  instanceSpans: z.object({ to: text, response: row }),
  availability: z.object({
    at: text,
    response: z.object({ ranges: z.array(z.looseObject({ cluster: row, members: z.record(text, row) })) }),
  }),
});

describe('9c907bd6', () => {
  const expected = RecordedOutages.parse(readReleasedJson('expected.json', '9c907bd6'));

  it.each(SOURCES)('reads the incidents, including the open one, from the %s', async (_source, open) => {
    const responses = expected.incidents.map(
      (incident) => [`/api/incidents/${incident.id}`, incident] as const,
    );
    await expectResponses(await open('9c907bd6'), Object.fromEntries(responses));
  });

  it.each(SOURCES)(
    'finds the incidents in the %s, and the Ceph incident by its instances',
    async (_source, open) => {
      const { incidentSearch } = IncidentSearch.parse(readReleasedJson('expected.json', '9c907bd6'));
      // The release stored this incident's impact without instances, so its search did not find it.
      const ceph = 'e2d1aea1de195424';
      for (const name of ['queue-1', 'shop-1']) incidentSearch[name]?.unshift(ceph);
      await expectResponses(await open('9c907bd6'), searchResponses(incidentSearch));
    },
  );

  it.each(SOURCES)('reads the spans of instances from the %s', async (_source, open) => {
    const { range, instanceSpans } = expected;
    const url = `${API}/instance-spans?from=${range.from}&to=${instanceSpans.to}`;
    const Spans = z.object({ instances: z.array(z.looseObject({ spans: rows })) });
    // The release counted the time between the last reading and a host's failure as up. It is unknown.
    const comparable = (response: unknown) =>
      Spans.parse(response).instances.map((instance) => ({
        ...instance,
        spans: instance.spans
          .filter(({ condition }) => condition !== 'unknown')
          .map((span) =>
            span['condition'] === 'up' && span['member'] === 'node-3' ? { ...span, toMs: null } : span,
          ),
      }));
    const responses = await responsesFrom(await open('9c907bd6'), [url]);
    expect(comparable(responses[url])).toMatchObject(comparable(instanceSpans.response));
  });

  it.each(SOURCES)('reads the availability from the %s', async (_source, open) => {
    const { at, response } = expected.availability;
    // The release counted the Ceph outage against the database.
    const ranges = response.ranges.map((range) => ({ ...range, cluster: { ...range.cluster, up: 1 } }));
    await expectResponses(await open('9c907bd6'), { [`${API}/uptime?at=${at}`]: { ranges } });
  });

  it("does not count a frozen instance as an outage of Ceph's incident", async () => {
    const [path, list] = [await copyStore('9c907bd6'), `/api/incidents?${RANGES['9c907bd6']}`];
    const { items } = IncidentsResponse.parse((await responsesFrom(path, [list]))[list]);
    const url = `${API}/review?incident=${items.find(({ title }) => title.includes('Ceph'))?.id}`;
    const { facts, lanes } = ReviewResponse.parse((await responsesFrom(path, [url]))[url]);
    expect(facts?.longestOutage?.value).toBe('The cluster');
    expect(lanes.find(({ subject }) => subject.name === 'queue-1')).toMatchObject({
      bars: [{ state: 'degraded' }],
    });
  });
});

describe.each(['9add86ba', 'f6ef6b6d'] as const)('%s', (release) => {
  const range = RANGES[release];
  const expected = z
    .object({
      ...RecordedOutages.shape,
      ...IncidentSearch.shape,
      problemDetails: z.record(text, row),
      maintenance: z.array(z.looseObject({ id: text })),
      noteRevisions: rows,
      audit: rows,
      alerts: rows,
      silences: rows,
      tokens: rows,
      displays: rows,
    })
    .parse(readReleasedJson('expected.json', release));

  it.each(SOURCES)('reads and finds the incidents in the %s', async (_source, open) => {
    await expectResponses(await open(release), {
      ...Object.fromEntries(expected.incidents.map((each) => [`/api/incidents/${each.id}`, each])),
      ...searchResponses(expected.incidentSearch),
    });
  });

  it('reads the parameters and bounds of problems', async () => {
    const View = z.object({ snapshot: z.object({ problems: z.array(z.looseObject({ key: text })) }) });
    const urls = Object.keys(expected.problemDetails).map((at) => `${API}?at=${at}`);
    const problems = Object.values(await responsesFrom(await copyStore(release), urls)).map((view) =>
      Object.fromEntries(View.parse(view).snapshot.problems.map((each) => [each.key, each])),
    );
    expect(problems).toMatchObject(Object.values(expected.problemDetails));
  });

  it('reads the alerts and what operators did', async () => {
    const { maintenance, noteRevisions, audit, alerts, silences, tokens, displays } = expected;
    await expectResponses(await copyStore(release), {
      ...Object.fromEntries(maintenance.map((run) => [`${API}/maintenance/${run.id}`, run])),
      [`${API}/notes/1/revisions`]: { revisions: noteRevisions },
      [`/api/audit?${range}`]: { entries: audit },
      '/api/alerts': { alerts, silences },
      '/api/tokens': { tokens },
      '/api/displays': { displays },
    });
  });
});

/** These releases drew an instance as down with its host until the next reading, past the end of its own downtime. */
function endingWithDowntime(response: unknown) {
  const { instances, ...rest } = InstanceSpans.parse(response);
  const corrected = instances.map(({ spans: released, ...instance }) => {
    const spans: InstanceSpan[] = [];
    for (const span of released) {
      const [last, endMs] = [spans.at(-1), span.downtime?.endedAtMs ?? span.toMs];
      const { member, state, status } = span;
      if (span.downWithHost && endMs < span.toMs)
        spans.push(
          { ...span, toMs: endMs },
          { fromMs: endMs, toMs: span.toMs, member, state, status, condition: 'unknown' },
        );
      else if (last?.condition === 'unknown' && span.condition === 'unknown' && last.member === member)
        last.toMs = span.toMs;
      else spans.push(span);
    }
    return { ...instance, spans };
  });
  return { ...rest, instances: corrected };
}

describe('9add86ba', () => {
  const expected = RecordedOutages.parse(readReleasedJson('expected.json', '9add86ba'));

  it.each(SOURCES)('reads the spans and the availability from the %s', async (_source, open) => {
    const { instanceSpans: spans, availability } = expected;
    // The release counted node-3 as up for the 1,997 ms in which it was shutting down and still responded.
    const up = expect.closeTo((397_370 - 1997) / 413_183, 10);
    const ranges = availability.response.ranges.map(({ members, ...rest }) => ({
      ...rest,
      members: { ...members, 'node-3': { ...members['node-3'], up } },
    }));
    await expectResponses(await open('9add86ba'), {
      [`${API}/instance-spans?from=${expected.range.from}&to=${spans.to}`]: endingWithDowntime(
        spans.response,
      ),
      [`${API}/uptime?at=${availability.at}`]: { ranges },
    });
  });
});

describe('aa509cd3', () => {
  const expected = z
    .object({ ...RecordedOutages.shape, ...IncidentSearch.shape })
    .parse(readReleasedJson('expected.json', 'aa509cd3'));

  it.each(SOURCES)('reads and finds the incidents in the %s', async (_source, open) => {
    // The release omitted the upgraded members and their instances from the upgrade's incident.
    const search = { ...expected.incidentSearch };
    for (const name of ['node-3', 'api-1', 'ldap-1'])
      search[name] = ['7bf8dc7a1301341d', ...(search[name] ?? [])];
    await expectResponses(await open('aa509cd3'), {
      ...Object.fromEntries(expected.incidents.map((each) => [`/api/incidents/${each.id}`, each])),
      ...searchResponses(search),
    });
  });

  it.each(SOURCES)('reads the spans and the availability from the %s', async (_source, open) => {
    const { instanceSpans: spans, availability, range } = expected;
    await expectResponses(await open('aa509cd3'), {
      [`${API}/instance-spans?from=${range.from}&to=${spans.to}`]: endingWithDowntime(spans.response),
      [`${API}/uptime?at=${availability.at}`]: availability.response,
    });
  });
});

const including = (items: object[]): unknown =>
  expect.arrayContaining(items.map((item) => expect.objectContaining(item)));

describe('f6ef6b6d', () => {
  const expected = RecordedOutages.extend({
    frames: z.record(text, row),
    upgradeRoles: z.record(text, row),
    failedStarts: z.record(text, row),
    backupFailures: z.record(text, rows),
    trails: z.object({ to: text, response: z.object({ members: row }) }),
  }).parse(readReleasedJson('expected.json', 'f6ef6b6d'));

  it.each(SOURCES)('reads the spans, the trails and the availability from the %s', async (_source, open) => {
    const { instanceSpans: spans, trails, availability, range } = expected;
    await expectResponses(await open('f6ef6b6d'), {
      [`${API}/instance-spans?from=${range.from}&to=${spans.to}`]: spans.response,
      [`${API}/trails?from=${range.from}&to=${trails.to}`]: trails.response,
      [`${API}/uptime?at=${availability.at}`]: availability.response,
    });
  });

  it.each(SOURCES)(
    'reads the upgrade, failed starts and failed backups from the %s',
    async (_source, open) => {
      const responses: Responses = {};
      for (const [at, frame] of Object.entries(expected.frames)) {
        const roles = Object.entries(expected.upgradeRoles[at] ?? {});
        const members = including(roles.map(([server_name, upgrade]) => ({ server_name, upgrade })));
        const starts = Object.values(expected.failedStarts[at] ?? {}).map((failedStart) => ({ failedStart }));
        responses[`${API}?at=${at}`] = {
          snapshot: { ...frame, members, ...(starts.length > 0 && { instanceProblems: including(starts) }) },
        };
      }
      for (const [key, events] of Object.entries(expected.backupFailures)) {
        const url = `${API}/projects/${key.replace('/', '/instances/')}?at=${expected.availability.at}`;
        responses[url] = { events: including(events) };
      }
      await expectResponses(await open('f6ef6b6d'), responses);
    },
  );
});

describe('7e40f418', () => {
  const expected = RecordedOutages.omit({ instanceSpans: true })
    .extend({
      earlier: z.record(text, row),
      frames: z.record(text, row),
      upgradeRoles: z.record(text, row),
      maintenance: z.array(z.looseObject({ id: text })),
      audit: rows,
      alerts: rows,
      silences: rows,
      tokens: rows,
      displays: rows,
    })
    .parse(readReleasedJson('expected.json', '7e40f418'));

  it.each(SOURCES)(
    'reads the incidents, their earlier ones and the availability from the %s',
    async (_source, open) => {
      const { incidents, earlier, availability } = expected;
      const responses: Responses = { [`${API}/uptime?at=${availability.at}`]: availability.response };
      for (const incident of incidents) responses[`/api/incidents/${incident.id}`] = incident;
      for (const [id, response] of Object.entries(earlier))
        responses[`/api/incidents/${id}/earlier`] = response;
      await expectResponses(await open('7e40f418'), responses);
    },
  );

  it.each(SOURCES)('reads the changed limit of an edit from the %s', async (_source, open) => {
    const event = expect.objectContaining({ edit: { differences: [ADDED_DIFFERENCE] } });
    await expectResponses(await open('7e40f418'), {
      [`${API}/events?${RANGES['7e40f418']}&limit=1000`]: { events: including([{ id: 28, event }]) },
    });
  });

  it.each(SOURCES)('reads the upgrade that left a member behind from the %s', async (_source, open) => {
    const responses: Responses = {};
    for (const [at, frame] of Object.entries(expected.frames)) {
      const roles = Object.entries(expected.upgradeRoles[at] ?? {});
      const members = including(roles.map(([server_name, upgrade]) => ({ server_name, upgrade })));
      responses[`${API}?at=${at}`] = { snapshot: { ...frame, members } };
    }
    await expectResponses(await open('7e40f418'), responses);
  });

  it('reads the alerts and what operators did', async () => {
    const { maintenance, audit, alerts, silences, tokens, displays } = expected;
    await expectResponses(await copyStore('7e40f418'), {
      ...Object.fromEntries(maintenance.map((run) => [`${API}/maintenance/${run.id}`, run])),
      [`/api/audit?${RANGES['7e40f418']}`]: { entries: audit },
      '/api/alerts': { alerts, silences },
      '/api/tokens': { tokens },
      '/api/displays': { displays },
    });
  });
});

describe('97c83fe0', () => {
  const expected = z
    .object({
      incidents: z.array(z.looseObject({ id: text })),
      earlier: z.record(text, row),
      availability: RecordedOutages.shape.availability,
      edits: z.array(z.looseObject({ id: z.number() })),
      reviews: z.record(text, z.object({ earlierChanges: z.array(z.object({ atMs: z.number() })) })),
      audit: rows,
      alerts: rows,
      silences: rows,
      tokens: rows,
      displays: rows,
    })
    .parse(readReleasedJson('expected.json', '97c83fe0'));

  it.each(SOURCES)(
    'reads the incidents, their earlier ones and the availability from the %s',
    async (_source, open) => {
      const { incidents, earlier, availability } = expected;
      const responses: Responses = { [`${API}/uptime?at=${availability.at}`]: availability.response };
      for (const incident of incidents) responses[`/api/incidents/${incident.id}`] = incident;
      for (const [id, response] of Object.entries(earlier))
        responses[`/api/incidents/${id}/earlier`] = response;
      await expectResponses(await open('97c83fe0'), responses);
    },
  );

  it.each(SOURCES)(
    'reads the edits, and lists them before the incidents, from the %s',
    async (_source, open) => {
      const events = expected.edits.map(({ id, ...event }) =>
        expect.objectContaining({ id, event: expect.objectContaining(event) }),
      );
      const responses: Responses = {
        [`${API}/events?${RANGES['97c83fe0']}&limit=1000`]: { events: expect.arrayContaining(events) },
      };
      for (const [id, { earlierChanges }] of Object.entries(expected.reviews))
        responses[`${API}/review?incident=${id}`] = { earlierChanges };
      await expectResponses(await open('97c83fe0'), responses);
    },
  );

  it('reads the alerts and what operators did', async () => {
    const { audit, alerts, silences, tokens, displays } = expected;
    await expectResponses(await copyStore('97c83fe0'), {
      [`/api/audit?${RANGES['97c83fe0']}`]: { entries: audit },
      '/api/alerts': { alerts, silences },
      '/api/tokens': { tokens },
      '/api/displays': { displays },
    });
  });
});

/** Like `including`, but nested objects may have further fields too. */
function containing(items: readonly object[]): unknown {
  const subset = (item: object): unknown =>
    Object.getPrototypeOf(item) === Object.prototype
      ? expect.objectContaining(
          Object.fromEntries(
            Object.entries(item).map(([key, value]) => [
              key,
              value instanceof Object ? subset(value) : value,
            ]),
          ),
        )
      : item;
  return expect.arrayContaining(items.map(subset));
}

describe('8cd2c220', () => {
  const byTime = z.record(text, z.record(text, row));
  const points = z.array(z.tuple([z.number(), z.number()]));
  const expected = z
    .object({
      incidents: z.array(z.looseObject({ id: text })),
      limits: byTime,
      usage: byTime,
      problemDetails: byTime,
      series: z.record(text, z.object({ stepMs: z.number(), columns: z.record(text, points) })),
      edits: z.array(z.object({ subject: text, author: textOrNull, differences: rows })),
      failedOperations: z.array(z.looseObject({ errorNames: text })),
      audit: rows,
      alerts: rows,
      silences: rows,
      tokens: rows,
      displays: rows,
    })
    .parse(readReleasedJson('expected.json', '8cd2c220'));
  const eventsUrl = `${API}/events?${RANGES['8cd2c220']}&limit=1000`;

  it.each(SOURCES)('reads the incidents from the %s', async (_source, open) => {
    // The release's severity of the open outage of `edge` came from the live cluster, which this test lacks.
    const responses = expected.incidents.map(({ severity, ...each }) => [
      `/api/incidents/${each.id}`,
      each.id === '0b9e587badd39dc4' ? each : { ...each, severity },
    ]);
    await expectResponses(await open('8cd2c220'), Object.fromEntries(responses));
  });

  it.each(SOURCES)(
    'reads limits, usage and the parameters of problems from the %s',
    async (_source, open) => {
      const responses: Responses = {};
      for (const [at, byId] of Object.entries(expected.limits)) {
        const listed = Object.entries(byId).map(([id, limits]) => {
          const [project, name] = id.split('/');
          return { project, name, ...limits };
        });
        responses[`${API}/instances?at=${at}`] = { value: containing(listed) };
      }
      for (const [at, byId] of Object.entries(expected.usage)) {
        const running = Object.entries(byId).filter(([, usage]) => 'memoryBytes' in usage);
        responses[`${API}/instance-usage?at=${at}`] = {
          value: containing(running.map(([, usage]) => usage)),
        };
      }
      for (const [at, byKey] of Object.entries(expected.problemDetails)) {
        const problems = Object.entries(byKey).map(([key, details]) => ({ key, ...details }));
        responses[`${API}?at=${at}`] = { snapshot: { problems: containing(problems) } };
      }
      await expectResponses(await open('8cd2c220'), responses);
    },
  );

  it.each(SOURCES)('reads the series of instances from the %s', async (_source, open) => {
    const urls = Object.keys(expected.series).map((path) => `${API}${path}`);
    const responses = await responsesFrom(await open('8cd2c220'), urls);
    for (const [path, { stepMs, columns }] of Object.entries(expected.series)) {
      const series = z.looseObject({ fromMs: z.number() }).parse(responses[`${API}${path}`]);
      for (const [column, known] of Object.entries(columns)) {
        const values = z.array(z.number().nullable()).parse(series[column]);
        const read = values.map((value, index) => [series.fromMs + index * stepMs, value]);
        expect(read.filter(([, value]) => value !== null)).toEqual(known);
      }
    }
  });

  it.each(SOURCES)('reads the edits and the failed operations from the %s', async (_source, open) => {
    // carol used the Unix socket, which has no certificate with a name.
    const by = (author: string | null) =>
      author === 'carol' ? { requestor: { username: author } } : { ...(author && { requestorName: author }) };
    const edits = expected.edits.flatMap(({ subject, author, differences }) => [
      { event: { subject, ...by(author) } },
      { event: { edit: { differences: containing(differences) } } },
    ]);
    const operations = expected.failedOperations.map(({ errorNames, ...operation }) => ({
      operation: { ...operation, err: expect.stringContaining(errorNames) },
    }));
    const response = (await responsesFrom(await open('8cd2c220'), [eventsUrl]))[eventsUrl];
    for (const entry of [...edits, ...operations])
      expect(response, JSON.stringify(entry)).toMatchObject({ events: containing([entry]) });
  });

  it('reads the alerts and what operators did', async () => {
    const { audit, alerts, silences, tokens, displays } = expected;
    await expectResponses(await copyStore('8cd2c220'), {
      [`/api/audit?${RANGES['8cd2c220']}`]: { entries: audit },
      '/api/alerts': { alerts, silences },
      '/api/tokens': { tokens },
      '/api/displays': { displays },
    });
  });
});

describe('1f0b1b14', () => {
  const range = RANGES['1f0b1b14'];
  const byId = z.record(text, row);
  const points = z.array(z.tuple([z.number(), z.number()]));
  // A single point is the first step of the history, in which 2.0.0 showed a disk as smaller than it was.
  const holding = z.object({ sizeBytes: z.number(), sizes: points }).transform(({ sizeBytes, sizes }) => ({
    sizeBytes,
    sizes: sizes.length === 1 ? sizes.map(([atMs]) => [atMs, sizeBytes]) : sizes,
  }));
  const holdings = z.record(text, holding);
  const Recorded = z.looseObject({
    instances: z.record(text, byId),
    usage: z.record(text, byId),
    /** Key, code, start, end, outcome. */
    problems: z.record(text, z.array(z.tuple([text, text, z.number(), z.number().nullable(), textOrNull]))),
    series: z.record(text, z.object({ columns: z.record(text, points) })),
    clusterUsage: z.record(text, byId),
    memberStorage: z.record(
      text,
      z.object({
        pools: z.record(text, z.object({ usedBytes: points, instances: holdings, volumes: holdings })),
      }),
    ),
  });
  const expected = Recorded.extend({
    edge: Recorded,
    notes: z.array(z.looseObject({ id: z.number(), revisions: rows })),
    events: z.array(z.looseObject({ author: text, differences: rows.optional() })),
    incidents: z.array(z.looseObject({ id: text, cluster: text })),
    audit: rows,
    alerts: rows,
    silences: rows,
    tokens: rows,
    displays: rows,
    watchChoices: z.record(text, z.object({ watched: z.boolean(), choice: row })),
  }).parse(readReleasedJson('expected.json', '1f0b1b14'));

  const refOf = (id: string) => ({ project: id.split('/')[0], name: id.split('/')[1] });
  const listOf = (items: z.infer<typeof byId>) =>
    Object.entries(items).map(([id, fields]) => ({ ...refOf(id), ...fields }));
  const pointsOf = (axis: { fromMs: number; stepMs: number }, column: unknown) =>
    z
      .array(z.number().nullable())
      .parse(column)
      .flatMap((value, index) => (value === null ? [] : [[axis.fromMs + index * axis.stepMs, value]]));

  describe.each([
    ['lxd', expected],
    ['edge', expected.edge],
  ] as const)('%s', (key, recorded) => {
    const api = `/api/clusters/${key}`;

    it.each(SOURCES)('reads members, instances, usage and incidents from the %s', async (_source, open) => {
      const responses = historyResponses('1f0b1b14', recorded, api);
      for (const [at, instances] of Object.entries(recorded.instances))
        responses[`${api}/instances?at=${at}`] = { value: containing(listOf(instances)) };
      for (const [at, usage] of Object.entries(recorded.usage)) {
        const running = listOf(usage).filter((each) => 'memoryBytes' in each);
        responses[`${api}/instance-usage?at=${at}`] = { value: containing(running) };
      }
      for (const [path, peaks] of Object.entries(recorded.clusterUsage)) {
        const all = Object.entries(peaks).map(([id, figures]) => ({
          ...refOf(id),
          figures: Object.fromEntries(Object.entries(figures).map(([name, peak]) => [name, { peak }])),
        }));
        responses[api + path] = { all: containing(all) };
      }
      for (const incident of expected.incidents.filter(({ cluster }) => cluster === key))
        responses[`/api/incidents/${incident.id}`] = incident;
      await expectResponses(await open('1f0b1b14'), responses, key);
    });

    it.each(SOURCES)('reads the problems from the %s', async (_source, open) => {
      const View = z.object({ snapshot: z.object({ problems: z.array(ProblemRecord) }) });
      const urls = Object.keys(recorded.problems).map((at) => `${api}?at=${at}`);
      const read = Object.values(await responsesFrom(await open('1f0b1b14'), urls, key)).map((view) =>
        View.parse(view).snapshot.problems.map((each) => [
          each.key,
          each.code,
          each.since.atMs,
          each.end?.atMs ?? null,
          each.end?.outcome ?? null,
        ]),
      );
      expect(read.map((each) => new Set(each))).toEqual(
        Object.values(recorded.problems).map((each) => new Set(each)),
      );
    });

    it.each(SOURCES)(
      'reads the series of instances, pools and volumes from the %s',
      async (_source, open) => {
        const urls = Object.keys({ ...recorded.series, ...recorded.memberStorage }).map((path) => api + path);
        const responses = await responsesFrom(await open('1f0b1b14'), urls, key);
        for (const [path, { columns }] of Object.entries(recorded.series)) {
          const series = z
            .looseObject({ fromMs: z.number(), stepMs: z.number() })
            .parse(responses[api + path]);
          for (const [column, known] of Object.entries(columns))
            expect(pointsOf(series, series[column])).toEqual(known);
        }
        for (const [path, { pools }] of Object.entries(recorded.memberStorage)) {
          const storage = StorageBreakdown.parse(responses[api + path]);
          const sizesOf = (holders: readonly (Holding & { project: string; name: string })[]) =>
            Object.fromEntries(
              holders.map(({ project, name, sizeBytes, sizes }) => [
                `${project}/${name}`,
                { sizeBytes, sizes: pointsOf(storage, sizes) },
              ]),
            );
          const read = storage.pools.map(({ name, usedBytes, instances, volumes }) => [
            name,
            {
              usedBytes: pointsOf(storage, usedBytes),
              instances: sizesOf(instances),
              volumes: sizesOf(volumes),
            },
          ]);
          expect(Object.fromEntries(read)).toEqual(pools);
        }
      },
    );
  });

  it.each(SOURCES)('reads events, note revisions and the audit log from the %s', async (_source, open) => {
    const events = expected.events.map(({ author, differences, ...event }) => ({
      event: {
        ...event,
        requestor: { username: author },
        ...(differences && { edit: { differences: containing(differences) } }),
      },
    }));
    const responses: Responses = {
      [`${API}/events?${range}&limit=1000`]: { events: containing(events) },
      [`/api/audit?${range}`]: { entries: expected.audit },
    };
    for (const { id, revisions } of expected.notes) responses[`${API}/notes/${id}/revisions`] = { revisions };
    await expectResponses(await open('1f0b1b14'), responses);
  });

  it('reads the alerts and what operators did', async () => {
    const { alerts, silences, tokens, displays } = expected;
    await expectResponses(await copyStore('1f0b1b14'), {
      '/api/alerts': { alerts, silences },
      '/api/tokens': { tokens },
      '/api/displays': { displays },
    });
  });

  it.each(SOURCES)('reads the watch choices from the %s', async (_source, open) => {
    const store = valueOf(await openSqlite(await open('1f0b1b14')));
    const { items } = valueOf(await store.records({ kinds: [WATCH_CHOICE_KIND] }));
    await store.close();
    expect(items.map(({ body }) => StoredWatchChoice.parse(body))).toMatchObject(
      Object.entries(expected.watchChoices).map(([id, { watched, choice }]) => ({
        cluster: CLUSTER.key,
        target: refOf(id),
        watched,
        ...choice,
      })),
    );
  });
});

it('rejects the export of a newer store format', async () => {
  const lines = Readable.from([headerLine(SCHEMA_VERSION + 1), '{"rows":0}']);
  expect(await importHistory(scratch.path('newer.db'), lines)).toMatchObject({
    error: { message: expect.stringContaining('newer Rollcall') },
  });
});
