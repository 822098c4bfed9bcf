// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished } from 'vitest';
import { NO_INSTANCES } from '~domain/instances/instance.ts';
import { identify } from '~domain/problems/detect.ts';
import { NOW_MS, lifecycle, online, operation, snapshotOf, vitals } from '~domain/testing/snapshots.ts';
import type { ClusterView } from '~wire/delta.ts';
import { useRoutineActivity } from './useTimelineHistory.ts';

const withInstances = (count: number) =>
  snapshotOf({
    members: [
      online('node-1', undefined, {
        vitals: { ...vitals(), instances: { ...NO_INSTANCES, running: count, containers: count } },
      }),
    ],
  });
const LARGE = withInstances(300);
const PROBLEM = {
  ...identify('oom-kills', {
    subject: { kind: 'instance', project: 'default', name: 'db', member: 'node-1' },
    level: 'degraded',
  }),
  since: { atMs: NOW_MS, witnessed: true },
  seenAtMs: NOW_MS,
};

function EventCount({ view, nowMs }: { view: ClusterView; nowMs: number }) {
  return useRoutineActivity(view, String(view.events.length), nowMs).listKey;
}

it.each([
  ['waits in a large cluster', LARGE, 29_000, '0'],
  ['appears there after 30 s', LARGE, 30_000, '1'],
  ['appears at once during a problem', { ...LARGE, problems: [PROBLEM] }, 1000, '1'],
  [
    'appears at once with a failed operation',
    { ...LARGE, operations: [operation('a', { status_code: 400 })] },
    1000,
    '1',
  ],
  ['appears at once in a small cluster', withInstances(20), 1000, '1'],
  [
    'appears at once after a switch of cluster',
    { ...LARGE, cluster: { ...LARGE.cluster, key: 'lab' } },
    1000,
    '1',
  ],
])('a new event %s', (_name, snapshot, afterMs, expected) => {
  const container = document.createElement('div');
  const root = createRoot(container);
  onTestFinished(() => root.unmount());
  const before: ClusterView = { seq: 1, snapshot: LARGE, changes: [], events: [], flapping: [] };
  const events = [lifecycle(1)];
  flushSync(() => root.render(<EventCount view={before} nowMs={NOW_MS} />));
  flushSync(() =>
    root.render(<EventCount view={{ ...before, snapshot, events }} nowMs={NOW_MS + afterMs} />),
  );
  expect(container.textContent).toBe(expected);
});

it('keeps the events that it showed during a problem when that ends', () => {
  const container = document.createElement('div');
  const root = createRoot(container);
  onTestFinished(() => root.unmount());
  const before: ClusterView = { seq: 1, snapshot: LARGE, changes: [], events: [], flapping: [] };
  const after = { ...before, events: [lifecycle(1)] };
  for (const view of [before, { ...after, snapshot: { ...LARGE, problems: [PROBLEM] } }, after])
    flushSync(() => root.render(<EventCount view={view} nowMs={NOW_MS} />));
  expect(container.textContent).toBe('1');
});
