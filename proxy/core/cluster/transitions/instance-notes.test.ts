import { expect, it } from 'vitest';
import { instanceId } from '#core/domain/instances/instance.ts';
import { instance } from '#core/domain/testing/snapshots.ts';
import { keepNotes } from './instance-notes.ts';

it.each([
  [1000, 'unwatched'],
  [5000, 'unrecorded'],
])('keeps a saved reason only if the last start is still the same (%d)', (lastUsedAtMs, kind) => {
  const saved = instance('db', 'node-1', { status: 'Stopped', lastUsedAtMs: 1000 });
  const id = instanceId(saved);
  const notes = keepNotes([{ ...saved, reason: { kind: 'unwatched' } }]).update({
    listed: new Map([[id, { ...saved, lastUsedAtMs }]]),
    records: new Map(),
    frozen: [],
    lost: [],
    mayReturn: () => false,
  });
  expect(notes.get(id)?.reason).toEqual({ kind });
});
