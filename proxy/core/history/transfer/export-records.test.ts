import { afterEach, beforeEach, expect, test } from 'vitest';
import { incidentRecords } from '../read/incidents.ts';
import { openSqlite } from '../sqlite.ts';
import type { HistoryStore, Json, StoredRecord } from '../store.ts';
import { INCIDENT_KIND, deliveryKind } from '../stored/incident-records.ts';
import { DAY_0, DISPLAY } from '../testing/batches.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { valueOf } from '../testing/store-suite.ts';
import { type ExportScope, exportHistory } from './export.ts';
import { importHistory } from './import.ts';

const record = (kind: string, id: string, body: Json): StoredRecord => ({
  kind,
  id,
  atMs: DAY_0,
  untilMs: null,
  body,
});

const recordsOf = (cluster: string): StoredRecord[] => [
  ...incidentRecords({
    id: `in-${cluster}`,
    cluster,
    title: 'node-1 is offline',
    severity: 'critical',
    currentSeverity: null,
    startedAtMs: DAY_0,
    endedAtMs: DAY_0,
    acknowledgment: null,
    problems: [],
    history: [],
  }),
  record(deliveryKind(`in-${cluster}`), 'm mail', {
    messageId: 'm',
    channel: 'mail',
    atMs: DAY_0,
    title: '',
    text: '',
    state: 'queued',
    finishedAtMs: null,
    error: null,
  }),
];
const silence = (id: string, cluster: string | null): StoredRecord =>
  record('silence', id, { id, cluster, member: null, fromMs: DAY_0, toMs: DAY_0, why: '', by: null });

const TOKENS = [DISPLAY, { ...DISPLAY, id: 'old', tokenSha256: 'other', revokedAtMs: DAY_0 }];

let scratch: Scratch;
let imported: HistoryStore;
beforeEach(async () => {
  scratch = await makeScratch();
  const store = valueOf(await openSqlite(scratch.path('original.db')));
  const silences = [silence('all', null), silence('lab', 'lab'), silence('prod', 'prod')];
  const queued = record('message', 'm mail', {});
  valueOf(await store.putRecords([...recordsOf('prod'), ...recordsOf('lab'), ...silences, queued], 0));
  for (const token of TOKENS) valueOf(await store.putToken(token, 0));
  await store.close();
});
afterEach(async () => {
  await imported.close();
  await scratch.dispose();
});

async function exportAndImport(scope: ExportScope): Promise<void> {
  let text = '';
  const write = async (part: string): Promise<void> => void (text += part);
  valueOf(await exportHistory(scratch.path('original.db'), write, scope));
  async function* lines(): AsyncGenerator<string> {
    yield* text.split('\n');
  }
  valueOf(await importHistory(scratch.path('copy.db'), lines()));
  imported = valueOf(await openSqlite(scratch.path('copy.db')));
}
const itemsOf = async (kind: string) => valueOf(await imported.records({ kinds: [kind] })).items;
const idsOf = async (kind: string) => (await itemsOf(kind)).map(({ id }) => id);

test('includes incidents and silences, but no tokens and no queued messages', async () => {
  await exportAndImport({});
  expect(await idsOf(INCIDENT_KIND)).toEqual(['in-lab', 'in-prod']);
  expect(await idsOf('silence')).toEqual(['all', 'lab', 'prod']);
  expect(await idsOf('message')).toEqual([]);
  expect(await itemsOf(deliveryKind('in-prod'))).toMatchObject([{ body: { state: 'failed' } }]);
  expect(valueOf(await imported.tokens())).toEqual([]);
});

test('includes tokens with their revocations on request', async () => {
  await exportAndImport({ withTokens: true });
  expect(valueOf(await imported.tokens())).toEqual(TOKENS);
});

test('includes only the records that apply to the selected cluster', async () => {
  await exportAndImport({ cluster: 'lab' });
  expect(await idsOf(INCIDENT_KIND)).toEqual(['in-lab']);
  expect(await idsOf('silence')).toEqual(['all', 'lab']);
  expect(await idsOf(deliveryKind('in-lab'))).toEqual(['m mail']);
  expect(await idsOf(deliveryKind('in-prod'))).toEqual([]);
});
