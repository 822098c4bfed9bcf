import { MINUTE_MS } from '../../../core/domain/time.ts';

const MAX_DELAY_MS = 5 * MINUTE_MS;

/** A pause that grows with each failure. */
export class Backoff {
  failures = 0;
  /** The end of the pause, on the monotonic clock. */
  dueMs = 0;
  #delayMs = 0;
  readonly #firstDelayMs: number;
  readonly #factor: number;

  constructor(firstDelayMs: number, factor: number) {
    this.#firstDelayMs = firstDelayMs;
    this.#factor = factor;
  }

  /** Whether the pause has stopped growing. */
  get isLasting(): boolean {
    return this.#delayMs === MAX_DELAY_MS;
  }

  fail(): void {
    this.failures += 1;
    this.#delayMs = Math.min(Math.max(this.#delayMs * this.#factor, this.#firstDelayMs), MAX_DELAY_MS);
  }

  /** Starts the pause now. */
  pause(): void {
    this.dueMs = performance.now() + this.#delayMs;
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
