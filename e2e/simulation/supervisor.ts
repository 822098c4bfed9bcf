import type { Rollcall } from './rollcall.ts';
import type { TestedCluster } from './truth.ts';

/** Starts and stops Rollcall with the member or instance that hosts it, as a service manager does. */
export class Supervisor {
  readonly #rollcall: Rollcall;
  readonly #cluster: TestedCluster;
  #bootedAtMs: number | undefined;
  #isSuspended = false;
  /** Stopping takes time, and the next start must wait for it. */
  #lastChange: Promise<void> = Promise.resolve();

  constructor(rollcall: Rollcall, cluster: TestedCluster) {
    this.#rollcall = rollcall;
    this.#cluster = cluster;
    this.#bootedAtMs = cluster.truth().ownHost?.bootedAtMs;
  }

  /** Call whenever the host may have stopped or started. */
  async followHost(): Promise<void> {
    const host = this.#cluster.truth().ownHost;
    const hasRebooted = host?.bootedAtMs !== this.#bootedAtMs;
    this.#bootedAtMs = host?.bootedAtMs;
    if (host?.stopped || hasRebooted) await this.#stop(host?.stopped !== 'abruptly');
    else if (!this.#isSuspended) await this.#start();
  }

  /** Stops Rollcall alone. Returns the function that lets it start again. */
  async suspend(isClean: boolean): Promise<() => Promise<void>> {
    this.#isSuspended = true;
    await this.#stop(isClean);
    return () => {
      this.#isSuspended = false;
      return this.followHost();
    };
  }

  #start(): Promise<void> {
    return this.#enqueue(async () => {
      if (!this.#rollcall.isRunning) await this.#rollcall.start();
    });
  }

  #stop(isClean: boolean): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#rollcall.isRunning) await (isClean ? this.#rollcall.stop() : this.#rollcall.kill());
    });
  }

  #enqueue(change: () => Promise<void>): Promise<void> {
    this.#lastChange = this.#lastChange.then(change);
    return this.#lastChange;
  }
}
