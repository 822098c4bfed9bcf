/** Runs a scenario against a simulated or real cluster. It uses the global timers, which may be virtual. */

import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { EXTRA_KINDS } from '#core/config/config.ts';
import { ClustersResponse } from '#core/wire/api.ts';
import { createChecker } from './check/create-checker.ts';
import { type Api, CHAT_CHANNEL, CLUSTER, type CheckResult, type RunLog } from './checker.ts';
import { trueNow } from './clock.ts';
import { readPage } from './page.ts';
import { type RunContext, perform } from './perform.ts';
import type { PreparedFault } from './quiet/fault.ts';
import { startReceiver } from './receiver.ts';
import { type Connection, Rollcall, type Settings } from './rollcall.ts';
import type { Scenario } from './scenario.ts';
import { Supervisor } from './supervisor.ts';
import { type TestedCluster, isCutOff } from './truth.ts';

export type RunResult = CheckResult & {
  log: RunLog;
  startedAtMs: number;
  endedAtMs: number;
  /** Set if the scenario has `capture`. */
  received?: { atMs: number; port: number; text: string }[];
};

const TICK_MS = 1000;
const STARTUP_TIMEOUT_MS = 120_000;
/** The time between the end of the last step and the repair, in which a partial recovery is visible. */
const REPAIR_DELAY_MS = 45_000;
/** A maintenance run cannot end while Rollcall's instance stays stopped, so the operator then repairs early. */
const STRANDED_MS = 600_000;
/** Only catches hangs. */
const WAIT_TIMEOUT_MS = 2 * 3_600_000;

const settingsOf = ({ setup }: Scenario, connection: Connection, url: string): Settings => ({
  clusters: { [CLUSTER]: { ...connection, options: { runsOn: setup.runsOn, ...connection.options } } },
  alerts: {
    channels: [
      { type: 'webhook', url, extraKinds: EXTRA_KINDS },
      { type: 'slack', name: CHAT_CHANNEL, url: `${url}${CHAT_CHANNEL}` },
    ],
  },
  timeZone: 'UTC',
});

export async function runScenario(
  scenario: Scenario,
  cluster: TestedCluster,
  connection: Connection,
  quiet?: PreparedFault,
): Promise<RunResult> {
  const log: RunLog = {
    steps: [],
    messages: [],
    plans: [],
    repairStartedAtMs: Infinity,
    repairedAtMs: Infinity,
  };
  const receiver = { isUp: true };
  const webhook = await startReceiver(
    log.messages,
    (): boolean => receiver.isUp && !rollcall.isBeingKilled && !isCutOff(cluster.truth()),
  );
  const rollcall = new Rollcall(settingsOf(scenario, connection, webhook.url), scenario.seed);
  const ended = new AbortController();
  const { signal } = ended;
  setMaxListeners(0, signal);
  try {
    await rollcall.start();
    await waitUntilHealthy(rollcall.api);
    const startedAtMs = trueNow();
    const supervisor = new Supervisor(rollcall, cluster);
    const checked = await play(scenario, {
      cluster,
      quiet,
      rollcall,
      supervisor,
      receiver,
      log,
      startedAtMs,
      signal,
    });
    const timeline = [...checked.timeline, ...rollcall.decisions].toSorted((a, b) => a.atMs - b.atMs);
    return { ...checked, timeline, log, startedAtMs, endedAtMs: trueNow() };
  } finally {
    ended.abort();
    await rollcall.remove();
    webhook.close();
  }
}

async function waitUntilHealthy(api: Api): Promise<void> {
  const deadlineMs = trueNow() + STARTUP_TIMEOUT_MS;
  for (;;) {
    await sleep(TICK_MS - (trueNow() % TICK_MS));
    const [summary] = ClustersResponse.parse(JSON.parse((await api('/api/clusters')).text)).clusters;
    if (summary?.level === 'ok') return;
    if (trueNow() > deadlineMs) throw new Error(`the cluster is not OK at the start: ${summary?.sentence}`);
  }
}

async function play(scenario: Scenario, context: RunContext): Promise<CheckResult> {
  const { cluster, rollcall, supervisor, receiver, log, startedAtMs } = context;
  const checker = createChecker(scenario, readPage);
  const errors: unknown[] = [];
  let activeTasks = 0;
  let runningAtMs = startedAtMs;
  const inBackground = async (task: Promise<unknown>): Promise<void> => {
    activeTasks++;
    await task.catch((error: unknown) => errors.push(error));
    activeTasks--;
  };
  const observeUntil = async (goal: string, isReached: () => boolean): Promise<void> => {
    const deadlineMs = trueNow() + WAIT_TIMEOUT_MS;
    while (!isReached()) {
      if (trueNow() > deadlineMs) throw new Error(`timed out while waiting for ${goal}`);
      await sleep(TICK_MS - (trueNow() % TICK_MS));
      const api = rollcall.isRunning ? rollcall.api : null;
      const truth = cluster.truth();
      await checker.observe({
        atMs: trueNow(),
        truth,
        api,
        isReceiverUp: receiver.isUp && !isCutOff(truth),
      });
      if (api !== null) runningAtMs = trueNow();
      supervisor.followHost().catch((error: unknown) => errors.push(error));
      if (errors.length > 0) throw errors[0];
    }
  };

  // Steps start between two observations, so Rollcall never stops during one.
  for (const step of scenario.steps.toSorted((a, b) => a.atS - b.atS)) {
    await observeUntil('the next step', () => trueNow() >= startedAtMs + step.atS * 1000);
    void inBackground(perform(step, context));
  }
  await observeUntil('the last step', () => activeTasks === 0 || trueNow() > runningAtMs + STRANDED_MS);
  if (activeTasks > 0) void inBackground(cluster.repair());
  await observeUntil('the end of the steps', () => activeTasks === 0);
  const repairAtMs = trueNow() + REPAIR_DELAY_MS;
  await observeUntil('the start of the repair', () => trueNow() >= repairAtMs);
  log.repairStartedAtMs = trueNow();
  void inBackground(cluster.repair());
  await observeUntil('the end of the repair', () => activeTasks === 0);
  log.repairedAtMs = trueNow();
  await observeUntil('the recovery', () => checker.isDone(log));
  return checker.finish(rollcall.api, log);
}
