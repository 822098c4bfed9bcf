import { QueryClient } from '@tanstack/react-query';
import { expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import {
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  failed,
  online,
  silent,
  snapshotOf,
} from '~domain/testing/snapshots.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { clusterQuery, clustersQuery } from '#web/core/api/queries.ts';
import { WALL_DEFAULTS } from '#web/core/url/wall-settings.ts';
import { renderHtml } from '#web/testing/render-component.tsx';
import { DEAD_STANDALONE, STANDALONE } from '../testing/standalone.ts';
import { summaryOf } from '../testing/summaries.ts';
import { WallDisplayContext, estimateDisplay } from '../wall-display.ts';
import { WallDashboard } from './WallDashboard.tsx';

function renderAtNight(scene: SnapshotOverrides, clusters: ClusterSummary[] = []): string {
  const client = new QueryClient();
  client.setQueryData(clusterQuery('prod').queryKey, responseOf(snapshotOf(scene)));
  client.setQueryData(clustersQuery().queryKey, { nowMs: NOW_MS, clusters });
  const display = estimateDisplay({ ...WALL_DEFAULTS, zone: 'UTC', night: { fromMin: 0, toMin: 6 * 60 } });
  return renderHtml(
    <WallDisplayContext value={display}>
      <WallDashboard cluster="prod" />
    </WallDisplayContext>,
    { client },
  );
}

it('stays bright at night while another cluster is critical', () => {
  expect(renderAtNight({}, [summaryOf('lab', 'ok')])).toContain('data-dimmed');
  expect(renderAtNight({}, [summaryOf('lab', 'critical')])).not.toContain('data-dimmed');
});

it('counts the servers that respond while the member list cannot be read', () => {
  const lost = ['node-2', 'node-3'].map((name) => ({ ...online(name), probe: silent({ forMs: MINUTE }) }));
  const scene = { members: [online('node-1'), ...lost], parts: { members: failed('blocked', MINUTE) } };
  expect(renderAtNight({})).toContain('>live · ');
  expect(renderAtNight(scene)).toContain('>1 server responds · member list');
});

it('does not say that a dead server responds, or that it was unreachable', () => {
  const html = renderAtNight(DEAD_STANDALONE);
  expect(html).toContain('>no response · data');
  expect(html).not.toContain('was Unreachable');
});

it('calls only a standalone server a server', () => {
  expect(renderAtNight(STANDALONE)).toMatch(/>Server prod: OK<.*aria-label="Servers"/s);
  expect(renderAtNight({ members: [online('node-1')] })).toMatch(/>Cluster prod: .*aria-label="Members"/s);
});

it('does not say that no other voter may fail once too few are left', () => {
  const withSilent = (...names: string[]) => ({
    members: ['node-1', 'node-2', 'node-3'].map((name) => ({
      ...online(name),
      ...(names.includes(name) && { probe: silent({ forMs: 1000 }) }),
    })),
  });
  expect(renderAtNight(withSilent('node-3'))).toContain('2 of 3 voters: no other may fail');
  expect(renderAtNight(withSilent('node-1', 'node-2', 'node-3'))).toContain('0 of 3 voters known to be up');
});

it('calls a standalone server by its configured name', () => {
  expect(renderAtNight(STANDALONE)).not.toMatch(/\bnas\b/);
});
