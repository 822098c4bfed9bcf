import { expect, it, onTestFinished } from 'vitest';
import { summarize } from '#core/domain/summary/summary.ts';
import { statusHistoryOf } from '#core/domain/testing/status-history.ts';
import type { NewOccurrence } from '#core/history/store.ts';
import {
  DAY_0,
  HOUR,
  batch,
  lifecycle,
  operationEnded,
  warningBegan,
} from '#core/history/testing/batches.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { makeHistory } from '#testing/history.ts';
import { readLists } from './lists.ts';

const RANGE = { fromMs: DAY_0, toMs: DAY_0 + HOUR };

function event(afterMs: number, action: string, subject: string, previousName?: string): NewOccurrence {
  const started = lifecycle(DAY_0 + afterMs, subject);
  if (started.kind !== 'lifecycle') return started;
  return { ...started, event: { ...started.event, action, ...(previousName && { previousName }) } };
}

function operation(afterMs: number, code: number): NewOccurrence {
  const ended = operationEnded(DAY_0 + afterMs, DAY_0);
  return ended.kind === 'operation'
    ? { ...ended, operation: { ...ended.operation, status_code: code } }
    : ended;
}

const ROUTINE = [lifecycle(DAY_0, 'job-1', 'node-3'), lifecycle(DAY_0 + 1, 'job-2'), operation(2, 200)];
const COPY = 'lxd-move-of-00000000-0000-0000-0000-000000000000';

it.each<[string, NewOccurrence[], number]>([
  ['routine events', [], 0],
  ['failures and warnings', [operation(3, 400), operation(4, 401), warningBegan(DAY_0 + 5, 'Offline')], 3],
  ['a forced stop', [event(3, 'instance-paused', 'db'), event(4, 'instance-stopped', 'db')], 4],
  ['a migration', [event(3, 'instance-migrated', 'db')], 3],
  [
    'a move by copying',
    [
      event(3, 'instance-created', COPY),
      event(4, 'instance-deleted', 'db'),
      event(5, 'instance-renamed', 'db', COPY),
    ],
    5,
  ],
])('summarizes %s alike without loading every event', async (_name, others, loaded) => {
  const history = await makeHistory();
  onTestFinished(() => history.store.close());
  valueOf(await history.store.write(batch(1, RANGE.toMs, { occurrences: [...ROUTINE, ...others] })));
  const statusHistory = statusHistoryOf({ ...RANGE, nowMs: RANGE.toMs, firstMs: DAY_0 });
  const read = async (listsEvents: boolean) => {
    const lists = await readLists(history.past('prod'), RANGE, listsEvents);
    const lines = summarize({ ...lists, statusHistory, notes: [] }, RANGE.fromMs, RANGE.toMs);
    return { lines, loaded: lists.occurrences.length };
  };
  const full = await read(true);
  expect(full.lines.map(({ kind }) => kind)).toContain('events');
  expect(await read(false)).toEqual({ lines: full.lines, loaded });
});
