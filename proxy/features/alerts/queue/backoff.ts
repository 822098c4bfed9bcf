import { MINUTE_MS } from '#core/domain/time.ts';

const MAX_DELAY_MS = 5 * MINUTE_MS;

/** A pause that doubles with each failure. */
export class Backoff {
  failures = 0;
  /** The end of the pause, on the monotonic clock. */
  dueMs = 0;
  #delayMs = 0;
  readonly #firstDelayMs: number;

  constructor(firstDelayMs: number) {
    this.#firstDelayMs = firstDelayMs;
  }

  /** Whether the pause has stopped growing. */
  get isLasting(): boolean {
    return this.#delayMs === MAX_DELAY_MS;
  }

  fail(): void {
    this.failures += 1;
    this.#delayMs = Math.max(this.#delayMs, this.#firstDelayMs / 2);
    this.lengthen();
  }

  lengthen(): void {
    this.#delayMs = Math.min(2 * this.#delayMs, MAX_DELAY_MS);
  }

  /** Starts the pause now. */
  pause(): void {
    this.dueMs = performance.now() + this.#delayMs;
  }

  /** Restarts the pause, so that it ends just before that of another lasting failure. */
  giveWay(): void {
    this.dueMs = performance.now() + MAX_DELAY_MS - 1;
  }

  reset(): void {
    [this.failures, this.dueMs, this.#delayMs] = [0, 0, 0];
  }

  /** Ends the current pause, and continues from the longer of the two after the next failure. */
  takeOver(other: Backoff): void {
    this.failures = Math.max(this.failures, other.failures);
    this.#delayMs = Math.max(this.#delayMs, other.#delayMs);
    this.dueMs = 0;
  }
}
