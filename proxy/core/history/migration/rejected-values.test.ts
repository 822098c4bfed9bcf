import { DatabaseSync } from 'node:sqlite';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openSqlite } from '../sqlite.ts';
import { makeScratch } from '../testing/scratch.ts';
import { valueOf } from '../testing/store-suite.ts';

/** Returns the body of a record after two conversions, as when the first was interrupted. */
async function convertRecord(body: string, other: object = {}): Promise<unknown> {
  const scratch = await makeScratch();
  onTestFinished(() => scratch.dispose());
  const path = scratch.path('rollcall.db');
  await valueOf(await openSqlite(path)).close();
  const database = new DatabaseSync(path);
  onTestFinished(() => database.close());
  database.prepare("insert into records values ('test', 'a', 0, null, ?)").run(body);
  database.prepare("insert into records values ('other', 'a', 0, null, ?)").run(JSON.stringify(other));
  for (const _run of [1, 2]) {
    database.exec('insert into unconverted values (10)');
    await valueOf(await openSqlite(path)).close();
  }
  return database.prepare("select body from records where kind = 'test'").get()?.['body'];
}

it.each([
  [
    'error',
    'Invalid config: Invalid raw.lxc line: hunter2',
    'Invalid config: Invalid raw.lxc line: [hidden]',
  ],
  ['text', 'It failed: "Invalid value: hunter2". Fix it.', 'It failed: "Invalid value: [hidden]". Fix it.'],
  [
    'text',
    'It failed ("Invalid value "a". hunter2=1"). Fix it.',
    'It failed ("Invalid value [hidden]. [hidden]"). Fix it.',
  ],
  [
    'text',
    'a: "Invalid value: x1". b: "Invalid value: x2".',
    'a: "Invalid value: [hidden]". b: "Invalid value: [hidden]".',
  ],
  ['text', 'It failed: "Invalid value: hunt…', 'It failed: "Invalid value: [hidden]'],
  ['text', 'On "a", it failed, Invalid value: x1 "b". c', 'On "a", it failed, Invalid value: [hidden]'],
])('removes the value from the %s %j', async (field, before, after) => {
  expect(await convertRecord(JSON.stringify({ [field]: before }))).toBe(JSON.stringify({ [field]: after }));
});

it('filters the error of a failed edit in any wording', async () => {
  const operation = { description: 'Updating instance', err: 'Failed to load kernel module "hunter2"' };
  expect(await convertRecord(JSON.stringify(operation))).toContain('Failed to load kernel module [hidden]');
});

it.each([
  '{"error": "Create backup: no space left on device"}',
  '{"comment":"Invalid value: see ticket 12"}',
  '{"why":"Invalid value: see ticket 12","by":"Invalid value check #2"}',
  '{"run":{"action":{"failure_domain":"Invalid value #2"}}}',
  '{"history":[{"kind":"acknowledged","text":"Acknowledged by ana: Invalid value, see ticket 12."}]}',
  '{"error":"damaged',
])('keeps %s', async (body) => {
  expect(await convertRecord(body)).toBe(body);
});

describe('a message that quotes a comment and an error', () => {
  const lead = 'Acknowledged by ana: Invalid value "8 GB" (really). Invalid value: see ticket 12.';
  const message = (value: string, start = lead) =>
    JSON.stringify({ text: `${start} It failed: "Invalid value: ${value}". Fix it.` });

  it.each([
    ['log', { history: [{ kind: 'acknowledged', text: lead }] }],
    [
      'acknowledgment',
      {
        acknowledgment: {
          by: 'ana',
          comment: 'Invalid value "8 GB" (really).\nInvalid value: see ticket 12',
        },
      },
    ],
    [
      'log, after a shorter one',
      { history: [lead.split(' Invalid value:')[0], lead].map((text) => ({ kind: 'acknowledged', text })) },
    ],
  ])("keeps the comment from the incident's %s, and removes the value", async (_where, incident) => {
    expect(await convertRecord(message('hunter2'), incident)).toBe(message('[hidden]'));
  });

  it('keeps a comment that follows a note about the delivery', async () => {
    const [incident, start] = [{ history: [{ kind: 'acknowledged', text: lead }] }, `It is late. ${lead}`];
    expect(await convertRecord(message('hunter2', start), incident)).toBe(message('[hidden]', start));
  });

  it('removes the value from an error that starts with the words of the comment', async () => {
    const incident = { acknowledgment: { by: null, comment: 'Invalid value' } };
    const start = 'Acknowledged: Invalid value.';
    expect(await convertRecord(message('hunter2', start), incident)).toBe(message('[hidden]', start));
  });
});
