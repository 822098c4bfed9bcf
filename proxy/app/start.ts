/** `rollcall start`: runs the server until a signal ends it. */

import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isatty } from 'node:tty';
import type { Logger } from 'pino';
import { formatWarnings, configErrorOutput } from '../core/cli/check.ts';
import { listenErrorOutput } from '../core/cli/listen-error.ts';
import { EXIT, type Output, dataInUse } from '../core/cli/output.ts';
import type { Config } from '../core/config/config.ts';
import type { ConfigResult } from '../core/config/parse-config.ts';
import { warnIfEmptyFile } from '../core/history/location/empty-file.ts';
import { type Lock, acquireLock } from '../core/history/location/lock.ts';
import { clustersForConversion } from '../core/history/migration/convert.ts';
import { logDamagedRows } from '../core/history/upkeep/damaged-rows.ts';
import { openInThread } from '../core/history/worker.ts';
import { waitForAddress } from '../core/http/listen-address.ts';
import { INVOCATION } from '../core/util/invocation.ts';
import { createLog } from '../core/util/log.ts';
import { lossy } from '../core/util/lossy-output.ts';
import { readNetworkIdentity } from '../core/util/network-identity.ts';
import { err } from '../core/util/result.ts';
import { VERSION } from '../core/util/version.ts';
import { type ServerHandover, createBrowserEnrollment } from '../features/setup/enroll/browser-enrollment.ts';
import { checkConfigChange } from './config-change.ts';
import { createRestarter } from './restart.ts';
import { type Service, serve } from './serve.ts';

const IN_MEMORY = ':memory:';
/** The process exits after this time even if a stream or a hung server blocks the shutdown. */
const SHUTDOWN_TIMEOUT_MS = 5000;
/**
 * Ctrl-C arrives twice, from the terminal and from npm. Only a Ctrl-C after this window forces an
 * exit.
 */
const DUPLICATE_SIGNAL_WINDOW_MS = 1000;
const DATA_IN_USE_HINT =
  'stop that process, or choose another directory with ROLLCALL_DATA or "data" in rollcall.yaml';

type StartOptions = {
  readSettings(): ConfigResult;
  configFile: string;
  root: string;
  print(output: Output): void;
};

export async function start({ readSettings, configFile, root, print }: StartOptions): Promise<void> {
  const settings = readSettings();
  if (!settings.ok) {
    print(configErrorOutput(settings));
    return;
  }
  process.stderr.write(formatWarnings(settings.warnings));
  const { config } = settings;
  const log = createLog(config.logLevel, lossy(process.stdout));
  process.on('uncaughtException', (error) => {
    log.fatal({ err: error }, 'Rollcall crashed with an uncaught exception');
    process.exit(EXIT.failed);
  });
  // By default, SIGUSR1 opens the Node.js inspector, which would expose private keys in memory.
  process.on('SIGUSR1', () => log.warn('ignoring SIGUSR1: the inspector is disabled'));
  logDamagedRows(log);
  const dataLocks = createDataLocks(log);
  const inUse = dataLocks.acquire(config);
  if (inUse !== null) {
    print(dataInUse(config.dataDir, inUse, DATA_IN_USE_HINT));
    return;
  }
  /** Reused across restarts so that browsers can reconnect. */
  let port: number | undefined;
  let reloadedAtMs: number | undefined;
  const stopping = new AbortController();
  const succession: ServerHandover = {
    successor(read) {
      const next = checkConfigChange(config, read);
      if (!next.ok) return next;
      const { dataDir } = next.value;
      const pid = dataLocks.acquire(next.value);
      return pid === null ? next : err(`${dataDir} is in use by process ${pid}; ${DATA_IN_USE_HINT}`);
    },
    serveNext(next) {
      reloadedAtMs = Date.now();
      void run(next);
    },
  };
  const restarter = createRestarter(async (served: Config): Promise<Service> => {
    await waitForAddress(served.listen.host, { log, signal: stopping.signal });
    const service = await serve({
      config: served,
      reloadedAtMs,
      port,
      log,
      version: VERSION,
      staticDir: join(root, 'dist'),
      readSettings,
      replace(read) {
        const next = succession.successor(read);
        if (!next.ok) return next.error;
        log.info('the configuration has changed and is being applied');
        succession.serveNext(next.value);
        return null;
      },
      enrolling: createBrowserEnrollment({
        configFile,
        endsDemo: served.clusters.length === 0,
        async enroll(draft) {
          const { enroll, systemPlace } = await import('./all-commands.ts');
          return enroll({ ...draft, configPath: configFile, nowMs: Date.now(), place: systemPlace, pause });
        },
        readSettings() {
          const read = readSettings();
          process.stderr.write(formatWarnings(read.warnings));
          return read;
        },
        configured() {
          const read = readSettings();
          return (read.ok ? read.config : served).clusters;
        },
        ...succession,
      }),
      async openStore(place) {
        if (place !== null) warnIfEmptyFile(place, log);
        const store = openInThread(place ?? IN_MEMORY, {
          clusters: clustersForConversion(served.clusters),
          log: (level, message) => log[level](message),
        });
        // Monitoring continues from the stored state, so it starts only when that can be read.
        await store.converted(stopping.signal);
        return store;
      },
      networkIdentity: readNetworkIdentity,
      now: Date.now,
      random: Math.random,
    });
    port = Number(new URL(service.url).port) || served.listen.port;
    dataLocks.releaseOthers(served);
    process.stdout.write(startupMessage(served, service));
    return service;
  });
  const run = async (next: Config): Promise<void> => {
    try {
      await restarter.serve(next);
    } catch (error) {
      if (stopping.signal.aborted && error instanceof Error && error.name === 'AbortError') return;
      const listenError = listenErrorOutput(error, { ...next.listen, port: port ?? next.listen.port });
      if (listenError === null) throw error;
      print(listenError);
    }
  };
  // Register the handlers first, so that a signal during startup also causes a clean shutdown.
  closeOnSignal({
    close() {
      stopping.abort();
      return restarter.close();
    },
  });
  // In a terminal, SIGHUP means that the terminal was closed, and keeps its default of ending the process.
  if (![0, 1, 2].some(isatty))
    process.on('SIGHUP', () => {
      log.info('SIGHUP: reloading the configuration and certificates');
      process.stderr.write(formatWarnings(readSettings().warnings));
      restarter.current()?.reload();
    });
  await run(config);
}

