/** Sends the requests of one action and tracks the resulting operations. Requests are never retried. */

import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { Cluster } from '#core/cluster/cluster.ts';
import { memberOfAction } from '#core/domain/activity/action.ts';
import { currentMove } from '#core/domain/activity/operation.ts';
import { type Result, err } from '#core/util/result.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { Failure, Member } from '#core/wire/snapshot.ts';
import { type Acting, NO_CERTIFICATE, type StartedOperation, actAs } from './acting.ts';
import { type Counter, createCounter } from './counter.ts';
import { followOperation } from './follow.ts';
import { DONE, type ActionOutcome, outcomeOfFailure } from './outcome.ts';
import { awaitRemoval, trackRemoval } from './removal.ts';
import { inferSuccess, readResult } from './run-result.ts';
import { type Step, hasStepPerInstance } from './steps.ts';
import type { StoredRun } from './stored-run.ts';

export type ExecutionDeps = {
  /**
   * Returns the current cluster object. It is not cached, because a configuration reload can replace or
   * remove the cluster.
   */
  cluster(): Cluster | undefined;
  /** Returns false once another Rollcall process has taken over the run. */
  isOwner(): boolean;
  onChange(): void;
  onEnd(): void;
  save(): Promise<void>;
  log: Pick<FastifyBaseLogger, 'info'>;
  now(): number;
  pollIntervalMs: number;
  /** Aborted when Rollcall shuts down. The run is left unfinished and is resumed at the next startup. */
  signal: AbortSignal;
};

export class Execution {
  readonly #stored: StoredRun;
  readonly #deps: ExecutionDeps;
  readonly #counter: Counter;

