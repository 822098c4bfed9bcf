import { expect, it } from 'vitest';
import type { Alert } from '~wire/alerts.ts';
import { changedAlerts } from './useNotifications.ts';

const alert = (id: string, endedAtMs: number | null): Alert => ({
  id,
  cluster: 'prod',
  level: 'degraded',
  members: ['node-2'],
  text: 'node-2 unreachable.',
  beganAtMs: 1000,
  endedAtMs,
});

it('tells of each beginning and each end once', () => {
  const before = [alert('goes on', null), alert('ends', null), alert('was over', 2000)];
  const ended = alert('ends', 3000);
  const begun = alert('begins', null);
  const missed = alert('came and went', 3000);
  const now = [missed, begun, alert('goes on', null), ended, alert('was over', 2000)];
  expect(changedAlerts(before, now)).toEqual([missed, begun, ended]);
  expect(changedAlerts(now, now)).toEqual([]);
});
