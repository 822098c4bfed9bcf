import type { FastifyInstance, InjectOptions } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DAY, MINUTE, NOW_MS } from '#core/domain/testing/snapshots.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import { ALIAS_KIND } from '#core/history/stored/incident-records.ts';
import { unavailable } from '#core/history/testing/unavailable.ts';
import { ApiError } from '#core/wire/api.ts';
import { MAX_NOTE_LENGTH, Note, NotesResponse, RevisionsResponse } from '#core/wire/history.ts';
import { NoteConflict } from '#core/wire/note-draft.ts';
import { makeApp } from '#testing/app.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';

const BASE = '/api/clusters/prod/notes';
const WRITE_HEADERS = { 'x-rollcall': '1', 'content-type': 'application/json' };
const DRAFT = { fromMs: NOW_MS - MINUTE, toMs: null, text: 'Somebody pulled the **wrong** cable. 🔌' };

let history: TestHistory;
let app: FastifyInstance;
let nowMs: number;
beforeEach(async () => {
  nowMs = NOW_MS;
  history = await makeHistory();
  app = await makeApp({ history, now: () => nowMs });
});
afterEach(async () => {
  await app.close();
  await history.store.close();
});

const send = (
  method: 'POST' | 'PUT' | 'DELETE',
  url: string,
  body?: unknown,
  headers: object = WRITE_HEADERS,
) =>
  app.inject({
    method,
    url,
    headers: { ...headers },
    ...(body === undefined ? {} : { payload: typeof body === 'string' ? body : JSON.stringify(body) }),
  } satisfies InjectOptions);
const add = async (draft: object = DRAFT): Promise<Note> =>
  Note.parse((await send('POST', BASE, draft)).json());
const list = async (query = ''): Promise<Note[]> =>
  NotesResponse.parse((await app.inject(BASE + query)).json()).notes;

