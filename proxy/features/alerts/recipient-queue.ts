/**
 * The messages that wait for one recipient. They are delivered in order, unless the receiver keeps refusing one of
 * them while it accepts a later one.
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../core/domain/time.ts';
import type { AlertMessage } from '../../core/wire/alerts.ts';
import type { DeliveryError } from './delivery/errors.ts';
import { type Attempt, attemptOf } from './recipients.ts';

const MAX_RETRY_DELAY_MS = 5 * MINUTE_MS;
const MAX_MESSAGE_AGE_MS = 7 * DAY_MS;
/**
 * Retry for at least this long before discarding a message as expired. A clock jump can make every message
 * look expired, and the clock is usually corrected within this time.
 */
const MIN_RETRY_PERIOD_MS = HOUR_MS;
/** With the default delay, these take 31 s. */
const REFUSALS_BEFORE_OVERTAKING = 6;

type Entry = { message: AlertMessage; stored: Promise<unknown> | undefined; refusals: number };

/**
 * `overtaking`: a later message tests whether the receiver works.
 * `overtaken`: it was accepted, so the earlier ones get a last attempt. If one of them succeeds, the receiver has
 * only recovered, and the later message is sent again to restore the order.
 */
type Order = { kind: 'in-order' } | { kind: 'overtaking' | 'overtaken'; later: Entry };

const IN_ORDER: Order = { kind: 'in-order' };

/** `settled` can include a message that has overtaken. `delayMs` is the pause before the next attempt. */
type Step = { settled: [AlertMessage, Attempt][]; delayMs: number };

export class RecipientQueue {
  readonly recipient: string;
  readonly #retryDelayMs: number;
  #waiting: Entry[] = [];
  #order = IN_ORDER;
  #failures = 0;
  /** On the monotonic clock, so that system clock changes do not affect the retry period. */
  #failingSinceMs = 0;

  constructor(recipient: string, retryDelayMs: number) {
    this.recipient = recipient;
    this.#retryDelayMs = retryDelayMs;
  }

  get next(): Readonly<Entry> | undefined {
    return this.#order.kind === 'overtaking' ? this.#order.later : this.#waiting[0];
  }

  get mayOvertake(): boolean {
    return (this.#waiting[0]?.refusals ?? 0) >= REFUSALS_BEFORE_OVERTAKING;
  }

  add(message: AlertMessage, stored: Entry['stored']): void {
    this.#waiting.push({ message, stored, refusals: 0 });
  }

  /** Removes the next message without an attempt, and returns the pause before the one after it. */
  skip(): number {
    const { next } = this;
    const delayMs = this.#order.kind === 'overtaking' ? this.#backOff() : 0;
    this.#waiting = this.#waiting.filter((each) => each !== next);
    this.#order = IN_ORDER;
    return delayMs;
  }

  /** Takes the result of sending the next message. */
  settle(error: DeliveryError | null, nowMs: number): Step {
    const order = this.#order;
    const entry = order.kind === 'overtaking' ? order.later : this.#waiting[0];
    if (entry === undefined) return { settled: [], delayMs: 0 };
    if (error === null && order.kind === 'overtaking') {
      this.#order = { ...order, kind: 'overtaken' };
      return { settled: [], delayMs: 0 };
    }
    if (error === null) return { settled: [this.#finish(entry, null)], delayMs: 0 };

    if (this.#failures === 0) this.#failingSinceMs = performance.now();
    const isRefusal = error.suspect === 'message';
    entry.refusals = isRefusal ? entry.refusals + 1 : 0;
    if (order.kind === 'overtaken' && (isRefusal || error.permanent)) {
      const discarded = this.#finish(entry, { ...error, permanent: true });
      const isLast = this.#waiting[0] === order.later;
      if (!isLast) this.#order = order;
      return { settled: isLast ? [discarded, this.#finish(order.later, null)] : [discarded], delayMs: 0 };
    }
    if (error.permanent) return { settled: [this.#finish(entry, error)], delayMs: 0 };
    const isExpired =
      nowMs - entry.message.atMs > MAX_MESSAGE_AGE_MS &&
      performance.now() - this.#failingSinceMs >= MIN_RETRY_PERIOD_MS;
    const settled: Step['settled'] = [
      isExpired
        ? this.#finish(entry, { ...error, permanent: true })
        : [entry.message, attemptOf(this.recipient, error)],
    ];
    // Several messages can be undeliverable, so the later ones take turns.
    const [later] = this.#waiting.slice(1).toSorted((a, b) => a.refusals - b.refusals);
    if (order.kind === 'in-order' && this.mayOvertake && later !== undefined) {
      this.#order = { kind: 'overtaking', later };
      return { settled, delayMs: 0 };
    }
    this.#order = IN_ORDER;
    const backoffMs = this.#backOff();
    return { settled, delayMs: error.waitMs ?? backoffMs };
  }

  #backOff(): number {
    return Math.min(this.#retryDelayMs * 2 ** this.#failures++, MAX_RETRY_DELAY_MS);
  }

  #finish(entry: Entry, error: DeliveryError | null): [AlertMessage, Attempt] {
    this.#waiting = this.#waiting.filter((each) => each !== entry);
    this.#order = IN_ORDER;
    if (error === null || this.#waiting.length === 0) this.#failures = 0;
    return [entry.message, attemptOf(this.recipient, error)];
  }
}
