import { expect, it } from 'vitest';
import { change, happened, note, operationEnded, warned } from '../testing/history.ts';
import { statusHistoryOf } from '../testing/status-history.ts';
import { chronicle } from './chronicle.ts';

const told = (...[rangeHistory, fromMs, toMs]: Parameters<typeof chronicle>) =>
  chronicle(rangeHistory, fromMs, toMs).map(({ atMs, untilMs, source, kind, text }) => [
    atMs,
    untilMs,
    source,
    kind,
    text,
  ]);

it('lists all entries that overlap a range in chronological order', () => {
  expect(
    told(
      {
        statusHistory: statusHistoryOf({
          blind: [
            { fromMs: 10, toMs: 20, cause: 'asleep' },
            { fromMs: 20, toMs: 120, cause: 'not-running' },
            { fromMs: 900, toMs: null, cause: 'unanswered' },
          ],
        }),
        changes: [change(200), change(99), change(1000)],
        occurrences: [operationEnded(150), warned(100, 'ended'), happened(1000)],
        notes: [
          note(50, 101, { text: 'a' }),
          note(50, null, { text: 'b' }),
          note(300, null, { deleted: true }),
        ],
      },
      100,
      1000,
    ),
  ).toEqual([
    [20, 120, 'blind', 'not-running', 'no data'],
    [50, 101, 'note', 'note', 'a'],
    [100, null, 'event', 'warning', 'warning ended: Offline cluster member (low)'],
    [150, null, 'event', 'operation', 'Creating instance: Success'],
    [200, null, 'change', 'status', 'Online → Offline'],
    [900, null, 'blind', 'unanswered', 'no status'],
  ]);
});

it('includes an ongoing data gap in every later range', () => {
  const statusHistory = statusHistoryOf({ blind: [{ fromMs: 10, toMs: null, cause: 'unanswered' }] });
  expect(told({ statusHistory, changes: [], occurrences: [], notes: [] }, 500, 600)).toHaveLength(1);
});

it('words a failed probe as a wait only if the member waited before it responded again', () => {
  const span = (fromMs: number, ours: 'silent' | 'answering') => ({ fromMs, status: 'Online', ours });
  const wait = (fromMs: number) => ({ ...span(fromMs, 'silent'), isWaiting: true as const });
  const a = [
    span(100, 'silent'),
    span(150, 'answering'),
    span(200, 'silent'),
    wait(210),
    span(250, 'answering'),
    wait(300),
  ];
  const changes = [100, 200, 300].map((atMs) =>
    change(atMs, { kind: 'answering', member: 'a', after: 'silent' }),
  );
  const entries = chronicle(
    { statusHistory: statusHistoryOf({ members: { a } }), changes, occurrences: [], notes: [] },
    0,
    400,
  );
  expect(entries.map(({ text }) => text)).toEqual([
    'unreachable',
    'stopped responding, then waiting for the upgrade',
    'waiting for the upgrade',
  ]);
  expect(entries.map(({ item }) => item)).toEqual(changes);
});