describe('a note', () => {
  it('can be created and read', async () => {
    const answer = await send('POST', BASE, DRAFT);
    expect([answer.statusCode, answer.headers['cache-control']]).toEqual([201, 'no-store']);
    expect(Note.parse(answer.json())).toEqual({
      ...DRAFT,
      id: 1,
      revision: 1,
      author: null,
      createdAtMs: NOW_MS,
      editedAtMs: NOW_MS,
      deleted: false,
    });
    expect(await list()).toEqual([answer.json()]);
    expect(
      (await app.inject('/api/clusters/prod/notes?from=2026-01-01T00:00:00Z&to=2026-01-02T00:00:00Z')).json(),
    ).toEqual({
      notes: [],
    });
  });

  it('keeps every revision when edited or deleted', async () => {
    const { id } = await add();
    nowMs += MINUTE;
    const edit = { fromMs: NOW_MS - DAY, toMs: NOW_MS, text: 'It was the right one.', revision: 1 };
    const edited = Note.parse((await send('PUT', `${BASE}/${id}`, edit)).json());
    expect(edited).toMatchObject({ id, ...edit, revision: 2, createdAtMs: NOW_MS, editedAtMs: nowMs });
    const gone = await send('DELETE', `${BASE}/${id}?revision=2`, undefined, { 'x-rollcall': '1' });
    expect([gone.statusCode, Note.parse(gone.json())]).toMatchObject([
      200,
      { id, revision: 3, deleted: true, text: 'It was the right one.' },
    ]);
    expect(await list()).toEqual([]);
    expect((await list('?deleted=true')).map(({ revision }) => revision)).toEqual([3]);
    const { revisions } = RevisionsResponse.parse((await app.inject(`${BASE}/${id}/revisions`)).json());
    expect(revisions.map(({ revision, text, deleted }) => [revision, text, deleted])).toEqual([
      [3, 'It was the right one.', true],
      [2, 'It was the right one.', false],
      [1, DRAFT.text, false],
    ]);
    await send('PUT', `${BASE}/${id}`, { ...DRAFT, revision: 3 });
    expect((await list()).map(({ deleted, revision }) => [deleted, revision])).toEqual([[false, 4]]);
  });

  it('returns 409 for a write based on a stale revision', async () => {
    const { id } = await add();
    await send('PUT', `${BASE}/${id}`, { ...DRAFT, text: 'theirs', revision: 1 });
    const late = await send('PUT', `${BASE}/${id}`, { ...DRAFT, text: 'mine', revision: 1 });
    const lateDelete = await send('DELETE', `${BASE}/${id}?revision=1`, undefined, { 'x-rollcall': '1' });
    for (const answer of [late, lateDelete]) {
      expect(answer.statusCode).toBe(409);
      expect(NoteConflict.parse(answer.json())).toMatchObject({
        code: 'conflict',
        note: { id, revision: 2, text: 'theirs' },
      });
    }
    expect((await list()).map(({ text }) => text)).toEqual(['theirs']);
  });

  it.each([
    ['PUT', `${BASE}/7`, { ...DRAFT, revision: 1 }],
    ['PUT', `${BASE}/x`, { ...DRAFT, revision: 1 }],
    ['DELETE', `${BASE}/7?revision=1`, undefined],
    ['DELETE', `${BASE}/-1?revision=1`, undefined],
    ['DELETE', `${BASE}/1e3?revision=1`, undefined],
  ] as const)('returns 404 if it does not exist: %s %s', async (method, url, body) => {
    const answer = await send(method, url, body, body === undefined ? { 'x-rollcall': '1' } : WRITE_HEADERS);
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'unknown-note']);
    const revisions = await app.inject(`${url.split('?')[0]}/revisions`);
    expect([revisions.statusCode, ApiError.parse(revisions.json()).code]).toEqual([404, 'unknown-note']);
  });

  it('returns 404 under an unknown cluster', async () => {
    const { id } = await add();
    const answers = await Promise.all([
      send('POST', '/api/clusters/nope/notes', DRAFT),
      send('PUT', `/api/clusters/nope/notes/${id}`, { ...DRAFT, revision: 1 }),
      send('DELETE', `/api/clusters/nope/notes/${id}?revision=1`, undefined, { 'x-rollcall': '1' }),
      app.inject('/api/clusters/nope/notes'),
      app.inject(`/api/clusters/nope/notes/${id}/revisions`),
    ]);
    for (const answer of answers) {
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'unknown-cluster']);
    }
  });
});

