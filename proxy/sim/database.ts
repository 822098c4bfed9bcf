import type { Clock } from '../core/util/clock.ts';
import { pick } from './random.ts';
import type { Random } from './random.ts';
import { quorumOf } from './roles.ts';
import type { Timings } from './timings.ts';

type Voter = { id: number; responsive: boolean; isShuttingDown: boolean };

/** Why the leader was lost. Determines how long the election takes. */
export type LossReason = 'crash' | 'freeze' | 'partition' | 'handover';

const electionTimings = {
  crash: 'electionAfterCrashMs',
  freeze: 'electionAfterFreezeMs',
  partition: 'electionAfterPartitionMs',
  handover: 'handoverMs',
} as const satisfies Record<LossReason, keyof Timings>;

type State =
  | { kind: 'ready'; leaderId: number }
  | { kind: 'electing'; preferredId: number | undefined; afterFault: boolean; cancel: () => void }
  | { kind: 'lost'; sinceMs: number };

export type DatabaseWaitResult =
  | { ok: true }
  | { ok: false; error: 'no-leader' | 'deadline' | 'transaction-deadline' };

/**
 * Selects how long a request waits for the database without quorum: 5 s for `usual` and 20 s for `long`.
 * `lookup` applies to the client certificate lookup that runs before routing.
 */
export type DatabaseTimeout = 'usual' | 'long' | 'lookup';

type Options = {
  clock: Clock;
  timings: Timings;
  random: Random;
  voters: () => Voter[];
  /** `afterFault` is true if the previous leader failed or quorum was lost. */
  onElected: (leaderId: number, afterFault: boolean) => void;
};

/**
 * Models the cluster database as an API client sees it: ready, electing or without quorum. It does not
 * implement Raft.
 */
export class Database {
  readonly #options: Options;
  readonly #waiting = new Set<(result: DatabaseWaitResult) => void>();
  #state: State;
  /** The leader whose partition caused the current election. Its return ends the election early. */
  #isolatedId: number | undefined;

  constructor(options: Options, leaderId: number) {
    this.#options = options;
    this.#state = { kind: 'ready', leaderId };
  }

  get kind(): State['kind'] {
    return this.#state.kind;
  }

  get leaderId(): number | undefined {
    return this.#state.kind === 'ready' ? this.#state.leaderId : undefined;
  }

  /** Call after every change to a voter. Starts an election or marks quorum as lost if necessary. */
  checkQuorum(reason: LossReason): void {
    const voters = this.#options.voters();
    const responsive = voters.filter((voter) => voter.responsive);
    const { timings } = this.#options;
    if (responsive.length < quorumOf(voters.length)) {
      this.#lose();
    } else if (this.#state.kind === 'lost') {
      this.#elect(timings.recoveryMs, true);
    } else if (this.#state.kind === 'ready') {
      const { leaderId } = this.#state;
      if (responsive.some((voter) => voter.id === leaderId)) return;
      this.#elect(timings[electionTimings[reason]], reason !== 'handover');
      if (reason === 'partition') this.#isolatedId = leaderId;
    } else if (responsive.some((voter) => voter.id === this.#isolatedId)) {
      this.#elect(timings.recoveryMs, true);
    }
  }

  /**
   * Transfers leadership to `toId`, or to any other voter. Returns false if there is no leader or no such
   * voter.
   */
  handOver(toId: number | undefined): boolean {
    const leaderId = this.leaderId;
    if (leaderId === undefined) return false;
    const others = this.#options
      .voters()
      .filter((voter) => voter.responsive && !voter.isShuttingDown && voter.id !== leaderId);
    if (!others.some((voter) => toId === undefined || voter.id === toId)) return false;
    this.#elect(this.#options.timings.handoverMs, false, toId ?? pick(this.#options.random, others)?.id);
    return true;
  }

  /** Resolves when there is a leader, or with an error after the timeout. */
  wait(timeout: DatabaseTimeout): Promise<DatabaseWaitResult> {
    if (this.#state.kind === 'ready') return Promise.resolve({ ok: true });
    const { afterMs, error } = this.#giveUp(timeout);
    return new Promise((resolve) => {
      const settle = (result: DatabaseWaitResult): void => {
        this.#waiting.delete(settle);
        cancel();
        resolve(result);
      };
      const cancel = this.#options.clock.setTimeout(() => settle({ ok: false, error }), afterMs);
      this.#waiting.add(settle);
    });
  }

  #giveUp(timeout: DatabaseTimeout): {
    afterMs: number;
    error: 'no-leader' | 'deadline' | 'transaction-deadline';
  } {
    const { timings, clock } = this.#options;
    const longTimeout = { afterMs: timings.slowDatabaseErrorMs, error: 'transaction-deadline' } as const;
    if (timeout === 'long') return longTimeout;
    if (this.#state.kind !== 'lost') return { afterMs: timings.slowDatabaseErrorMs, error: 'no-leader' };
    const isEarly = clock.nowMs() - this.#state.sinceMs < timings.firstErrorsForMs;
    if (isEarly) return { afterMs: timings.firstDatabaseErrorMs, error: 'no-leader' };
    return timeout === 'lookup' ? longTimeout : { afterMs: timings.databaseErrorMs, error: 'deadline' };
  }

  #lose(): void {
    if (this.#state.kind === 'lost') return;
    if (this.#state.kind === 'electing') this.#state.cancel();
    this.#state = { kind: 'lost', sinceMs: this.#options.clock.nowMs() };
  }

  #elect(afterMs: number, afterFault: boolean, preferredId?: number): void {
    this.#isolatedId = undefined;
    if (this.#state.kind === 'electing') this.#state.cancel();
    const cancel = this.#options.clock.setTimeout(() => this.#finishElection(), afterMs);
    this.#state = { kind: 'electing', preferredId, afterFault, cancel };
  }

  #finishElection(): void {
    if (this.#state.kind !== 'electing') return;
    const { preferredId, afterFault } = this.#state;
    const responsive = this.#options.voters().filter((voter) => voter.responsive);
    const staying = responsive.filter((voter) => !voter.isShuttingDown);
    const candidates = staying.length > 0 ? staying : responsive;
    const winner =
      candidates.find((voter) => voter.id === preferredId) ?? pick(this.#options.random, candidates);
    if (!winner) return;
    this.#state = { kind: 'ready', leaderId: winner.id };
    this.#options.onElected(winner.id, afterFault);
    for (const settle of this.#waiting) settle({ ok: true });
  }
}
