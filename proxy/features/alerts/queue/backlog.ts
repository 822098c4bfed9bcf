/**
 * The messages of one recipient, oldest first. A message that was accepted ahead of an earlier one is kept while it
 * may have to be repeated, so that the receiver ends on the newest state.
 */

import type { AlertMessage } from '#core/wire/alerts.ts';

/**
 * - `new`: not attempted yet, and entitled to an attempt whatever happens to earlier messages.
 * - `waiting`: attempted without success, or held up by an outage of the receiver.
 * - `ahead`: accepted before an earlier message.
 * - `repeat`: was `ahead`, and is due again because the receiver may have processed an earlier message since.
 */
export type Progress = 'new' | 'waiting' | 'ahead' | 'repeat';

export type Entry = {
  readonly message: AlertMessage;
  /** Delivery starts when this resolves. */
  readonly stored: Promise<unknown> | undefined;
  /** On the monotonic clock. */
  readonly addedMs: number;
  progress: Progress;
  /** A later message has been accepted. */
  isOvertaken: boolean;
  /** It was accepted before an earlier message of its own alert, so a repeat corrects the state of that alert. */
  correctsAlert: boolean;
  /** The rounds of retries that it has been part of, since it was added or overtaken. */
  turns: number;
  /** The results in a row which suggest that the message is at fault, not the receiver. */
  evidence: number;
};

/** Reports that an accepted message is due again, or is no longer kept. */
export type OnRepeat = (message: AlertMessage, change: 'due' | 'released') => void;

/** The topic that all messages share: a reader takes the last message of a chat as current. */
export const WHOLE_CHANNEL = '';

/** The ID under which a program tracks what the message is about. */
export const subjectOf = ({ alert, incident, id }: AlertMessage): string => alert?.id ?? incident?.id ?? id;

export const topicsOf = (message: AlertMessage): string[] => [
  WHOLE_CHANNEL,
  subjectOf(message),
  ...(message.incident === undefined ? [] : [message.incident.id]),
];

export const wasAccepted = ({ progress }: Entry): boolean => progress === 'ahead' || progress === 'repeat';

export class Backlog {
  #entries: Entry[] = [];
  readonly #onRepeat: OnRepeat;

  constructor(onRepeat: OnRepeat) {
    this.#onRepeat = onRepeat;
  }

  /** The messages that are still in their original order. */
  get line(): Entry[] {
    return this.#entries.filter((each) => !each.isOvertaken && !wasAccepted(each));
  }

  /** The overtaken messages, and the repeats that are due. */
  get aside(): Entry[] {
    return this.#entries.filter((each) =>
      wasAccepted(each) ? each.progress === 'repeat' : each.isOvertaken,
    );
  }

  has(entry: Entry): boolean {
    return this.#entries.includes(entry);
  }

  inOrder(entries: readonly Entry[]): Entry[] {
    const wanted = new Set(entries);
    return this.#entries.filter((each) => wanted.has(each));
  }

  add(message: AlertMessage, stored: Entry['stored'], progress: Progress): void {
    // The message that it overtook can be unreadable, and the repeat must not wait for it.
    const isDue = progress === 'ahead' && this.#entries.every(wasAccepted);
    const entry = {
      message,
      stored,
      addedMs: performance.now(),
      progress: isDue ? 'repeat' : progress,
      isOvertaken: false,
      // The store does not say why a repeat is due, and a duplicate does less harm than an alert that stays open.
      correctsAlert: (isDue || progress === 'repeat') && message.alert !== null,
      turns: 0,
      evidence: 0,
    };
    this.#entries.push(entry);
    if (wasAccepted(entry)) this.#overtake(entry);
  }

  /** Returns only the messages of the same alert. */
  undeliveredBefore(entry: Entry): Entry[] {
    const { alert } = entry.message;
    if (alert === null) return [];
    return this.#entries
      .slice(0, this.#entries.indexOf(entry))
      .filter((each) => !wasAccepted(each) && each.message.alert?.id === alert.id);
  }

  /** Returns the last message on the topic that follows `entry` and matches. */
  latestAfter(entry: Entry, topic: string, matches: (later: Entry) => boolean): Entry | undefined {
    return this.#entries
      .slice(this.#entries.indexOf(entry) + 1)
      .findLast((each) => matches(each) && topicsOf(each.message).includes(topic));
  }

  /** Makes the newest accepted message on each topic due again, because the receiver may have processed `entry`. */
  repeatAfter(entry: Entry, topics: readonly string[]): Entry[] {
    const latest = this.inOrder(topics.flatMap((topic) => this.latestAfter(entry, topic, wasAccepted) ?? []));
    for (const each of latest.filter(({ progress }) => progress === 'ahead')) {
      each.progress = 'repeat';
      this.#onRepeat(each.message, 'due');
    }
    return latest;
  }

  /** Returns whether the message is kept. */
  accept(entry: Entry): boolean {
    entry.progress = 'ahead';
    this.#overtake(entry);
    this.#release(entry);
    return this.has(entry);
  }

  remove(entry: Entry): void {
    this.#entries = this.#entries.filter((each) => each !== entry);
    this.#release();
  }

  #overtake(entry: Entry): void {
    entry.correctsAlert ||= this.undeliveredBefore(entry).length > 0;
    for (const earlier of this.#entries.slice(0, this.#entries.indexOf(entry)))
      if (!earlier.isOvertaken) Object.assign(earlier, { isOvertaken: true, turns: 0 });
  }

  /** Keeps only the latest word on each topic of an undelivered message, so that a week of alerts is not repeated. */
  #release(justAccepted?: Entry): void {
    const accepted = this.#entries.filter(wasAccepted);
    const isNeeded = new Set<Entry | undefined>(
      accepted.filter(
        (each) => each.progress === 'repeat' && !this.latestAfter(each, subjectOf(each.message), wasAccepted),
      ),
    );
    const latest = new Map<string, Entry | undefined>();
    for (const entry of this.#entries.slice(0, this.#entries.findLastIndex(wasAccepted) + 1))
      for (const topic of topicsOf(entry.message)) {
        if (wasAccepted(entry) && latest.has(topic)) latest.set(topic, entry);
        else if ((!wasAccepted(entry) || isNeeded.has(entry)) && !latest.has(topic))
          latest.set(topic, undefined);
      }
    for (const entry of latest.values()) isNeeded.add(entry);
    const released = new Set(accepted.filter((each) => !isNeeded.has(each)));
    this.#entries = this.#entries.filter((each) => !released.has(each));
    for (const each of released) if (each !== justAccepted) this.#onRepeat(each.message, 'released');
  }
}
