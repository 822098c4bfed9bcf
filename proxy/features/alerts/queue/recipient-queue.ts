/**
 * Decides which message one recipient is sent next, and when.
 *
 * A timeout or a status such as 500 is ambiguous: the receiver may be down, or may fail on this one message, and may
 * even have processed it. Retries are therefore made in rounds of a few requests, with a growing pause between them:
 *
 * - A round of the *line* starts with its oldest message, so that a receiver that has recovered gets everything in
 *   order. If that keeps failing, later messages are tried too.
 * - Once a later one is accepted, the earlier ones are set *aside*, where they delay nothing. A round there retries one
 *   of them, and then repeats the newest state. The repeat also shows whether the receiver works.
 *
 * `delivery.properties.test.ts` has the invariants.
 */

import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { DeliveryError } from '../delivery/errors.ts';
import { type Attempt, attemptOf } from '../recipients.ts';
import {
  Backlog,
  type Entry,
  type OnRepeat,
  type Progress,
  WHOLE_CHANNEL,
  subjectOf,
  topicsOf,
  wasAccepted,
} from './backlog.ts';
import { Backoff } from './backoff.ts';

/** Not counting the first attempts of new messages. */
const MAX_REQUESTS_PER_ROUND = 5;
/** How many first delays a message may hold up later ones, and a crashed receiver gets to restart: 20 s by default. */
const HOLD_LIMIT_IN_DELAYS = 20;
/** A receiver that fails every other request at random produces this many misleading results about once in 100,000. */
const EVIDENCE_TO_GIVE_UP = 20;
/** The last points of that evidence must be accepted repeats, because failures alone also fit an outage. */
const PROOFS_TO_GIVE_UP = 3;
/** For an overtaken message that nothing has replaced. */
const MAX_AGE_MS = 7 * DAY_MS;

/** `dueMs` is on the monotonic clock, so that changes of the system clock do not affect it. */
export type Turn = { entry: Entry; dueMs: number; role: 'opens' | 'follows' | 'second-try' };

/** The requests that follow the one that opened the round. One that fails can get a second try after a gap. */
type Round = { backoff: Backoff; turns: Turn[]; secondTries: number };

/** Why the first message of the line is not delivered. */
type Holdup = { cause: 'receiver' | 'ambiguous'; sinceMs: number; lastMs: number };

export type QueueOptions = {
  recipient: string;
  /** People mind a duplicate more than a program does, and read the channel as a whole instead of by alert. */
  isReadByPeople: boolean;
  /** The delay before the first retry. */
  retryDelayMs: number;
  onRepeat: OnRepeat;
};

const isAmbiguous = ({ suspect }: DeliveryError): boolean => suspect === 'message';
const isNew = ({ progress }: Entry): boolean => progress === 'new';
const byTurns = (entries: readonly Entry[]): Entry[] => entries.toSorted((a, b) => a.turns - b.turns);
const following = (entries: readonly Entry[]): Turn[] =>
  entries.map((entry) => ({ entry, dueMs: 0, role: 'follows' }));

export class RecipientQueue {
  readonly recipient: string;
  readonly #isReadByPeople: boolean;
  readonly #holdLimitMs: number;
  readonly #backlog: Backlog;
  readonly #line: Backoff;
  readonly #aside: Backoff;
  #holdup: Holdup | null = null;
  #round: Round | null = null;
  /** The end of a pause that the receiver has asked for. */
  #pausedUntilMs = 0;
  /** Until then, a failure can mean that an undelivered message has crashed the receiver, and it is restarting. */
  #crash = { untilMs: 0, reason: '' };

  constructor({ recipient, isReadByPeople, retryDelayMs, onRepeat }: QueueOptions) {
    this.recipient = recipient;
    this.#isReadByPeople = isReadByPeople;
    this.#holdLimitMs = HOLD_LIMIT_IN_DELAYS * retryDelayMs;
    this.#backlog = new Backlog(onRepeat);
    this.#line = new Backoff(retryDelayMs);
    this.#aside = new Backoff(retryDelayMs);
  }

