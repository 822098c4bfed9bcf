import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { toEvent } from '#core/lxd/read/events.ts';
import { OperationSchema } from '#core/lxd/read/operations.ts';
import { StoredOccurrence } from './occurrence.ts';
import { lazilyCompiled } from './read.ts';

const read = (body: object): StoredOccurrence =>
  z.parse(lazilyCompiled(StoredOccurrence), { id: 1, atMs: 0, member: null, ...body });

it.each([
  ['Invalid config: Invalid raw.lxc line: hunter2', 'Invalid config: Invalid raw.lxc line: [hidden]'],
  ['Create backup: no space left on device', 'Create backup: no space left on device'],
])('reads the stored error %j as %j', (err, expected) => {
  const operation = { ...OperationSchema.parse({ id: 'a', status_code: 400, metadata: null }), err };
  expect(read({ kind: 'operation', operation })).toMatchObject({ operation: { err: expected } });
});

it.each([
  ['instance-restored', false],
  ['instance-updated', true],
])('keeps the empty edit of a stored %s: %s', (action, isKept) => {
  const frame = toEvent({ type: 'lifecycle', metadata: { action, source: '/1.0/instances/db' } }, 0);
  const event = { ...(frame?.type === 'lifecycle' && frame.event), edit: { differences: [] } };
  const row = read({ kind: 'lifecycle', event });
  expect(row.kind === 'lifecycle' && 'edit' in row.event).toBe(isKept);
});
