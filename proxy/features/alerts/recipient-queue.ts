/**
 * The messages that wait for one recipient. They are delivered in order, but later ones overtake a message that the
 * receiver keeps refusing. If it is accepted after all, they are repeated, so that the last one is the current state.
 */

import assert from 'node:assert';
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

type Entry = {
  message: AlertMessage;
  stored: Promise<unknown> | undefined;
  refusals: number;
  /** It was accepted before an earlier message, and is kept only to be repeated after that one. */
  isAhead: boolean;
  isUnanswered?: boolean;
};

/** `delayMs` is the pause before the next attempt. */
type Step = { attempt: Attempt; delayMs: number };

/** Receivers track an alert or an incident by its ID, and a reader takes the channel's last message as current. */
const topicsOf = ({ message: { alert, incident } }: Entry): string[] =>
  ['channel', alert?.id, incident?.id].filter((topic) => topic !== undefined);

export class RecipientQueue {
  readonly recipient: string;
  readonly #retryDelayMs: number;
  readonly #onReleased: (message: AlertMessage) => void;
  #waiting: Entry[] = [];
  /** Set if the next attempt is not for the first message. */
  #overtaking: Entry | undefined;
  /** Whether another message could fare better than the one that failed last. */
  #mayOthersPass = false;
  #failures = 0;
  /** On the monotonic clock, so that system clock changes do not affect the retry period. */
  #failingSinceMs: number | null = null;

  /** `onReleased` receives each message that was delivered ahead and no longer has to be repeated. */
  constructor(recipient: string, retryDelayMs: number, onReleased: (message: AlertMessage) => void) {
    this.recipient = recipient;
    this.#retryDelayMs = retryDelayMs;
    this.#onReleased = onReleased;
  }

  get next(): Readonly<Entry> | undefined {
    return this.#overtaking ?? this.#waiting[0];
  }

  get mayOvertake(): boolean {
    return this.#mayOthersPass && (this.#waiting[0]?.refusals ?? 0) >= REFUSALS_BEFORE_OVERTAKING;
  }

  get #isOvertaken(): boolean {
    return this.#waiting.some(({ isAhead }) => isAhead);
  }

  /** `wasAhead` restores a message that overtook the earlier ones before a restart. */
  add(message: AlertMessage, stored: Entry['stored'], wasAhead = false): void {
    // A new message must not inherit the long delay of one that others have overtaken.
    if (this.#isOvertaken) this.#failures = 0;
    const [first] = this.#waiting;
    if (wasAhead && first) first.refusals = REFUSALS_BEFORE_OVERTAKING;
    this.#waiting.push({ message, stored, refusals: 0, isAhead: wasAhead && first !== undefined });
  }

  /** Removes the next message without an attempt, and returns the pause before the one after it. */
  skip(): number {
    const delayMs = this.#overtaking === undefined ? 0 : this.#backOff();
    this.#remove(this.next);
    this.#overtaking = undefined;
    return delayMs;
  }

  /** Takes the result of sending the next message. */
  settle(error: DeliveryError | null, nowMs: number): Step {
    const entry = this.#overtaking ?? this.#waiting[0];
    assert(entry !== undefined);
    const isFirst = entry === this.#waiting[0];
    this.#overtaking = undefined;
    if (error === null) return { attempt: this.#accept(entry), delayMs: this.#continue() };

    this.#failingSinceMs ??= performance.now();
    const isRefusal = error.suspect === 'message';
    entry.refusals += Number(isRefusal);
    this.#mayOthersPass = isRefusal || (this.#isOvertaken && error.waitMs === null);
    entry.isUnanswered = error.isUnanswered === true;
    if (isFirst && entry.isUnanswered) for (const later of this.#waiting) later.isAhead = false;
    const isExpired =
      nowMs - entry.message.atMs > MAX_MESSAGE_AGE_MS &&
      performance.now() - this.#failingSinceMs >= MIN_RETRY_PERIOD_MS;
    const permanent = error.permanent || isExpired;
    const attempt = attemptOf(this.recipient, { ...error, permanent });
    if (permanent) this.#remove(entry);
    else if (isFirst && this.mayOvertake) {
      // Several messages can be undeliverable, so the later ones take turns.
      const later = this.#waiting.slice(1).filter(({ isAhead }) => !isAhead);
      [this.#overtaking] = later.toSorted((a, b) => a.refusals - b.refusals);
    }
    if (error.permanent || this.#overtaking !== undefined) return { attempt, delayMs: 0 };
    const backoffMs = this.#backOff();
    return { attempt, delayMs: error.waitMs ?? backoffMs };
  }

  /** Returns the pause after a delivery. Each retry of an unanswered message can arrive, so the others go first. */
  #continue(): number {
    const [first, ...later] = this.#waiting;
    if (first?.isUnanswered !== true || !this.#isOvertaken) return 0;
    this.#overtaking = later.find(({ isAhead }) => !isAhead);
    return this.#overtaking
      ? 0
      : Math.min(this.#retryDelayMs * 2 ** (first.refusals - 1), MAX_RETRY_DELAY_MS);
  }

  #backOff(): number {
    return Math.min(this.#retryDelayMs * 2 ** this.#failures++, MAX_RETRY_DELAY_MS);
  }

  #accept(entry: Entry): Attempt {
    const index = this.#waiting.indexOf(entry);
    for (const later of this.#waiting.slice(index + 1)) later.isAhead = false;
    this.#failures = 0;
    entry.refusals = 0;
    entry.isAhead = index > 0;
    if (entry.isAhead) this.#release();
    else {
      this.#failingSinceMs = null;
      this.#remove(entry);
    }
    return { recipient: this.recipient, state: 'delivered', ...(entry.isAhead && { isAhead: true }) };
  }

  #remove(entry: Entry | undefined): void {
    this.#waiting = this.#waiting.filter((each) => each !== entry);
    this.#release();
    if (this.#waiting.length > 0) return;
    this.#failures = 0;
    this.#failingSinceMs = null;
  }

  /** Keeps only the latest word on each topic of an undelivered message, so that a week of alerts is not repeated. */
  #release(): void {
    const latest = new Map<string, Entry | undefined>();
    for (const entry of this.#waiting)
      for (const topic of topicsOf(entry)) {
        if (entry.isAhead && latest.has(topic)) latest.set(topic, entry);
        else if (!entry.isAhead && !latest.has(topic)) latest.set(topic, undefined);
      }
    const kept = new Set(latest.values());
    const released = this.#waiting.filter((each) => each.isAhead && !kept.has(each));
    this.#waiting = this.#waiting.filter((each) => !released.includes(each));
    for (const { message } of released) this.#onReleased(message);
  }
}
