/**
 * Keeps checking whether the evacuated member may be rebooted. It runs beside the other checks of the run, and
 * no slow cluster, HTTP check or store can delay a withdrawal.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '#core/cluster/cluster.ts';
import { isVoter } from '#core/domain/database/roles.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { Gate } from '#core/wire/maintenance-run.ts';
import { SETTLE_MS, awaitWork, waitMsOf } from './advance.ts';
import { gatingChecks, httpGate } from './checks/http-gate.ts';
import { readServer } from './checks/member-reads.ts';
import { failsProbe, rebootGates } from './checks/reboot-gates.ts';
import type { LatestRuns } from './latest-runs.ts';
import { underListedNames } from './renames.ts';
import { type RollingRun, currentMember, uncoveredGates } from './run.ts';
import { transition } from './transition.ts';
import { within } from './within.ts';

const HTTP_INTERVAL_MS = 2 * SECOND_MS;
/** A member that responds more slowly is judged by its regular probe. */
const REQUEST_LIMIT_MS = SECOND_MS;

/** One watch serves one attempt of one member, so that no result carries over to the next. */
export class ReadyWatch {
  readonly #runs: LatestRuns;
  readonly #now: () => number;
  readonly #startedAtMs: number;
  /** The latest result of each HTTP check, by name. */
  readonly #results = new Map<string, Gate>();
  readonly #requests = new Map<string, { atMs: number; isRunning: boolean }>();
  /** When the member was last seen down, for each HTTP check that has not passed since. */
  readonly #excusedAtMs = new Map<string, number>();
  #isWriting = false;
  #isStopped = false;
  #hasPassed = false;

  constructor(runs: LatestRuns, now: () => number) {
    this.#runs = runs;
    this.#now = now;
    this.#startedAtMs = now();
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** A proxy that does not drive the run sends no requests, and only decides what it displays itself. */
  async check(cluster: Cluster, name: string, isDriver: boolean): Promise<void> {
    const [unresponsive = []] = isDriver
      ? await Promise.all([
          probeVoters(cluster, name),
          within(REQUEST_LIMIT_MS, this.#requestChecks(cluster)),
        ])
      : [];
    const basedOn = this.#runs.get(cluster.key);
    const { run } = basedOn;
    const member = run?.end === null ? currentMember(run) : undefined;
    if (this.#isStopped || run === null || member?.name !== name || member.step !== 'ready') return;
    const nowMs = this.#now();
    const { snapshot } = cluster.view();
    // The run and the snapshot learn of a rename at different times.
    const [{ name: polledName } = member] = underListedNames([member], snapshot.members);
    const isHandedOver = run.hold === null;
    const isDown =
      unresponsive.includes(name) ||
      snapshot.members.some((each) => each.server_name === polledName && failsProbe(each));
    const waitMs = waitMsOf(cluster);
    const checks = isDriver ? this.#httpGates(cluster, isHandedOver && isDown, waitMs) : [];
    const gates = [
      // The member's own shutdown can fail requests to the others, which it may forward or serve as the leader.
      ...rebootGates({
        name: polledName,
        snapshot,
        unresponsive: isDown ? [] : unresponsive,
        isHandedOver,
        nowMs,
      }),
      ...checks.filter((gate) => gate !== undefined),
    ];
    const blocking = uncoveredGates(gates, member);
    const change = (current: RollingRun): RollingRun =>
      currentMember(current)?.name === name
        ? transition(current, { kind: 'reboot-gates-checked', gates, waitMs }, nowMs)
        : current;

    if (blocking.length > 0) {
      // Rollcall has just started, or the evacuation has moved the leader.
      const isWarmingUp =
        !this.#hasPassed &&
        nowMs - this.#startedAtMs < SETTLE_MS &&
        blocking.every(({ id, state }) => id === 'quorum' && state === 'unknown');
      if (isDriver && !isWarmingUp) this.#runs.impose(run, change);
      return this.#runs.confirmReady(cluster.key, false);
    }
    if (checks.includes(undefined)) return;
    // A member that was rebooted or restored in the meantime must not be announced again.
    if (isDriver && run.pause === null && !isDown && !(isHandedOver && this.#hasPassed)) {
      const ended = await within(3 * REQUEST_LIMIT_MS, awaitWork({ run, member, cluster, now: this.#now }));
      if (ended !== null || this.#isStopped) return;
    }
    this.#hasPassed = true;
    this.#runs.confirmReady(cluster.key, true);
    const next = change(run);
    if (!isDriver || this.#isWriting || isDeepStrictEqual(next, run)) return;
    this.#isWriting = true;
    void this.#runs.commit(next, basedOn).finally(() => (this.#isWriting = false));
  }

  async #requestChecks(cluster: Cluster): Promise<void> {
    const requests = gatingChecks(cluster).map(async (check) => {
      const last = this.#requests.get(check.name);
      if (last !== undefined && (last.isRunning || Math.abs(this.#now() - last.atMs) < HTTP_INTERVAL_MS))
        return;
      const request = { atMs: this.#now(), isRunning: true };
      this.#requests.set(check.name, request);
      const gate = await httpGate(check);
      request.isRunning = false;
      this.#results.set(check.name, gate);
      if (gate.state === 'passed') this.#excusedAtMs.delete(check.name);
    });
    await Promise.all(requests);
  }

  /**
   * Undefined stands for a check without a result yet. A service such as Ceph is expected to be unhealthy from
   * the member's reboot until it has recovered, so its check is left out for that time.
   */
  #httpGates(cluster: Cluster, isRebooting: boolean, waitMs: number): (Gate | undefined)[] {
    return gatingChecks(cluster).flatMap(({ name }) => {
      if (isRebooting) this.#excusedAtMs.set(name, this.#now());
      const isExcused = this.#now() - (this.#excusedAtMs.get(name) ?? -Infinity) < waitMs;
      return isExcused ? [] : [this.#results.get(name)];
    });
  }
}

/** Returns those of the voters and the member itself that fail a request now. */
async function probeVoters(cluster: Cluster, member: string): Promise<string[]> {
  const targets = cluster
    .view()
    .snapshot.members.filter(
      (each) => (each.server_name === member || isVoter(each.roles)) && !failsProbe(each),
    );
  const failed = await Promise.all(
    targets.map(async ({ server_name: name }) =>
      (await within(REQUEST_LIMIT_MS, readServer(cluster, name)))?.ok === false ? [name] : [],
    ),
  );
  return failed.flat();
}