type DataLocks = {
  /**
   * Locks the data directory. Returns the PID of another process that holds the lock, otherwise null. Other
   * failures are only logged.
   */
  acquire(config: Config): number | null;
  /** Releases the locks on all other data directories. */
  releaseOthers(config: Config): void;
};

function createDataLocks(log: Logger): DataLocks {
  const locks = new Map<string, Lock>();
  return {
    acquire({ clusters, dataDir }) {
      // The demo does not write to disk.
      if (clusters.length === 0 || locks.has(dataDir)) return null;
      const lock = acquireLock(dataDir, process.pid);
      if (lock.ok) locks.set(dataDir, lock.value);
      else if (lock.error.kind === 'held') return lock.error.pid;
      else
        log.warn(
          { dataDir, reason: lock.error.message },
          `the data directory could not be locked, so a second Rollcall process could write to it (run ${INVOCATION.command} doctor for details)`,
        );
      return null;
    },
    releaseOthers({ dataDir }) {
      for (const [held, lock] of locks) {
        if (held === dataDir) continue;
        lock.release();
        locks.delete(held);
      }
    },
  };
}

function startupMessage({ clusters, source }: Config, { url }: Service): string {
  const summary =
    clusters.length === 0
      ? 'DEMO: no cluster is configured, so this is a simulated one. See README.md to connect your own.'
      : `Clusters from ${source}: ${clusters.map(({ name }) => name).join(', ')}.`;
  return `${summary}\nRollcall ${VERSION} is at ${url} (Ctrl-C stops it)\n`;
}

function closeOnSignal(running: Pick<Service, 'close'>): void {
  let firstAtMs: number | null = null;
  const stop = (signal: NodeJS.Signals): void => {
    if (firstAtMs !== null) {
      const isLater = Date.now() - firstAtMs > DUPLICATE_SIGNAL_WINDOW_MS;
      if (signal === 'SIGINT' && isLater) process.exit(EXIT.failed);
      return;
    }
    firstAtMs = Date.now();
    const forceExitTimer = setTimeout(() => process.exit(EXIT.failed), SHUTDOWN_TIMEOUT_MS);
    void running.close().then(() => {
      clearTimeout(forceExitTimer);
      process.exitCode = EXIT.ok;
    });
  };
  process.on('SIGINT', stop);
  process.on('SIGTERM', stop);
}