describe('a request body', () => {
  it.each([
    ['an empty body', ''],
    ['invalid JSON', '{"fromMs":1,'],
    ['null', 'null'],
    ['a list', '[]'],
    ['a string', '"x"'],
    ['a missing text field', '{"fromMs":1,"toMs":null}'],
    ['non-string text', { ...DRAFT, text: 5 }],
    ['empty text', { ...DRAFT, text: '' }],
    ['a blank text', { ...DRAFT, text: ' \n\t' }],
    ['too long a text', { ...DRAFT, text: 'x'.repeat(MAX_NOTE_LENGTH + 1) }],
    ['a fractional timestamp', { ...DRAFT, fromMs: 0.5 }],
    ['a negative timestamp', { ...DRAFT, fromMs: -1 }],
    ['an out-of-range timestamp', { ...DRAFT, toMs: 1e18 }],
    ['a missing end time', { ...DRAFT, toMs: undefined }],
    ['an end equal to the start', { ...DRAFT, toMs: DRAFT.fromMs }],
    ['an end before the start', { ...DRAFT, toMs: DRAFT.fromMs - 1 }],
    ['infinity', '{"fromMs":1e999,"toMs":null,"text":"x"}'],
    ['a __proto__ key', '{"__proto__":{"fromMs":1},"fromMs":1,"toMs":null,"text":"x"}'],
    ['a constructor key', '{"constructor":{"prototype":{"x":1}},"fromMs":1,"toMs":null,"text":"x"}'],
  ])('with %s is rejected', async (_what, body) => {
    const answer = await send('POST', BASE, body);
    expect(answer.statusCode).toBe(400);
    expect(ApiError.parse(answer.json())).toEqual(answer.json());
    expect(await list('?deleted=true')).toEqual([]);
  });

  it('cannot set the author, ID, revision or deleted flag', async () => {
    expect(await add({ ...DRAFT, author: 'root', id: 99, revision: 7, deleted: true })).toMatchObject({
      id: 1,
      revision: 1,
      author: null,
      deleted: false,
    });
  });

  it('can hold a maximum-length note of multibyte characters', async () => {
    expect((await add({ ...DRAFT, text: '漢'.repeat(MAX_NOTE_LENGTH) })).text).toHaveLength(MAX_NOTE_LENGTH);
  });

  it('over the size limit is rejected with 413', async () => {
    const answer = await send('POST', BASE, { ...DRAFT, more: 'x'.repeat(70_000) });
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([413, 'bad-request']);
  });

  it.each([
    'text/plain',
    'application/x-www-form-urlencoded',
    'multipart/form-data; boundary=x',
    'application/jsonx',
    '',
  ])('of type %j is rejected with 415', async (type) => {
    const headers = type === '' ? { 'x-rollcall': '1' } : { 'x-rollcall': '1', 'content-type': type };
    const answer = await send('POST', BASE, JSON.stringify(DRAFT), headers);
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([415, 'not-json']);
    expect(await list()).toEqual([]);
  });

  it('has lone surrogates replaced', async () => {
    expect((await add({ ...DRAFT, text: 'a\ud800b\u0000c' })).text).toBe('a\ufffdb\u0000c');
  });
});

describe('cross-origin protection', () => {
  const json = { 'content-type': 'application/json' };

  it.each([
    [{ ...json }],
    [{ ...json, origin: 'http://evil.example' }],
    [{ ...json, origin: 'null' }],
    [{ ...WRITE_HEADERS, origin: 'http://evil.example' }],
    [{ ...WRITE_HEADERS, 'sec-fetch-site': 'cross-site' }],
    [{ 'content-type': 'text/plain', origin: 'http://evil.example' }],
  ])('rejects writes with the headers %j', async (headers) => {
    const { id } = await add();
    const answers = await Promise.all([
      send('POST', BASE, DRAFT, headers),
      send('PUT', `${BASE}/${id}`, { ...DRAFT, text: 'evil', revision: 1 }, headers),
      send('DELETE', `${BASE}/${id}?revision=1`, undefined, headers),
    ]);
    for (const answer of answers) {
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([403, 'other-origin']);
      expect(answer.headers).not.toHaveProperty('access-control-allow-origin');
    }
    expect((await list('?deleted=true')).map(({ text }) => text)).toEqual([DRAFT.text]);
  });

  it('rejects a CORS preflight', async () => {
    const answer = await app.inject({
      method: 'OPTIONS',
      url: BASE,
      headers: {
        origin: 'http://evil.example',
        'access-control-request-method': 'POST',
        'access-control-request-headers': 'x-rollcall',
      },
    });
    expect(answer.statusCode).toBeGreaterThanOrEqual(400);
    expect(answer.headers).not.toHaveProperty('access-control-allow-origin');
  });

  it('allows a same-origin write', async () => {
    const own = {
      ...json,
      host: 'localhost:8484',
      origin: 'http://localhost:8484',
      'sec-fetch-site': 'same-origin',
    };
    expect((await send('POST', BASE, DRAFT, own)).statusCode).toBe(201);
  });
});

it.each(['', '?revision=', '?revision=x', '?revision=-1', '?rev=1', '?revision=1&revision=2'])(
  'rejects a deletion without a valid revision: %j',
  async (query) => {
    const { id } = await add();
    const answer = await send('DELETE', `${BASE}/${id}${query}`, undefined, { 'x-rollcall': '1' });
    expect([answer.statusCode, ApiError.parse(answer.json())]).toMatchObject([400, {}]);
    expect(await list()).toHaveLength(1);
  },
);

