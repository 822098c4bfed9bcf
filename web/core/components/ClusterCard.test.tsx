import { expect, it } from 'vitest';
import { NOW_MS } from '~domain/testing/snapshots.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { renderText } from '../../testing/render-component.tsx';
import { ClusterCard } from './ClusterCard.tsx';

const SUMMARY: Omit<ClusterSummary, 'level'> = {
  key: 'prod',
  name: 'prod',
  demo: false,
  product: 'lxd',
  serverVersion: '5.21.3',
  sentence: '',
  quorumSentence: '',
  memberCount: 1,
  members: [{ name: 'node-1', state: 'online' }],
  statuses: { Online: 1 },
  observedAtMs: NOW_MS,
  rollCallIntervalMs: 2000,
};

it.each([
  ['ok', /node-1 online/i],
  ['unknown', /node-1 unknown/i],
] as const)('shows the reported state of a member only with current data: %s', (level, text) => {
  expect(renderText(<ClusterCard summary={{ ...SUMMARY, level }} nowMs={NOW_MS} heading="h2" />)).toMatch(
    text,
  );
});
