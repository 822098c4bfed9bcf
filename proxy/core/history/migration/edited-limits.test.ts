import { expect, it } from 'vitest';
import { describeEdit } from '#core/domain/edits/differences.ts';
import { entriesOf } from '#core/domain/testing/activity.ts';
import { NOW_MS, SECOND, instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { unwrap } from '../read/store-reads.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { editedLimits } from './edited-limits.ts';

const at = (seconds: number): number => NOW_MS + seconds * SECOND;
const edit = (seconds: number, username: string | null, profile?: string) =>
  lifecycle(1, {
    atMs: at(seconds),
    action: 'instance-updated',
    requestor: username === null ? null : { username, protocol: 'unix', address: '' },
    ...(profile && { action: 'profile-updated', source: `/1.0/profiles/${profile}`, subject: profile }),
  });

it.each([
  [
    'an edit and its repair',
    [edit(-90, 'ben'), edit(-60, 'ana')],
    ['ben: limits.memory 1GiB → 64MiB', 'ana: limits.memory 64MiB → 1GiB'],
  ],
  [
    'two edits before one reading',
    [edit(-90, 'ben'), edit(-89.5, 'ana')],
    ['ben and ana: limits.memory 1GiB → 64MiB'],
  ],
  [
    "a profile's edit",
    [edit(-90, null), edit(-89.9, 'ben', 'default')],
    ['null: limits.memory 1GiB → 64MiB, through a profile', 'ben: '],
  ],
  ['an edit of another key', [edit(-300, 'ben')], ['ben: ']],
])('completes %s from the stored limits', async (_name, events, lines) => {
  const facts = (
    [
      [-900, '1GiB'],
      [-89, '64MiB'],
      [-59, '1GiB'],
    ] as const
  ).map(([seconds, memory]) =>
    fact(
      'default/web-1',
      at(seconds),
      instance('web-1', 'node-1', { limits: { memory } }),
      'instance@node-1',
    ),
  );
  const occurrences = events.map((event) => ({
    kind: 'lifecycle' as const,
    atMs: event.atMs,
    member: event.location,
    event,
  }));
  const store = await converted(editedLimits, NOW_MS, { facts, occurrences });
  const { items } = await unwrap(store.occurrences({ cluster: 'prod', fromMs: 0, toMs: NOW_MS, limit: 10 }));
  const completed = entriesOf(items.toReversed());
  expect(completed.map((each) => `${each.people.join(' and ') || null}: ${describeEdit(each.edit)}`)).toEqual(
    lines,
  );
});