it('returns 503 with the reason if the store fails', async () => {
  const broken = await makeApp({
    history: { ...history, store: unavailable({ kind: 'disk-full', message: 'the disk is full' }) },
  });
  const ask = (method: 'GET' | 'POST' | 'PUT' | 'DELETE', url: string, body?: object) =>
    broken.inject({
      method,
      url,
      headers: body === undefined ? { 'x-rollcall': '1' } : WRITE_HEADERS,
      ...(body && { payload: body }),
    });
  const answers = await Promise.all([
    ask('GET', BASE),
    ask('GET', `${BASE}/1/revisions`),
    ask('POST', BASE, DRAFT),
    ask('PUT', `${BASE}/1`, { ...DRAFT, revision: 1 }),
    ask('DELETE', `${BASE}/1?revision=1`),
  ]);
  for (const answer of answers) {
    expect([answer.statusCode, ApiError.parse(answer.json())]).toMatchObject([
      503,
      { code: 'history-unavailable', message: expect.stringContaining('the disk is full') },
    ]);
  }
  await broken.close();
});

const addIncident = (id: string, cluster = 'prod') =>
  history.store.putRecords(
    incidentRecords({
      id,
      cluster,
      title: 'node-1 is offline',
      severity: 'critical',
      currentSeverity: null,
      startedAtMs: NOW_MS - MINUTE,
      endedAtMs: NOW_MS,
      acknowledgment: null,
      problems: [],
      history: [],
    }),
    NOW_MS,
  );

it("lists an incident's notes whatever their time, with those of its range and none of another incident", async () => {
  await Promise.all([addIncident('a'), addIncident('b')]);
  const own = await add({ ...DRAFT, fromMs: NOW_MS - 3 * DAY, incident: 'a' });
  const [ofRange, other] = [await add(), await add({ ...DRAFT, incident: 'b' })];
  const edited = await send('PUT', `${BASE}/${own.id}`, { ...DRAFT, fromMs: own.fromMs, revision: 1 });
  expect(await list('?incident=a')).toEqual([{ ...edited.json(), incident: 'a' }, ofRange]);
  expect(await list()).toEqual([ofRange, other]);
});

it('adds an identical note to an incident for each submission', async () => {
  await addIncident('a');
  for (const key of [{}, {}, { 'idempotency-key': 'one' }, { 'idempotency-key': 'two' }])
    await send('POST', BASE, { ...DRAFT, incident: 'a' }, { ...WRITE_HEADERS, ...key });
  expect(await list()).toHaveLength(4);
});

it('adds a note once if its request is retried after a restart', async () => {
  const submit = () => send('POST', BASE, DRAFT, { ...WRITE_HEADERS, 'idempotency-key': 'one' });
  const first = await submit();
  await app.close();
  nowMs += DAY / 2;
  app = await makeApp({ history, now: () => nowMs });
  const retry = await submit();
  expect([retry.statusCode, retry.json()]).toEqual([201, first.json()]);
  expect(await list()).toEqual([first.json()]);
});

it.each(['missing', 'of-lab'])('rejects a note for the incident %s', async (incident) => {
  await addIncident('of-lab', 'lab');
  const answer = await send('POST', BASE, { ...DRAFT, incident });
  expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'unknown-incident']);
  expect(await list()).toEqual([]);
});

it('adds a note for a merged incident to the one that remains', async () => {
  await addIncident('a');
  const alias = { kind: ALIAS_KIND, id: 'merged', atMs: NOW_MS, untilMs: null, body: { incident: 'a' } };
  await history.store.putRecords([alias], NOW_MS);
  expect(await add({ ...DRAFT, incident: 'merged' })).toMatchObject({ incident: 'a' });
});
