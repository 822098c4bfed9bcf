import { readFile, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openTokens } from '../auth/tokens.ts';
import { firstSnapshot } from '../cluster/state/snapshot.ts';
import { makeApp } from '../testing/app.ts';
import { RELEASES, type Release, readReleased, readReleasedJson } from '../testing/released.ts';
import { backUp } from './backup.ts';
import { checkHistory } from './check.ts';
import { exportHistory } from './export.ts';
import { importHistory } from './import.ts';
import { createHistoryReader } from './reader.ts';
import { readSize } from './size.ts';
import { openSqlite } from './sqlite.ts';
import type { UnreadableRow } from './stored/read.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';
import { valueOf } from './testing/store-suite.ts';

const CLUSTER = { key: 'lxd', name: 'lxd', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };
const API = '/api/clusters/lxd';
const RANGES: Record<Release, string> = {
  '2bff5bf': 'from=2026-12-18T04:27:00Z&to=2026-12-18T04:37:20Z',
  '7a671a7c': 'from=2026-12-26T15:05:19.124Z&to=2026-12-26T15:12:19.124Z',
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
  /** Start, end, text. */
  notes: z.array(z.tuple([z.number(), z.number(), text])),
});

/** Expected responses by URL. They are matched as subsets, because later versions may add fields. */
type Responses = Record<string, object>;

function historyResponses(release: Release): Responses {
  const { moments, changes, notes } = ExpectedHistory.parse(readReleasedJson('expected.json', release));
  const responses: Responses = {
    [`${API}/changes?${RANGES[release]}&limit=1000`]: {
      changes: changes.map(([id, atMs, kind, member, before, after]) => ({
        id,
        atMs,
        kind,
        member,
        before,
        after,
      })),
    },
    [`${API}/notes?${RANGES[release]}`]: {
      notes: notes.map(([fromMs, toMs, body]) => ({ fromMs, toMs, text: body })),
    },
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
    responses[`${API}?at=${at}`] = { verdict: { level }, snapshot: { members: listed } };
  }
  return responses;
}

let scratch: Scratch;
beforeAll(async () => {
  scratch = await makeScratch();
});
afterAll(() => scratch.dispose());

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

/** Requests the URLs with the clock set to the end of the recording. Fails if any stored row is unreadable. */
async function responsesFrom(path: string, urls: readonly string[]): Promise<Record<string, unknown>> {
  const store = valueOf(await openSqlite(path));
  const endMs = valueOf(await store.last(CLUSTER.key))?.atMs ?? 0;
  const now = () => endMs;
  const empty = (atMs: number) => firstSnapshot(CLUSTER, atMs);
  const unreadable: UnreadableRow[] = [];
  const onUnreadable = (skipped: readonly UnreadableRow[]) => void unreadable.push(...skipped);
  const history = createHistoryReader({
    store,
    cluster: CLUSTER.key,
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

async function expectResponses(path: string, expected: Responses): Promise<void> {
  expect(await responsesFrom(path, Object.keys(expected))).toMatchObject(expected);
}

const SOURCES = [
  ['store', copyStore],
  ['export', importStore],
] as const;

describe.each(RELEASES)('%s', (release) => {
  it.each(SOURCES)('reads member states, changes and notes from the %s', async (_source, open) => {
    await expectResponses(await open(release), historyResponses(release));
  });

  it.each([false, true])('exports all rows of the released export (migrated: %s)', async (isMigrated) => {
    const path = await copyStore(release);
    if (isMigrated) await valueOf(await openSqlite(path)).close();
    const chunks: string[] = [];
    valueOf(await exportHistory(path, async (lines) => void chunks.push(lines), { withTokens: true }));
    // Released exports lack these tables, so the row count in the footer differs too.
    const comparable = (exported: string): string[] =>
      exported
        .split('\n')
        .filter((line) => !/^\{"(?:rows"|table":"(?:access_endings|displays|records)")/.test(line));
    expect(comparable(chunks.join(''))).toEqual(
      comparable(readReleased('history.jsonl', release).toString()),
    );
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

describe('7a671a7c', () => {
  const range = RANGES['7a671a7c'];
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
      throwAway: z.object({ tokens: z.record(text, text) }),
    })
    .parse(readReleasedJson('expected.json', '7a671a7c'));

  it.each(SOURCES)('reads note revisions and the audit log from the %s', async (_source, open) => {
    await expectResponses(await open('7a671a7c'), {
      [`${API}/notes/1/revisions`]: { revisions: expected.noteRevisions },
      [`/api/audit?${range}`]: { entries: expected.audit },
    });
  });

  it.each(SOURCES)('reads action events from the %s', async (_source, open) => {
    const url = `${API}/events?${range}&limit=1000`;
    const responses = await responsesFrom(await open('7a671a7c'), [url]);
    const { events } = z.object({ events: rows }).parse(responses[url]);
    expect(events.filter(({ kind }) => kind === 'action')).toMatchObject(expected.actionEvents);
  });

  it('reads alerts, silences, actions, tokens and display links from the store', async () => {
    // The field `keys` is not part of the documented API.
    const alerts = expected.alerts.map(({ keys: _keys, ...alert }) => alert);
    await expectResponses(await copyStore('7a671a7c'), {
      '/api/alerts': { alerts, silences: expected.silences },
      [`${API}/actions`]: { runs: expected.actions },
      '/api/tokens': { tokens: expected.tokens },
      '/api/displays': { displays: expected.displays },
    });
  });

  it('accepts the stored tokens, except the revoked one', async () => {
    const store = valueOf(await openSqlite(await copyStore('7a671a7c')));
    const tokens = await openTokens({ store, onError: () => {}, now: () => Date.parse('2027-01-01') });
    const accepted = Object.entries(expected.throwAway.tokens).flatMap(([name, secret]) =>
      tokens.identifyApiToken(secret) === null ? [] : name,
    );
    await store.close();
    expect(accepted).toEqual(['prometheus', 'scripts']);
  });
});
