/** Reloads the configuration at runtime and applies changes without a restart. */

import { existsSync, watch } from 'node:fs';
import { basename, dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { ClusterConfig, Config } from '../config/config.ts';
import { type DeclaredAccount, withdrawnAccounts } from '../config/declared-accounts.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { formatProblem } from '../config/problems.ts';
import { progressFile } from '../config/progress-file.ts';
import { formatPublicProblem } from '../config/public-problem.ts';
import { idFromName } from '../config/values.ts';
import type { ReloadProblem } from '../wire/settings.ts';

export type ReloadDeps = {
  running: Config;
  /** Reads the configuration and the files that it references. */
  readConfig(): ConfigResult;
  applyClusters(clusters: readonly ClusterConfig[]): Promise<void>;
  /**
   * Restarts the server with this configuration. Returns the reason if that is not possible, otherwise null.
   */
  replace(read: ConfigResult): string | null;
  /** Receives the accounts to lock while a configuration that removes or changes them is not in use. */
  suspendAccounts(names: readonly string[]): void;
  log: FastifyBaseLogger;
  now(): number;
  /**
   * How often the configuration is read again. Polling is needed because the file watcher can miss a replaced
   * certificate file.
   */
  everyMs: number;
};

export type ConfigReloader = {
  /** Returns why the configuration on disk is not in use, or null if it is. */
  problem(): ReloadProblem | null;
  /** Reads and applies the configuration now, and logs again why it is not in use. */
  reload(): void;
  /** Resolves when a reload in progress has finished. */
  stop(): Promise<void>;
};

export const FILE_CHECK_INTERVAL_MS = 5000;

const MAX_REPORTED_ERRORS = 10;
const NO_CLUSTER = 'no cluster is configured';
const NO_CLUSTER_LEFT =
  'no cluster is left, so the other changes apply after a restart or with the next cluster';

/**
 * A change is applied only if a second read after this delay gives the same result, which skips partly
 * written files.
 */
const SETTLED_AFTER_MS = 200;

/** A configuration in comparable form. `others` contains everything except the clusters. */
type ComparableConfig = { accounts: readonly DeclaredAccount[] | null } & (
  | { clusters: readonly ClusterConfig[]; others: object }
  | { problem: string }
);

export function watchConfig(deps: ReloadDeps): ConfigReloader {
  const { running, readConfig, applyClusters, replace, log, everyMs } = deps;
  const isDemo = running.clusters.length === 0;
  let applied: ComparableConfig | null = toComparable({ ok: true, config: running, warnings: [] }, isDemo);
  let problem: ReloadProblem | null = null;
  let suspended: readonly string[] = [];
  let served: readonly ClusterConfig[] = running.clusters;
  let last = applied;
  let settleTimer: NodeJS.Timeout | undefined;
  let work = Promise.resolve();

  const isBeingRemoved = ({ serverFingerprint }: ClusterConfig): boolean =>
    running.file !== null && existsSync(progressFile(running.file, 'removal', serverFingerprint));
  const checkSoon = (): void => {
    clearTimeout(settleTimer);
    settleTimer = setTimeout(check, SETTLED_AFTER_MS);
  };
  const check = (): void => {
    const read = readConfig();
    const now = toComparable(read, served.every(isBeingRemoved));
    const isSettled = isDeepStrictEqual(now, last);
    last = now;
    if (!isSettled) checkSoon();
    else if (!isDeepStrictEqual(now, applied)) {
      applied = now;
      applyConfig(read, now);
    }
  };
  /** A file that does not show its accounts leaves the locks as they are. */
  const suspendWithdrawn = ({ accounts }: ComparableConfig): void => {
    if (accounts === null) return;
    suspended = withdrawnAccounts(running.access?.accounts ?? [], accounts);
    deps.suspendAccounts(suspended);
    if (suspended.length > 0)
      log.warn({ accounts: suspended }, 'accounts that the new configuration removes or changes are locked');
  };
  const report = (kind: ReloadProblem['kind'], errors: readonly string[]): void => {
    problem = {
      kind,
      atMs: deps.now(),
      errors: errors.slice(0, MAX_REPORTED_ERRORS),
      errorCount: errors.length,
      suspendedAccounts: suspended.length,
    };
  };
  const applyConfig = (read: ConfigResult, now: ComparableConfig): void => {
    if ('problem' in now) {
      log.warn({ reason: now.problem }, INVALID_CONFIG_MESSAGE);
      suspendWithdrawn(now);
      report('rejected', read.ok ? [NO_CLUSTER] : read.problems.map(formatPublicProblem));
      return;
    }
    problem = null;
    // Leaving demo mode requires a full restart, so that no demo data remains next to a real cluster.
    const endsDemo = isDemo && now.clusters.length > 0;
    const needsRestart = endsDemo || !isDeepStrictEqual(now.others, othersOf(running));
    // A restart without clusters would put the demo in place of the real data.
    const canRestart = isDemo || now.clusters.length > 0;
    const obstacle = needsRestart ? (canRestart ? replace(read) : NO_CLUSTER_LEFT) : null;
    if (needsRestart && obstacle === null) return;
    suspendWithdrawn(now);
    if (obstacle !== null) {
      log.warn({ reason: obstacle }, 'the configuration changed: restart Rollcall to apply it');
      report('restart-required', [obstacle]);
    }
    if (isDemo) return;
    warnIfRenamed(served, now.clusters, log);
    served = now.clusters;
    work = work.then(async () => {
      try {
        await applyClusters(now.clusters);
      } catch (error) {
        log.error(
          { err: error },
          'could not apply the configuration of every cluster; the others keep running',
        );
      }
    });
  };

  const timer = setInterval(check, everyMs);
  const stopWatching = running.file === null ? () => {} : watchFile(running.file, checkSoon);
  return {
    problem: () => problem,
    reload() {
      applied = null;
      check();
    },
    stop() {
      clearInterval(timer);
      clearTimeout(settleTimer);
      stopWatching();
      return work;
    },
  };
}

const INVALID_CONFIG_MESSAGE = 'the new configuration is invalid; the previous one stays in use';

function toComparable(read: ConfigResult, mayBeEmpty: boolean): ComparableConfig {
  if (!read.ok)
    return { problem: read.problems.map(formatProblem).join('; '), accounts: read.declaredAccounts };
  const { clusters, access, file } = read.config;
  const accounts = file === null ? null : (access?.accounts ?? []);
  if (clusters.length === 0 && !mayBeEmpty) return { problem: NO_CLUSTER, accounts };
  return { clusters, others: othersOf(read.config), accounts };
}

/** Warns that a renamed cluster starts a new history unless its configuration sets `id`. */
function warnIfRenamed(
  before: readonly ClusterConfig[],
  after: readonly ClusterConfig[],
  log: ReloadDeps['log'],
): void {
  const without = (clusters: readonly ClusterConfig[], others: readonly ClusterConfig[]): ClusterConfig[] =>
    clusters.filter(({ key }) => others.every((each) => each.key !== key));
  const gone = without(before, after);
  for (const cluster of without(after, before)) {
    const was = gone.find((each) => pinOf(each) === pinOf(cluster));
    const hasOwnId = cluster.key !== idFromName(cluster.name);
    if (was === undefined || hasOwnId) continue;
    const remedy = `to keep its history, set "id: ${was.key}" in its configuration`;
    log.warn({ cluster: cluster.key, before: was.key }, `the cluster was renamed: ${remedy}`);
  }
}

const pinOf = ({ settingsFingerprint, serverFingerprint }: ClusterConfig): string =>
  settingsFingerprint ?? serverFingerprint;

/** Only the TLS file names are compared, because a renewed certificate is picked up without a restart. */
function othersOf(config: Config): object {
  const { tls } = config;
  return { ...config, clusters: null, tls: tls && [tls.written.cert, tls.written.key] };
}

/** Watches the directory, because many editors replace the file instead of writing to it. */
function watchFile(file: string, onSaved: () => void): () => void {
  try {
    const watcher = watch(dirname(file), { persistent: false }, (_event, name) => {
      if (name === basename(file)) onSaved();
    });
    // If watching fails, the periodic read still detects changes.
    watcher.on('error', () => watcher.close());
    return () => watcher.close();
  } catch {
    return () => {};
  }
}