  get next(): Turn | undefined {
    const turn = this.#choose();
    return turn && { ...turn, dueMs: Math.max(turn.dueMs, this.#pausedUntilMs) };
  }

  /** Whether the receiver is down or has asked for a pause, as far as the queue knows. */
  get isReceiverAway(): boolean {
    return this.#holdup?.cause === 'receiver' || performance.now() < this.#pausedUntilMs;
  }

  /** `progress` restores a message after a restart. */
  add(message: AlertMessage, stored: Entry['stored'], progress: Progress = 'new'): void {
    this.#backlog.add(message, stored, progress);
    // The rest of the round would delay the new message, which brings the next round forward.
    if (this.#round?.backoff === this.#line)
      this.#round.turns = this.#round.turns.filter(({ entry }) => isNew(entry));
  }

  /**
   * The ID for a webhook that drops repeated IDs. Each earlier message can disturb its order only once, so a repeat is
   * numbered by how many are left. That number survives a restart, and a failed retry does not change it.
   */
  uniqueIdOf({ entry }: Turn): string {
    const { id, kind } = entry.message;
    // Nothing about an alert precedes `began`, and a new ID would page again.
    if (!entry.correctsAlert || kind === 'began') return id;
    return `${id}-repeat-${this.#backlog.undeliveredBefore(entry).length}`;
  }

  /** Removes a message without an attempt. */
  skip({ entry }: Turn): void {
    this.#remove(entry);
  }

  /** Takes the result of a request that started at `startedMs`. `nowMs` is on the system clock. */
  settle({ entry, role }: Turn, error: DeliveryError | null, startedMs: number, nowMs: number): Attempt {
    if (role !== 'opens')
      this.#round?.turns.splice(0, this.#round.turns.findIndex((each) => each.entry === entry) + 1);
    if (error === null) return this.#accept(entry);
    if (error.permanent) {
      this.#remove(entry);
      return attemptOf(this.recipient, error);
    }
    if (error.waitMs !== null) this.#pausedUntilMs = performance.now() + error.waitMs;
    if (isAmbiguous(error) && !wasAccepted(entry))
      this.#crash = { untilMs: performance.now() + this.#holdLimitMs, reason: error.reason };
    else if (isAmbiguous(error) && startedMs >= this.#crash.untilMs) this.#doubtReceiver();
    const isHopeless = isAmbiguous(error) && this.#isHopeless(entry, nowMs);
    if (isHopeless) this.#giveUp(entry);
    else if (role !== 'opens') this.#continueRound({ entry, role }, error);
    else if (entry.isOvertaken || wasAccepted(entry)) this.#openAside(entry, error);
    else this.#openLine(entry, error, startedMs);
    // The errors during a restart would hide their cause.
    const { reason } = startedMs < this.#crash.untilMs && error.waitMs === null ? this.#crash : error;
    return attemptOf(this.recipient, { ...error, reason, permanent: isHopeless });
  }

  #choose(): Turn | undefined {
    const { line } = this.#backlog;
    const hasNew = line.some(isNew);
    const first: Turn | undefined = line[0] && {
      entry: line[0],
      dueMs: this.#lineDueMs(hasNew),
      role: 'opens',
    };
    const planned = this.#round?.turns.find(
      ({ entry }) => this.#backlog.has(entry) && entry.progress !== 'ahead',
    );
    // The receiver may just have recovered, and can still get the overtaken messages nearly in order.
    const mayCatchUp = this.#aside.dueMs === 0 && this.#holdup === null;
    if (first !== undefined && hasNew && !mayCatchUp) {
      // The round of the line goes on to the new messages. Any other request only fills a pause.
      const fitsInPause = planned !== undefined && Math.max(planned.dueMs, performance.now()) < first.dueMs;
      return this.#round?.backoff === this.#line || fitsInPause ? (planned ?? first) : first;
    }
    if (planned !== undefined) return planned;
    const [entry] = this.#holdup?.cause === 'receiver' ? [] : this.#nextAside();
    if (entry === undefined) return first;
    // If both are due, the older message goes first.
    const { dueMs } = this.#aside;
    const isLineSooner = first !== undefined && Math.max(first.dueMs, performance.now()) < dueMs;
    return isLineSooner ? first : { entry, dueMs, role: 'opens' };
  }

  /** A new message shortens the pause. Even then, a receiver that is down gets only one request a minute. */
  #lineDueMs(hasNew: boolean): number {
    if (this.#holdup === null) return 0;
    if (!hasNew) return this.#line.dueMs;
    const { cause, sinceMs, lastMs } = this.#holdup;
    if (cause === 'receiver') return Math.min(this.#line.dueMs, lastMs + MINUTE_MS);
    // The first round with later messages starts as soon as the hold limit is reached, because each may cost a restart.
    const fromMs = lastMs < sinceMs + this.#holdLimitMs ? sinceMs : lastMs;
    return Math.min(this.#line.dueMs, fromMs + this.#holdLimitMs);
  }

  /** In order while that works. Otherwise the messages take turns, and a pending repeat opens every other round. */
  #nextAside(): Entry[] {
    const { aside } = this.#backlog;
    if (this.#aside.failures === 0) return aside.slice(0, 1);
    const isTurnOfRepeats = this.#aside.failures % 2 === 0;
    const preferred = aside.filter((each) => wasAccepted(each) === isTurnOfRepeats);
    return byTurns(preferred.length > 0 ? preferred : aside).slice(0, 1);
  }

  #openLine(first: Entry, error: DeliveryError, startedMs: number): void {
    const nowMs = performance.now();
    const mayBeRestarting = error.waitMs === null && nowMs < this.#crash.untilMs;
    const cause = isAmbiguous(error) || mayBeRestarting ? 'ambiguous' : 'receiver';
    const sinceMs = this.#holdup?.sinceMs ?? startedMs;
    const wasReceiverDown = this.#holdup?.cause === 'receiver';
    this.#holdup = { cause, sinceMs, lastMs: nowMs };
    this.#line.fail();
    this.#pause(this.#line);
    const [, ...later] = this.#backlog.line;
    const isOverdue = nowMs - Math.min(sinceMs, later.find(isNew)?.addedMs ?? sinceMs) >= this.#holdLimitMs;
    first.progress = 'waiting';
    // These are not tried one by one if the receiver's gateway comes back before the receiver does.
    if (cause === 'receiver' && wasReceiverDown && isOverdue)
      for (const each of later) each.progress = 'waiting';
    if (cause === 'receiver' || !isOverdue) return;
    const withCorrections = (others: readonly Entry[]): Entry[] => {
      const corrections = [first, ...others].flatMap((each) => this.#correctionsAfter(each, error));
      return [...new Set([...others.filter(isNew), ...this.#backlog.inOrder([...others, ...corrections])])];
    };
    // The first message takes one of the round's requests. If each can crash the receiver, each needs a second try.
    const room = error.isUnanswered ? (MAX_REQUESTS_PER_ROUND - 1) / 2 : MAX_REQUESTS_PER_ROUND - 2;
    const inTurn = byTurns(later).slice(0, room);
    while (inTurn.length > 1 && withCorrections(inTurn).length > room) inTurn.pop();
    const withGap = later.filter((_each, index) => index === (this.#line.failures / 2) % later.length);
    const retried = this.#isRoundWithGap ? withGap : this.#backlog.inOrder(inTurn);
    const others = later.some(isNew) ? later.filter(isNew) : retried;
    for (const each of others) each.turns += 1;
    this.#start(this.#line, withCorrections(others));
  }

  #openAside(entry: Entry, error: DeliveryError): void {
    this.#aside.fail();
    this.#pause(this.#aside);
    entry.turns += 1;
    const corrections = isAmbiguous(error) ? this.#blame(entry, error) : [];
    // In strict alternation, a load balancer with a broken server could send every retry to that one.
    const room = MAX_REQUESTS_PER_ROUND - 2 - corrections.length;
    const retries = isAmbiguous(error) && !wasAccepted(entry) ? Math.min(entry.turns % 3, room) : 0;
    this.#start(this.#aside, [...Array.from({ length: retries }, () => entry), ...corrections]);
  }

  /**
   * Behind a gateway, a restart after a crash looks like any outage. The gap before a second try is then a chance to
   * overtake by accident, so only some rounds of a lasting failure have it.
   */
  get #isRoundWithGap(): boolean {
    return this.#line.isLasting && this.#line.failures % 2 === 0;
  }

  #start(backoff: Backoff, entries: readonly Entry[]): void {
    const secondTries = MAX_REQUESTS_PER_ROUND - 1 - entries.filter((each) => !isNew(each)).length;
    this.#round = { backoff, turns: following(entries), secondTries };
  }

  #continueRound({ entry, role }: Omit<Turn, 'dueMs'>, error: DeliveryError): void {
    const round = this.#round;
    if (round === null) return;
    this.#pause(round.backoff);
    const isRetry = entry.isOvertaken && !wasAccepted(entry);
    const isOrderIntact = this.#backlog.aside.length === 0;
    const deservesSecondTry =
      !isAmbiguous(error) || !isOrderIntact || (this.#isRoundWithGap && !isNew(entry));
    if (isNew(entry)) entry.progress = 'waiting';
    if (isRetry && isAmbiguous(error)) this.#blame(entry, error);
    else if (isRetry) round.turns = round.turns.filter((turn) => turn.entry !== entry);
    else if (deservesSecondTry && role === 'follows' && round.secondTries > 0) {
      // Unless the receiver was seen to go down again, one gap is enough to tell.
      round.secondTries = isAmbiguous(error) ? 0 : round.secondTries - 1;
      const index = isAmbiguous(error) ? round.turns.filter((each) => isNew(each.entry)).length : 0;
      round.turns.splice(index, 0, {
        entry,
        dueMs: performance.now() + this.#holdLimitMs,
        role: 'second-try',
      });
    } else if (!isAmbiguous(error)) round.turns = [];
  }

  /** Starts the pause after the round. Two lasting failures take turns, so that their requests do not add up. */
  #pause(backoff: Backoff): void {
    const other = backoff === this.#line ? this.#aside : this.#line;
    backoff.pause();
    if (other.isLasting && (backoff.isLasting || backoff === this.#line)) other.giveWay();
  }

  /** The messages that restore the newest state if the receiver has processed `entry` in spite of the error. */
  #correctionsAfter(entry: Entry, { isUnanswered }: DeliveryError): Entry[] {
    // A chat or mail server that responds with an error has hardly ever shown the message.
    // Its newest message must also not be repeated forever because of a resolution that is never given up.
    if (this.#isReadByPeople && (isUnanswered !== true || performance.now() - entry.addedMs > MAX_AGE_MS))
      return [];
    const topic = this.#topicOf(entry);
    const newest = this.#backlog.latestAfter(entry, topic, () => true);
    return this.#backlog.inOrder([...this.#backlog.repeatAfter(entry, [topic]), ...(newest ? [newest] : [])]);
  }

  /** Counts an ambiguous failure against a replaced message. Only an accepted repeat can complete the evidence. */
  #blame(entry: Entry, error: DeliveryError): Entry[] {
    const corrections = this.#correctionsAfter(entry, error);
    if (!this.#isReplaced(entry)) return corrections;
    const limit = EVIDENCE_TO_GIVE_UP - PROOFS_TO_GIVE_UP;
    if (entry.evidence < limit) entry.evidence += 1;
    const needsProof = entry.evidence >= limit && corrections.length === 0;
    return needsProof ? this.#backlog.repeatAfter(entry, [this.#topicOf(entry)]) : corrections;
  }

  /** The receiver has failed on a message that it accepted before, so its other failures prove nothing. */
  #doubtReceiver(): void {
    for (const each of this.#backlog.aside) each.evidence = 0;
  }

  #topicOf({ message }: Entry): string {
    return this.#isReadByPeople ? WHOLE_CHANNEL : subjectOf(message);
  }

  #isReplaced(entry: Entry): boolean {
    // An acknowledgment does not raise the alert that it refers to.
    const replaces = (later: Entry): boolean => wasAccepted(later) && later.message.kind !== 'acknowledged';
    return this.#backlog.latestAfter(entry, subjectOf(entry.message), replaces) !== undefined;
  }

  #isHopeless({ message, isOvertaken, evidence, turns }: Entry, nowMs: number): boolean {
    // The turns keep a jump of the clock from expiring a message.
    const isExpired = isOvertaken && nowMs - message.atMs > MAX_AGE_MS && turns >= EVIDENCE_TO_GIVE_UP;
    return message.kind !== 'ended' && (evidence >= EVIDENCE_TO_GIVE_UP || isExpired);
  }

  #giveUp(entry: Entry): void {
    const topics = [subjectOf(entry.message), this.#topicOf(entry)];
    const repeats = this.#backlog.repeatAfter(entry, topics);
    this.#backlog.remove(entry);
    this.#start(this.#aside, repeats);
    // A slow handler can still act after the timeout, and nothing would correct that later.
    for (const turn of this.#round?.turns ?? []) turn.dueMs = performance.now() + this.#holdLimitMs;
    this.#aside.fail();
    this.#pause(this.#aside);
  }

  #accept(entry: Entry): Attempt {
    const isRepeat = wasAccepted(entry);
    if (isRepeat) {
      for (const each of this.#backlog.aside) if (each.evidence > 0) each.evidence += 1;
      // The receiver works, so the next retry would probably only cause another duplicate.
      this.#aside.lengthen();
      if (this.#aside.failures > 0) this.#pause(this.#aside);
    } else if (entry.isOvertaken) {
      this.#aside.reset();
      if (this.#round?.backoff === this.#aside) this.#round = null;
    } else {
      // The receiver may just have recovered, so the messages that this one overtakes get their turn at once.
      if (entry !== this.#backlog.line[0]) this.#aside.takeOver(this.#line);
      this.#restartLine();
    }
    const isInterim = isRepeat && this.#backlog.aside.some((each) => !wasAccepted(each));
    this.#backlog.repeatAfter(entry, isInterim ? [this.#topicOf(entry)] : topicsOf(entry.message));
    const isAhead = this.#backlog.accept(entry);
    if (this.#backlog.aside.length === 0 || (isRepeat && !isInterim)) this.#aside.reset();
    return { recipient: this.recipient, state: 'delivered', ...(isAhead && { isAhead }) };
  }

  #remove(entry: Entry): void {
    if (entry === this.#backlog.line[0]) this.#restartLine();
    this.#backlog.remove(entry);
    if (this.#backlog.aside.length === 0) this.#aside.reset();
  }

  #restartLine(): void {
    this.#holdup = null;
    this.#line.reset();
    if (this.#round?.backoff === this.#line) this.#round = null;
  }
}
