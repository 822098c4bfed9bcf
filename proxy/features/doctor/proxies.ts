/** Checks the Rollcall processes that share a database: one must be polling, and their clocks must agree. */

import { formatPreciseDuration } from '#core/domain/text/duration.ts';
import type { PostgresLocation } from '#core/history/location/location.ts';
import { type ProxyRegistry, readProxies } from '#core/history/proxies.ts';
import { type Finding, reporterFor } from './finding.ts';

/**
 * If the clocks of two Rollcall processes differ, each shows the wrong age for data that the other recorded.
 */
const MAX_SKEW_MS = 2000;

/**
 * Returns no findings if no Rollcall process is running or the database is unreadable. The history check
 * reports the latter.
 */
export async function examineProxies(name: string, place: PostgresLocation): Promise<Finding[]> {
  const found = await readProxies(place);
  return found.ok ? checkProxies(name, found.value) : [];
}

function checkPolling(database: string, { proxies, isLeaseHeld }: ProxyRegistry): Finding[] {
  const reporter = reporterFor(database);
  const polling = proxies.filter(({ polls }) => polls).map(({ name }) => name);
  const figures = { proxies: proxies.length };
  const names = proxies.map(({ name }) => name).join(', ');
  if (polling.length > 0)
    return [reporter.ok('proxies', `${polling.join()} polls the clusters on behalf of ${names}`, figures)];
  if (isLeaseHeld)
    return [
      reporter.ok(
        'proxies',
        'a Rollcall process polls the clusters, but has not reported its name yet',
        figures,
      ),
    ];
  if (proxies.length === 0) return [];
  const remedy = 'retry in a few seconds, then check the log of each Rollcall process';
  return [
    reporter.warning(
      'proxies',
      `no Rollcall process is polling the clusters (running: ${names})`,
      remedy,
      figures,
    ),
  ];
}

export function checkProxies(database: string, registry: ProxyRegistry): Finding[] {
  const reporter = reporterFor(database);
  return [
    ...checkPolling(database, registry),
    ...registry.proxies.flatMap(({ name, aheadMs }) => {
      if (Math.abs(aheadMs) < MAX_SKEW_MS) return [];
      const what = `${name}: its clock is ${formatPreciseDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} the database's`;
      return [
        reporter.warning('proxies', what, 'correct the clock: compare timedatectl on both machines', {
          skewMs: aheadMs,
        }),
      ];
    }),
  ];
}