  constructor(stored: StoredRun, deps: ExecutionDeps) {
    this.#stored = stored;
    this.#deps = deps;
    this.#counter = createCounter({
      plan: stored.plan,
      acting: () => this.#acting(),
      now: deps.now,
      onCount: (done, total) => {
        // Never lower the stored progress: the counter starts from zero again after Rollcall restarts.
        const isHigher = done > (stored.run.progress?.done ?? 0);
        if (stored.run.endedAtMs === null && isHigher) this.#update({ progress: { done, total } });
      },
    });
  }

  /** Resolves with the response to the first step. A run that is not finished by then continues in the background. */
  async start([first, ...rest]: readonly Step[]): Promise<StartedOperation> {
    const { id, action } = this.#stored.run;
    if (first === undefined) {
      await this.finish(DONE);
    } else if (action.kind === 'remove-member') {
      trackRemoval(id, this.#write(first));
      await this.#finishRemoval(action.member);
    } else if (first.optional === true) {
      void this.#continueAfter(null, [first, ...rest]);
    } else {
      const response = await this.#send(first, rest);
      if (response.ok) {
        const operation = response.value?.id ?? null;
        if (rest.length === 0 && !this.#mustFollow(operation)) await this.finish(DONE);
        else void this.#continueAfter(operation, rest);
        return response.value;
      }
      await this.finish(outcomeOfFailure(response.error));
    }
    return null;
  }

  /** Resumes tracking a run that another Rollcall process started. The remaining steps are not executed. */
  async resume(): Promise<void> {
    const { action, operation } = this.#stored.run;
    if (action.kind === 'remove-member') return this.#finishRemoval(action.member);
    if (operation !== null) return this.#continueAfter(operation, []);
    return this.finish({ state: 'unknown', message: 'Rollcall was stopped before the server responded.' });
  }

  async finish(outcome: ActionOutcome): Promise<void> {
    const { cluster, now, signal, onEnd, save } = this.#deps;
    const stored = this.#stored;
    const endedAtMs = now();
    const acting = this.#acting();
    const isResponding = (name: string): boolean =>
      !signal.aborted &&
      cluster()
        ?.view()
        .snapshot.members.find(({ server_name }) => server_name === name)?.probe.state === 'answering';
    const { memberStatus = null, ...result } =
      acting === null ? {} : await readResult(acting, stored, outcome, this.#counter.lastSeen, isResponding);
    // Shutdown may have interrupted the requests above, so do not store a possibly incomplete result.
    if (signal.aborted && stored.plan.length > 0) return;
    const total = stored.run.progress?.total;
    const completed = outcome.state === 'done' && total !== undefined && { progress: { done: total, total } };
    stored.plan = [];
    stored.memberStatus = memberStatus;
    this.#update({ ...completed, ...result, ...outcome, endedAtMs, moving: null });
    onEnd();
    await save();
  }

  async #continueAfter(operation: string | null, steps: readonly Step[]): Promise<void> {
    const { log, signal, isOwner } = this.#deps;
    let outcome = await this.#awaitOperation(operation);
    for (const [index, step] of steps.entries()) {
      if (outcome?.state !== 'done') break;
      if (signal.aborted || !isOwner()) return;
      this.#countStep();
      const response = await this.#send(step, steps.slice(index + 1));
      outcome = response.ok
        ? await this.#awaitOperation(response.value?.id ?? null)
        : outcomeOfFailure(response.error);
      if (step.optional === true && outcome !== null && outcome.state !== 'done') {
        log.info({ path: step.path, reason: outcome.message }, 'an optional step of an action failed');
        outcome = DONE;
      }
    }
    if (outcome === null) return;
    const isAbandoned = outcome.state === 'done' && this.#stored.stepsLeft > 0;
    await this.finish(isAbandoned ? this.#abandon() : outcome);
  }

  #abandon(): ActionOutcome {
    this.#countStep();
    const { stepsLeft } = this.#stored;
    const steps = stepsLeft === 1 ? '1 remaining step was' : `${stepsLeft} remaining steps were`;
    return { state: 'failed', message: `Rollcall was restarted, so ${steps} not started.` };
  }

  #countStep(): void {
    const { action, progress } = this.#stored.run;
    if (hasStepPerInstance(action) && progress !== null)
      this.#update({ progress: { ...progress, done: progress.total - this.#stored.stepsLeft } });
  }

  async #finishRemoval(member: string): Promise<void> {
    const deps = { ...this.#deps, acting: () => this.#acting() };
    const outcome = await awaitRemoval(this.#stored.run.id, member, deps);
    if (outcome !== null) await this.finish(outcome);
  }

  async #send(step: Step, laterSteps: readonly Step[]): Promise<Result<StartedOperation, Failure>> {
    const response = await this.#write(step);
    // Do not record the operation of an optional step, or its failure would fail the whole run after a
    // restart.
    if (response.ok && step.optional !== true) {
      this.#stored.stepsLeft = laterSteps.filter(({ optional }) => optional !== true).length;
      this.#update({ operation: response.value?.id ?? this.#stored.run.operation });
      await this.#deps.save();
    }
    return response;
  }

  async #write(step: Step): Promise<Result<StartedOperation, Failure>> {
    const product = this.#deps.cluster()?.view().snapshot.cluster.product === 'incus' ? 'Incus' : 'LXD';
    return (await this.#acting()?.write(step, product)) ?? err(NO_CERTIFICATE);
  }

  /** Do not wait for the operation of a join token, because it keeps running until the token is used. */
  #mustFollow(operation: string | null): operation is string {
    return operation !== null && this.#stored.run.action.kind !== 'add-member';
  }

  /** Waits for the operation to end. Returns null if Rollcall shuts down first. */
  async #awaitOperation(id: string | null): Promise<ActionOutcome | null> {
    const stored = this.#stored;
    const { cluster, now, pollIntervalMs, signal } = this.#deps;
    if (!this.#mustFollow(id)) return DONE;
    const listed = (): Operation[] => cluster()?.view().snapshot.operations ?? [];
    return followOperation(id, {
      acting: () => this.#acting(),
      observedOperation: () => listed().find((operation) => operation.id === id),
      wentDown(last) {
        const name = last?.location || memberOfAction(stored.run.action);
        const members = cluster()?.view().snapshot.members;
        const member = members?.find(({ server_name }) => server_name === name);
        return member !== undefined && wentDownSince(member, stored.run.startedAtMs) ? name : null;
      },
      isDoneByNow: async () => {
        const acting = this.#acting();
        return acting === null ? err(NO_CERTIFICATE) : inferSuccess(acting, stored);
      },
      onPoll: (operation) => {
        const moving = operation === undefined ? null : currentMove(operation, listed());
        if (!isDeepStrictEqual(moving, stored.run.moving)) this.#update({ moving });
        this.#counter.poll();
      },
      now,
      maxIntervalMs: pollIntervalMs,
      signal,
    });
  }

  #update(changes: Partial<ActionRun>): void {
    this.#stored.run = { ...this.#stored.run, ...changes };
    this.#deps.onChange();
  }

  #acting(): Acting | null {
    const calls = this.#deps.cluster()?.actor() ?? null;
    return calls === null ? null : actAs(calls);
  }
}

/**
 * Whether the member started refusing connections after `sinceMs`. Earlier refusals do not count, because
 * Rollcall may never have been able to reach the member.
 */
const wentDownSince = ({ probe }: Pick<Member, 'probe'>, sinceMs: number): boolean =>
  probe.state === 'silent' && probe.failure?.kind === 'refused' && probe.since.atMs >= sinceMs;
