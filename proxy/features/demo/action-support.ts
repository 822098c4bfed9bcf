/** Lets users run actions in the demo: suspends the scripted faults and reboots hosts that are ready. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '#core/cluster/cluster.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { Feature } from '#core/http/feature.ts';
import type { DemoSim } from '#sim/demo.ts';

const CLUSTER_ROUTE = '/api/clusters/:cluster';
const START_ROUTE = `${CLUSTER_ROUTE}/maintenance`;
/** These prefixes include previews and plans, so a fault usually ends before the user confirms. */
const ACTION_ROUTES = [`${CLUSTER_ROUTE}/actions`, START_ROUTE];

/** The script resumes this long after the last action or run. */
const IDLE_MS = 3 * MINUTE_MS;
/** Long enough to see that the member is ready. */
const REBOOT_DELAY_MS = 6 * SECOND_MS;
const NEW_KERNEL = '6.8.0-51-generic';
const RECOVERY_TIMEOUT_MS = 60 * SECOND_MS;
const RECOVERY_CHECK_INTERVAL_MS = 250;

export const createActionSupport =
  ({ script, control }: DemoSim, key: string): Feature =>
  (app, { clusters, log, now }) => {
    const stopping = new AbortController();
    let usedAtMs = Number.NEGATIVE_INFINITY;
    /** Resolves when Rollcall has seen the end of the scripted fault. Null while the script is running. */
    let recovery: Promise<void> | null = null;
    let rebootedTurn = '';

    app.addHook('preHandler', async ({ method, routeOptions: { url = '' } }) => {
      if (method !== 'POST' || !ACTION_ROUTES.some((route) => url.startsWith(route))) return;
      usedAtMs = now();
      recovery ??= script.suspend().then(() => waitUntilHealthy(clusters.get(key), now, stopping.signal));
      // Otherwise the run would pause at its first gate because of a fault that the user did not cause.
      if (url === START_ROUTE) await recovery;
    });

    clusters.listen((_cluster, { snapshot: { maintenanceRun: run } }) => {
      if (run === undefined) {
        if (recovery === null || now() - usedAtMs < IDLE_MS) return;
        recovery = null;
        script.resume();
        return;
      }
      usedAtMs = now();
      const { id, member, step, stepSinceMs } = run;
      const turn = `${id}/${member}`;
      if (step !== 'ready' || turn === rebootedTurn || now() - stepSinceMs < REBOOT_DELAY_MS) return;
      rebootedTurn = turn;
      control
        .reboot({ member, kernel: NEW_KERNEL })
        .catch((error: unknown) => log.warn({ err: error, member }, 'could not reboot the simulated host'));
    });

    return { stop: () => stopping.abort() };
  };

/** Gives up after a timeout, because the user may have caused a problem. */
async function waitUntilHealthy(
  cluster: Cluster | undefined,
  now: () => number,
  signal: AbortSignal,
): Promise<void> {
  if (cluster === undefined) return;
  const sinceMs = now();
  while (!signal.aborted && now() - sinceMs < RECOVERY_TIMEOUT_MS) {
    const { snapshot } = cluster.view();
    const isFresh = (snapshot.parts.members.observedAtMs ?? 0) > sinceMs;
    const areAllUp = snapshot.members.every(
      ({ status, probe }) => status === 'Online' && probe.state === 'answering',
    );
    if (isFresh && areAllUp && snapshot.incident === undefined && assess(snapshot, now()).level === 'ok')
      return;
    await sleep(RECOVERY_CHECK_INTERVAL_MS);
  }
}
