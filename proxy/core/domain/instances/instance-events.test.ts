import { expect, it } from 'vitest';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { chronicle } from '../activity/chronicle.ts';
import { summarize } from '../summary/summary.ts';
import { MOVE_COPY, instanceEvents } from '../testing/instance-events.ts';
import { MINUTE, NOW_MS } from '../testing/snapshots.ts';
import { foldMoves } from './instance-events.ts';

const COPIED = [`created shop/${MOVE_COPY} node-3`, 'deleted shop/db node-2'];

it.each<[string, string[], string[]]>([
  ['folds a move on LXD 5.0', [...COPIED, `renamed shop/db node-3 ${MOVE_COPY}`], ['migrated node-2 node-3']],
  [
    'folds a move stored without the old name',
    [...COPIED, 'renamed shop/db node-3'],
    ['migrated node-2 node-3'],
  ],
  [
    'takes the target from the next start',
    ['migrated db node-2', 'started db node-1'],
    ['migrated node-2 node-1', 'started node-1'],
  ],
  [
    'keeps a deletion in another project',
    [...COPIED, 'deleted db node-1', `renamed shop/db node-3 ${MOVE_COPY}`],
    ['deleted node-1', 'migrated node-2 node-3'],
  ],
  [
    'keeps the replacement of one instance by another',
    ['deleted db node-2', 'renamed db node-3 db-new'],
    ['deleted node-2', 'renamed node-3'],
  ],
  ['drops the copy of a failed move', [`created ${MOVE_COPY} node-3`, `deleted ${MOVE_COPY} node-3`], []],
])('%s', (_title, lines, expected) => {
  const folded = foldMoves(instanceEvents(lines)).map(({ action, location, movedTo = '' }) =>
    `${action.replace('instance-', '')} ${location} ${movedTo}`.trim(),
  );
  expect(folded).toEqual(expected);
});

it('exports and summarizes a move as a move, with the project', () => {
  const occurrences = instanceEvents([...COPIED, `renamed shop/db node-3 ${MOVE_COPY}`]).map(
    (event): Occurrence => ({
      id: event.id,
      atMs: event.atMs,
      member: event.location,
      kind: 'lifecycle',
      event,
    }),
  );
  const [fromMs, toMs] = [NOW_MS, NOW_MS + MINUTE];
  const statusHistory = {
    fromMs,
    toMs,
    nowMs: toMs,
    firstMs: 0,
    members: {},
    leaders: [],
    levels: [],
    blind: [],
    unreadable: 0,
  };
  const rangeHistory = { statusHistory, changes: [], occurrences, notes: [] };
  expect(chronicle(rangeHistory, fromMs, toMs).map(({ text }) => text)).toEqual(['shop/db moved to node-3']);
  const lines = summarize(rangeHistory, fromMs, toMs).filter(({ kind }) => kind === 'events');
  expect(lines.map(({ text }) => text)).toEqual(['1 instance move: shop/db']);
});
