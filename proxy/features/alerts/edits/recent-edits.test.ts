import { expect, it, vi } from 'vitest';
import { NOW_MS, lifecycle } from '#core/domain/testing/snapshots.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { err, ok } from '#core/util/result.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { AlertingHarness, STORE_DOWN } from '#testing/alerting-harness.ts';
import { channel } from '#testing/incident-scenario.ts';
import { createRecentEdits } from './recent-edits.ts';

type Read = HistoryReader['occurrences'];

const UPDATE = lifecycle(0, { atMs: NOW_MS - 30 * MINUTE_MS, action: 'instance-updated' });
const EDIT: LifecycleEvent = {
  ...UPDATE,
  edit: { differences: [{ key: 'limits.memory', kind: 'added', after: '64MiB' }] },
};
const noise = (atMs: number): LifecycleEvent => lifecycle(0, { atMs, action: 'instance-exec' });

/** Serves the events, which are sorted newest first. */
const historyOf =
  (events: readonly LifecycleEvent[]): Read =>
  async ({ fromMs, toMs, limit, cursor = '0' }) => {
    const found = events.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
    const end = Number(cursor) + limit;
    const items = found
      .slice(Number(cursor), end)
      .map((event, id) => ({ id, kind: 'lifecycle' as const, atMs: event.atMs, member: null, event }));
    return ok({ items, unreadable: [], next: end < found.length ? String(end) : null });
  };

async function start(read: Read, live: LifecycleEvent[], channels = [channel('slack')]) {
  const test = new AlertingHarness();
  const [occurrences, warn] = [vi.fn<Read>(read), vi.fn<() => void>()];
  const cluster = {
    key: 'prod',
    view: () => ({ events: live }),
    members: { instances: { annotated: () => null } },
    history: { occurrences },
  };
  const now = (): number => test.cluster.nowMs;
  const recentEdits = createRecentEdits({ clusters: { all: () => [cluster] }, log: { warn }, now });
  await test.start(channels, { recentEdits });
  const crash = (...projects: string[]): void => {
    const since = { atMs: NOW_MS, witnessed: true };
    const problem = { name: 'web-1', kind: 'stopped', member: 'node-1', since, watched: true } as const;
    test.cluster.overrides = { instanceProblems: projects.map((project) => ({ ...problem, project })) };
  };
  return { test, crash, occurrences, warn, recentEdits };
}

const hasEdit = ({ text }: AlertMessage): boolean => text.includes('64MiB');

it('mentions an edit that only the history still has, and reads it once', async () => {
  const busy = Array.from({ length: 1500 }, (_, index) => noise(NOW_MS - 1 - index));
  const { test, crash, occurrences } = await start(historyOf([...busy, EDIT]), busy.slice(0, 200));
  await test.pass(10);
  expect(occurrences).not.toHaveBeenCalled();
  crash('default');
  await test.pass(60);
  expect(test.received.map(hasEdit)).toEqual([true]);
  expect(occurrences.mock.calls.filter(([{ cursor }]) => cursor === undefined)).toHaveLength(1);
});

it('mentions an edit whose event gets its differences after the failure', async () => {
  const live: LifecycleEvent[] = [UPDATE];
  const { test, crash } = await start(historyOf([UPDATE]), live);
  crash('default');
  await test.pass(5);
  live[0] = EDIT;
  await test.pass(30);
  expect(test.received.map(hasEdit)).toEqual([true]);
});

it('reads again if a burst replaces all live events before the message', async () => {
  const stored: LifecycleEvent[] = [UPDATE];
  const live = [...stored];
  const { test, crash } = await start(historyOf(stored), live);
  crash('default');
  await test.pass(5);
  [stored[0], live[0]] = [EDIT, noise(test.cluster.nowMs + 1)];
  await test.pass(30);
  expect(test.received.map(hasEdit)).toEqual([true]);
});

it.each<[string, Read, number]>([
  ['hangs', () => new Promise(() => {}), 0],
  ['fails', async () => err(STORE_DOWN), 1],
  ['throws', () => Promise.reject(new Error('closed')), 1],
])('sends the live edit on time if the history %s', async (_title, read, warnings) => {
  const { test, crash, occurrences, warn } = await start(read, [EDIT]);
  const plain = new AlertingHarness();
  await plain.start([channel('slack')]);
  for (const projects of [['default'], []]) {
    crash(...projects);
    plain.cluster.overrides = test.cluster.overrides;
    for (const each of [test, plain]) {
      // Both see the change at the same time of their clocks.
      await each.pass(0);
      await each.pass(40);
    }
  }
  const timeline = ({ received }: AlertingHarness) => received.map(({ id, atMs }) => ({ id, atMs }));
  expect(timeline(test)).toEqual(timeline(plain));
  expect(test.received.map(hasEdit)).toEqual([true, false]);
  expect(occurrences).toHaveBeenCalledOnce();
  expect(warn).toHaveBeenCalledTimes(warnings);
});

it("does not mention the edit to another project's channel", async () => {
  const channels = [channel('webhook'), channel('webhook', { name: 'shop', projects: ['shop'] })];
  const { test, crash } = await start(historyOf([]), [EDIT], channels);
  crash('default', 'shop');
  await test.pass(30);
  const mentions = test.received.map((each) => [each.channel, JSON.stringify(each).includes('64MiB')]);
  expect(Object.fromEntries(mentions)).toEqual({ webhook: true, shop: false });
});

it('forgets the events when the failure is over', async () => {
  const { test, crash, recentEdits } = await start(historyOf([EDIT]), []);
  crash('default');
  await test.pass(30);
  expect(recentEdits.evidenceOf('prod').events).toEqual([EDIT]);
  crash();
  await test.pass(30);
  expect(recentEdits.evidenceOf('prod').events).toEqual([]);
});
