/** Runs all checks concurrently, in at most about 10 s, without making changes. */
import type { ConfigResult } from '../../config/parse-config.ts';
import { nameOfPlace } from '../../history/place.ts';
import { createEndpointMemory } from '../../cluster/endpoint-memory.ts';
import { examineHttpsCertificate } from './certificates.ts';
import { examineCluster } from './cluster.ts';
import { collect } from './collect.ts';
import { examineDataDirectory } from './data-directory.ts';
import { examineFiles } from './files.ts';
import { type Finding, about } from './finding.ts';
import { examineDatabase, examineHistory } from './history.ts';
import type { Lookup } from './name.ts';
import { examineProvider } from './provider.ts';
import { examineProxies } from './proxies.ts';
import { examineSettings } from './settings.ts';
import { type Waiting, WAITING } from './tools.ts';

/**
 * Assumed cluster size for estimating a history that does not exist yet. Each endpoint counts as a member,
 * with a minimum of three.
 */
const USUAL = { members: 3, poolsPerMember: 1 };

export type Patient = {
  settings: ConfigResult;
  /** Absolute path. The file may not exist. */
  settingsFile: string;
  pid: number;
  now(): number;
  lookup: Lookup;
  /** Overridden in tests. */
  waiting?: Waiting;
};

export async function examine({
  settings,
  settingsFile,
  pid,
  now,
  lookup,
  waiting = WAITING,
}: Patient): Promise<Finding[]> {
  const config = settings.ok ? settings.config : settings.remains;
  const { dataDir, store, clusters, history, tls, access } = config;
  const oidc = access?.oidc ?? null;
  const signal = AbortSignal.timeout(waiting.allMs);
  const tools = { now, lookup, signal, waiting };
  const memory = createEndpointMemory(dataDir, () => {});
  const sizes = clusters.length === 0 ? [0] : clusters.map(({ endpoints }) => endpoints.length);
  const planned = sizes.map((named) => ({ ...USUAL, members: Math.max(USUAL.members, named) }));
  const writes = clusters.length > 0 || !settings.ok;
  const parts = [
    collect(about(settingsFile), signal, async (report) => {
      for (const finding of await examineFiles(settingsFile, clusters, tls)) report(finding);
    }),
    // The simulated cluster does not write to disk.
    ...(writes
      ? [
          collect(about(dataDir), signal, async (report) => {
            for (const finding of await examineDataDirectory(dataDir, pid)) report(finding);
            if (store !== null) return;
            const expected = { retention: history.retention, planned };
            for (const finding of await examineHistory(dataDir, expected, signal)) report(finding);
          }),
        ]
      : []),
    ...(writes && store !== null
      ? [
          collect(about(nameOfPlace(store)), signal, async (report) => {
            for (const finding of await examineDatabase(store, dataDir, signal)) report(finding);
            for (const finding of await examineProxies(store)) report(finding);
          }),
        ]
      : []),
    ...clusters.map(async (cluster) => examineCluster(cluster, await memory.recall(cluster.key), tools)),
    ...(oidc === null
      ? []
      : [
          collect(about(oidc.issuer), signal, async (report) => {
            for (const finding of await examineProvider(oidc, now, waiting.providerMs)) report(finding);
          }),
        ]),
  ];
  const https = tls === null ? [] : examineHttpsCertificate(tls, now());
  return [...examineSettings(settings), ...(await Promise.all(parts)).flat(), ...https];
}
