/** Checks a configured PostgreSQL database: whether it is in use, accepts writes and has dedicated sessions. */

import { formatBytes } from '#core/config/values.ts';
import { resolveActiveLocation } from '#core/history/location/active-location.ts';
import { type PostgresLocation, formatLocation } from '#core/history/location/location.ts';
import { damageAdvice } from '#core/history/remedy.ts';
import type { Retention, StoreFailure, StoreFailureKind } from '#core/history/store.ts';
import { POOLING_PROBLEM, POOLING_REMEDY, inspectConnection } from '#core/history/upkeep/postgres-inspect.ts';
import { FULL_CHECK } from './blocks.ts';
import { type Finding, reporterFor } from './finding.ts';
import { sizeInThread } from './history.ts';
import { examineProxies } from './proxies.ts';
import { examineRetention } from './retention.ts';

const DEFAULT_REMEDY =
  'check the "store" option in the configuration, and test the connection from this machine with psql';
const REMEDIES: Partial<Record<StoreFailureKind, string>> = {
  newer: 'run the version of Rollcall that created it, or a later one',
  busy: 'wait until the move or import has finished, or run it again',
};

/**
 * Calls `examineFile` if the history file is used instead. Disk space is not checked, because the database may
 * be on another machine.
 */
export async function examineDatabase(
  store: PostgresLocation,
  dataDir: string,
  retention: Retention,
  signal: AbortSignal,
  examineFile: () => Promise<Finding[]>,
): Promise<Finding[]> {
  const name = formatLocation(store);
  const reporter = reporterFor(name);
  const unusable = ({ kind, message }: StoreFailure): Finding[] => [
    reporter.problem(
      'history',
      `the history cannot be used: ${message}`,
      damageAdvice(kind) ?? REMEDIES[kind] ?? DEFAULT_REMEDY,
    ),
  ];
  const [{ ignoredDatabase }, connection] = await Promise.all([
    resolveActiveLocation({ store, dataDir }),
    inspectConnection(store),
  ]);
  if (ignoredDatabase !== null)
    return [
      reporter.warning('history', ignoredDatabase.problem, ignoredDatabase.remedy),
      ...(await examineFile()),
    ];
  if (!connection.ok) return unusable(connection.error);
  if (connection.value.sharesSessions) return [reporter.problem('history', POOLING_PROBLEM, POOLING_REMEDY)];
  // Skip the other servers: one that is down costs a timeout, and a standby cannot read unlogged tables.
  const primary = { ...store, servers: [connection.value.server], target: 'any' as const };
  const size = await sizeInThread(primary, signal);
  if (!size.ok)
    return size.error.kind === 'not-found'
      ? [reporter.ok('history', 'no history yet')]
      : unusable(size.error);
  const { bytes } = size.value;
  return [
    reporter.ok('history', `readable, ${formatBytes(bytes)}, not checked for damage (${FULL_CHECK})`, {
      bytes,
    }),
    ...examineRetention(name, size.value, retention),
    ...(await examineProxies(name, primary)),
  ];
}
