/** Reloads the configuration at runtime and applies changes without a restart. */
import { watch } from 'node:fs';
import { basename, dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { ClusterConfig, Config } from '../config/config.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { formatProblem } from '../config/problems.ts';
import { idFromName } from '../config/values.ts';

export type ReloadDeps = {
  running: Config;
  /** Reads the configuration and the files that it references. */
  readConfig(): ConfigResult;
  applyClusters(clusters: readonly ClusterConfig[]): Promise<void>;
  /**
   * Restarts the server with this configuration. Returns the reason if that is not possible, otherwise null.
   */
  replace(read: ConfigResult): string | null;
  log: FastifyBaseLogger;
  /**
   * How often the configuration is read again. Polling is needed because the file watcher can miss a replaced
   * certificate file.
   */
  everyMs: number;
};

/** `stop` resolves when a reload in progress has finished. */
export type ConfigReloader = { stop(): Promise<void> };

/**
 * A change is applied only if a second read after this delay gives the same result, which skips partly
 * written files.
 */
const SETTLED_AFTER_MS = 200;

/** A configuration in comparable form. `others` contains everything except the clusters. */
type ComparableConfig = { clusters: readonly ClusterConfig[]; others: object } | { problem: string };

export function watchConfig(deps: ReloadDeps): ConfigReloader {
  const { running, readConfig, applyClusters, replace, log, everyMs } = deps;
  let applied = toComparable({ ok: true, config: running, warnings: [] });
  let served: readonly ClusterConfig[] = running.clusters;
  let last = applied;
  let settleTimer: NodeJS.Timeout | undefined;
  let work = Promise.resolve();

  const checkSoon = (): void => {
    clearTimeout(settleTimer);
    settleTimer = setTimeout(check, SETTLED_AFTER_MS);
  };
  const check = (): void => {
    const read = readConfig();
    const now = toComparable(read);
    const isSettled = isDeepStrictEqual(now, last);
    last = now;
    if (!isSettled) checkSoon();
    else if (!isDeepStrictEqual(now, applied)) {
      applied = now;
      applyConfig(read, now);
    }
  };
  const applyConfig = (read: ConfigResult, now: ComparableConfig): void => {
    if ('problem' in now) {
      log.warn({ reason: now.problem }, INVALID_CONFIG_MESSAGE);
      return;
    }
    // Leaving demo mode requires a full restart, so that no demo data remains next to a real cluster.
    const isDemo = running.clusters.length === 0;
    if (isDemo || !isDeepStrictEqual(now.others, othersOf(running))) {
      const obstacle = replace(read);
      if (obstacle === null) return;
      log.warn({ reason: obstacle }, 'the configuration changed: restart Rollcall to apply it');
      if (isDemo) return;
    }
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
    stop() {
      clearInterval(timer);
      clearTimeout(settleTimer);
      stopWatching();
      return work;
    },
  };
}

const INVALID_CONFIG_MESSAGE = 'the new configuration is invalid; the previous one stays in use';

function toComparable(read: ConfigResult): ComparableConfig {
  if (!read.ok) return { problem: read.problems.map(formatProblem).join('; ') };
  const { clusters } = read.config;
  if (clusters.length === 0) return { problem: 'no cluster is configured' };
  return { clusters, others: othersOf(read.config) };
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
