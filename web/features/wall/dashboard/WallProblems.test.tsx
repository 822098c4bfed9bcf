import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { problemOf } from '~domain/testing/problem-records.ts';
import {
  type SnapshotOverrides,
  MINUTE,
  NOW_MS,
  offline,
  online,
  snapshotOf,
  threeHealthy,
  vitals,
} from '~domain/testing/snapshots.ts';
import { startedAt } from '~domain/testing/started-at.ts';
import { lookOfCluster } from '~domain/verdict/look.ts';
import type { Acknowledgment, IncidentSummary } from '~wire/incident.ts';
import { pageAssessment } from '#web/lib/status/page-assessment.ts';
import { WallProblems } from './WallProblems.tsx';

function textOf(scene: SnapshotOverrides, nowMs = NOW_MS): string {
  const view = responseOf(snapshotOf(scene));
  const stale = nowMs > NOW_MS;
  const { verdict, briefing } = pageAssessment(view, nowMs, stale);
  const look = lookOfCluster({ level: verdict.level, problems: briefing });
  const board = { view, verdict, briefing, stale, look, nowMs, proxyLost: stale };
  return renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <WallProblems board={board} />
    </QueryClientProvider>,
  )
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll('\u00a0', ' ');
}

const full = online('node-3', undefined, {
  vitals: vitals({ fullestPool: { name: 'local', usedBytes: 97, totalBytes: 100 } }),
});

const outageOf = (pending: string[], count = pending.length): SnapshotOverrides => ({
  members: threeHealthy().with(1, offline('node-2', MINUTE)),
  problems: [
    { ...problemOf('offline'), key: 'member-down/node-2' },
    {
      ...problemOf('workload-down'),
      key: 'workload/node-2',
      params: { pending, pendingCount: count, unknownCount: count },
    },
  ],
});

const incidentWith = (acknowledgment: Acknowledgment | null): IncidentSummary => ({
  id: 'a1',
  cluster: 'prod',
  title: 'node-2 is offline',
  severity: 'degraded',
  currentSeverity: 'degraded',
  startedAtMs: NOW_MS - 5 * MINUTE,
  endedAtMs: null,
  acknowledgment,
});

it('lists the problems worst first, each with its own start', () => {
  const members = [online('node-1'), offline('node-2', MINUTE), full];
  const since = { atMs: NOW_MS - 10 * MINUTE, witnessed: true };
  expect(textOf(startedAt(snapshotOf({ members }), since, 'pool-full'))).toMatch(
    /Degradednode-2 is offlinefor 1 min, since 03:11.*97% full on node-3for 10 min, since 03:02/,
  );
});

it('gives a lower bound for a start that was not observed', () => {
  const since = { atMs: NOW_MS - MINUTE, witnessed: false };
  expect(textOf(startedAt(snapshotOf({ members: threeHealthy().with(2, full) }), since))).toContain(
    'for at least 1 min, since before 03:11',
  );
});

it('counts the affected instances that it does not name', () => {
  const names = Array.from({ length: 30 }, (_, index) => `web-${index}`);
  const text = textOf(outageOf(names, 50));
  const rest = Number(/and (\d+) more instances/.exec(text)?.[1]);
  expect(rest + (text.match(/web-/g)?.length ?? 0)).toBe(50);
});

it('does not state an outage from stale data', () => {
  const text = textOf(outageOf(['db']), NOW_MS + 10 * MINUTE);
  expect(text).toContain('No fresh dataNo data for 10 minsince 03:12');
  expect(text).not.toMatch(/is offline|db/);
});

it('shows the acknowledgment as text', () => {
  const textWith = (acknowledgment: Acknowledgment | null, nowMs?: number): string =>
    textOf({ ...outageOf(['db']), incident: incidentWith(acknowledgment) }, nowMs);
  const anonymous = { atMs: NOW_MS, by: null, comment: '' };
  expect(textWith(null)).not.toContain('Acknowledged');
  expect(textWith({ atMs: NOW_MS - MINUTE, by: 'ana', comment: 'new <b>disk' })).toMatch(
    /Acknowledged by ana at 03:11: “new &lt;b&gt;disk”$/,
  );
  expect(textWith(anonymous)).toMatch(/Acknowledged at 03:12$/);
  expect(textWith(anonymous, NOW_MS + MINUTE)).toContain('Last known: Acknowledged');
});
