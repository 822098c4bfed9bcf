import { expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '~domain/time.ts';
import type { ClusterTotals } from '~wire/incident-totals.ts';
import { renderLinks, renderText } from '#web/testing/render-component.tsx';
import { ClusterTotalsTable } from './ClusterTotalsTable.tsx';
import { countAllIncidents, describeInstances, describeTotals } from './totals.ts';

const RANGE = { fromMs: Date.UTC(2027, 0, 1), toMs: Date.UTC(2027, 0, 2) };
const NONE = { minMs: 0, maxMs: 0 };
const QUIET: ClusterTotals = {
  cluster: 'lab',
  incidents: [],
  open: 0,
  length: NONE,
  longest: NONE,
  instances: { down: 0, unknown: 0, isLowerBound: false },
  levels: [{ ...RANGE, level: 'ok' }],
};
const UNRECORDED: ClusterTotals = { ...QUIET, cluster: 'new', levels: [{ ...RANGE, level: 'unknown' }] };
const FAILED: ClusterTotals = {
  ...QUIET,
  cluster: 'prod',
  incidents: [0, HOUR_MS].map((ms) => ({
    fromMs: RANGE.fromMs + ms,
    toMs: RANGE.fromMs + ms + MINUTE_MS,
    severity: 'degraded',
  })),
  length: { minMs: 2 * MINUTE_MS, maxMs: 2 * MINUTE_MS },
  longest: { minMs: MINUTE_MS, maxMs: MINUTE_MS },
  instances: { down: 326, unknown: 0, isLowerBound: false },
};

const headlineOf = (...clusters: ClusterTotals[]): string[] => [
  countAllIncidents({ ...RANGE, clusters }),
  describeTotals({ ...RANGE, clusters }, RANGE, true),
];
const tableOf = (...clusters: ClusterTotals[]) => (
  <ClusterTotalsTable totals={{ ...RANGE, clusters }} bounds={RANGE} rolling={null} names={new Map()} />
);

it('adds up the clusters', () => {
  expect(headlineOf(FAILED, QUIET, FAILED)).toEqual([
    '4 incidents',
    'The longest took 1 min. 652 instances were down.',
  ]);
});

it('says how many incidents are still open', () => {
  expect(headlineOf({ ...FAILED, open: 1 }, FAILED)[1]).toMatch(/^1 is still open\./);
});

it('dates the state of an open incident if the totals are outdated', () => {
  const outdated = (cluster: ClusterTotals) =>
    describeTotals({ ...RANGE, clusters: [cluster] }, RANGE, false);
  expect(outdated({ ...FAILED, open: 1 })).toMatch(/^At the last update, 1 was open\./);
  expect(outdated({ ...FAILED, open: 1, incidents: FAILED.incidents.slice(1) })).toMatch(
    /^At the last update, it had been open for 1 min\./,
  );
});

it('counts the instances in an unknown state beside those that were down', () => {
  const [, detail] = headlineOf({ ...FAILED, instances: { down: 1, unknown: 74, isLowerBound: false } });
  expect(detail).toMatch(/1 instance was down\. The state of 74 others is unknown\.$/);
});

it('does not present time without data as free of incidents', () => {
  expect(headlineOf(QUIET)).toEqual(['No incidents', '']);
  expect(headlineOf(QUIET, UNRECORDED)).toEqual(['No incidents', 'Part of this time has no data.']);
  expect(headlineOf(UNRECORDED)).toEqual(['No data', '']);
  expect(renderText(tableOf(QUIET, UNRECORDED))).toMatch(/No datalab\s0new\sunknown(1\sd|24\sh)$/);
  expect(renderText(tableOf(QUIET))).not.toContain('No data');
});

it('marks an incomplete count of instances', () => {
  expect(describeInstances({ down: 3, unknown: 5, isLowerBound: true })).toBe('at least 3, and 5 unknown');
  expect(describeInstances({ down: 0, unknown: 0, isLowerBound: true })).toBe('unknown');
});

it('links to the same range', () => {
  expect(renderLinks(tableOf(FAILED))).toEqual([
    '/clusters/prod/timeline?from=2027-01-01T00:00:00Z&to=2027-01-02T00:00:00Z',
    '/incidents?cluster=prod&from=2027-01-01T00:00:00Z&to=2027-01-02T00:00:00Z',
  ]);
});

it('lists the clusters with the most trouble first, by the time that is certain', () => {
  const longer = { ...FAILED, cluster: 'longer', length: { minMs: HOUR_MS, maxMs: HOUR_MS } };
  const rebooted = { ...FAILED, cluster: 'rebooted', length: { minMs: 0, maxMs: 20 * HOUR_MS } };
  const names = renderLinks(tableOf(QUIET, UNRECORDED, rebooted, FAILED, longer)).flatMap(
    (link) => /^\/clusters\/(\w+)/.exec(link)?.[1] ?? [],
  );
  expect(names).toEqual(['longer', 'prod', 'rebooted', 'lab', 'new']);
});
