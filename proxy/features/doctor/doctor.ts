/** Runs all checks concurrently, in at most about 10 s, without making changes. */

import { createEndpointCache } from '#core/cluster/endpoint-cache.ts';
import type { ConfigResult } from '#core/config/parse-config.ts';
import { formatLocation } from '#core/history/location/location.ts';
import { examineHttpsCertificate } from './certificates.ts';
import { examineCluster } from './cluster.ts';
import { collect } from './collect.ts';
import { type DoctorTimeouts, DEFAULT_TIMEOUTS } from './context.ts';
import { examineDataDirectory } from './data-directory.ts';
import { examineDatabase } from './database.ts';
import type { Lookup } from './dns.ts';
import { examineFiles } from './files.ts';
import { type Finding, reporterFor } from './finding.ts';
import { examineHistory } from './history.ts';
import { examineNames } from './names.ts';
import { examineProvider } from './provider.ts';
import { examineSettingsAndPublicUrl } from './public-url.ts';

/**
 * Assumed cluster size for estimating a history that does not exist yet. Each endpoint counts as a member,
 * with a minimum of three.
 */
const TYPICAL_CLUSTER = { members: 3, poolsPerMember: 1 };

export type DoctorOptions = {
  settings: ConfigResult;
  /** The absolute path of the configuration file, which may not exist. */
  settingsFile: string;
  /** The value of `--config`. */
  configOption?: string | undefined;
  pid: number;
  now(): number;
  lookup: Lookup;
  /** Overridden in tests. */
  timeouts?: DoctorTimeouts;
};

export async function runChecks({
  settings,
  settingsFile,
  configOption,
  pid,
  now,
  lookup,
  timeouts = DEFAULT_TIMEOUTS,
}: DoctorOptions): Promise<Finding[]> {
  const config = settings.ok ? settings.config : settings.partial;
  const { dataDir, store, clusters, history, tls, access } = config;
  const oidc = access?.oidc ?? null;
  const signal = AbortSignal.timeout(timeouts.totalMs);
  const tools = { now, lookup, signal, timeouts };
  const memory = createEndpointCache(dataDir, () => {});
  const sizes = clusters.length === 0 ? [0] : clusters.map(({ endpoints }) => endpoints.length);
  const planned = sizes.map((named) => ({
    ...TYPICAL_CLUSTER,
    members: Math.max(TYPICAL_CLUSTER.members, named),
  }));
  const writes = clusters.length > 0 || !settings.ok;
  // The search for damage ends early, so that a large history is reported as partly checked and not as a timeout.
  const blocksSignal = AbortSignal.timeout(Math.ceil(timeouts.totalMs * 0.75));
  const examineFile = () =>
    examineHistory(dataDir, { retention: history.retention, planned }, signal, blocksSignal);
  const parts = [
    collect(reporterFor(settingsFile), signal, async (report) => {
      for (const finding of await examineFiles(settingsFile, clusters, tls)) report(finding);
    }),
    // Skip the disk checks in demo mode, which does not write to disk.
    ...(writes
      ? [
          collect(reporterFor(dataDir), signal, async (report) => {
            for (const finding of await examineDataDirectory(dataDir, pid)) report(finding);
            if (store !== null) return;
            for (const finding of await examineFile()) report(finding);
          }),
        ]
      : []),
    ...(writes && store !== null
      ? [
          collect(reporterFor(formatLocation(store)), signal, async (report) => {
            for (const finding of await examineDatabase(
              store,
              dataDir,
              history.retention,
              signal,
              examineFile,
            ))
              report(finding);
          }),
        ]
      : []),
    ...clusters.map(async (cluster) => examineCluster(cluster, await memory.load(cluster.key), tools)),
    examineNames(clusters, config.alerts.channels, memory, tools),
    ...(oidc === null
      ? []
      : [
          collect(reporterFor(oidc.issuer), signal, async (report) => {
            for (const finding of await examineProvider(oidc, now, timeouts.providerMs)) report(finding);
          }),
        ]),
  ];
  const https = tls === null ? [] : examineHttpsCertificate(tls, now());
  return [
    ...examineSettingsAndPublicUrl(settings, configOption),
    ...(await Promise.all(parts)).flat(),
    ...https,
  ];
}
