import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { toEvent } from '#core/lxd/read/events.ts';
import { StoredOccurrence } from './occurrence.ts';
import { lazilyCompiled } from './read.ts';

const read = (body: object): StoredOccurrence =>
  z.parse(lazilyCompiled(StoredOccurrence), { id: 1, atMs: 0, member: null, ...body });

it.each([
  ['instance-restored', false],
  ['instance-updated', true],
])('keeps the empty edit of a stored %s: %s', (action, isKept) => {
  const frame = toEvent({ type: 'lifecycle', metadata: { action, source: '/1.0/instances/db' } }, 0);
  const event = { ...(frame?.type === 'lifecycle' && frame.event), edit: { differences: [] } };
  const row = read({ kind: 'lifecycle', event });
  expect(row.kind === 'lifecycle' && 'edit' in row.event).toBe(isKept);
});
