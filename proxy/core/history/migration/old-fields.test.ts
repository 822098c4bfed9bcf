import { expect, it } from 'vitest';
import { lifecycle } from '#core/domain/testing/snapshots.ts';
import { unwrap } from '../read/store-reads.ts';
import { converted } from '../testing/converted.ts';
import { oldFields } from './old-fields.ts';

it.each([
  ['instance-restored', false],
  ['instance-updated', true],
])('keeps the empty edit of a stored %s: %s', async (action, isKept) => {
  const event = lifecycle(1, { action, edit: { differences: [] } });
  const occurrences = [{ kind: 'lifecycle' as const, atMs: 1, member: null, event }];
  const store = await converted(oldFields, 10, { occurrences });
  const { items } = await unwrap(store.occurrences({ cluster: 'prod', fromMs: 0, toMs: 10, limit: 10 }));
  expect(items.map((row) => row.kind === 'lifecycle' && 'edit' in row.event)).toEqual([isKept]);
});

it.each([
  ['moves', 'Running', 'live-migrates', true],
  ['moves', 'Stopped', 'moves-stopped', true],
  ['restarts', 'Running', 'restarts', true],
  ['stops', 'Running', 'stops', false],
])('plans an instance that %s while %s as %s', async (fate, status, outcome, moves) => {
  const body = { cluster: 'prod', fated: [{ fate, instance: { name: 'db', status } }] };
  const records = [{ kind: 'action', id: 'a', atMs: 1, untilMs: null, body }];
  const store = await converted(oldFields, 10, { records });
  const { items } = await unwrap(store.records({ kinds: ['action'] }));
  expect(items.map((each) => each.body)).toEqual([
    { cluster: 'prod', plan: [{ name: 'db', status, outcome, moves }] },
  ]);
});

it('gives the problem of an open incident a kind', async () => {
  const subject = { kind: 'member', name: 'a', member: 'a' };
  const body = {
    state: { problems: [{ cause: 'member-down', subject, revision: 2 }] },
  };
  const records = [{ kind: 'incident-state', id: 'prod', atMs: 1, untilMs: null, body }];
  const store = await converted(oldFields, 10, { records });
  expect((await unwrap(store.records({ kinds: ['incident-state'] }))).items).toMatchObject([
    { body: { state: { problems: [{ code: 'silent' }] } } },
  ]);
});
