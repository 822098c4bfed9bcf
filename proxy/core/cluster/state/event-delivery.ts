/**
 * Finds out whether the event socket has caught up with the readings. If it closes before it has, one editor's event
 * can be lost while another's has arrived.
 */

import { type Comparison, EVENTS_CHECKED } from '#core/domain/edits/evidence.ts';

export type ListeningSocket = {
  /** When the event socket was opened. Null while it is closed. */
  listeningSinceMs(): number | null;
  /** The server responds after the events that it has already sent. `onPong` is not called if the socket closes. */
  ping(onPong: () => void): void;
};

export type EventDelivery = {
  /** Call it as soon as a reading arrives. */
  onReading(): void;
  /** Marks the comparisons that the socket has not caught up with, and adds a check once it has. */
  pass(comparisons: readonly Comparison[], nowMs: number): Comparison[];
};

export function createEventDelivery({ listeningSinceMs, ping }: ListeningSocket): EventDelivery {
  let [readings, confirmedReadings] = [0, 0];
  const checks: Comparison['evidence'][] = [];

  return {
    onReading() {
      const count = (readings += 1);
      ping(() => void (confirmedReadings = count));
    },
    pass(comparisons, nowMs) {
      const joinable = comparisons.filter(({ evidence }) => evidence.listeningSinceMs !== undefined);
      const isBehind = confirmedReadings < readings && joinable.length > 0;
      const sinceMs = listeningSinceMs();
      if (isBehind && sinceMs !== null) ping(() => checks.push({ atMs: nowMs, listeningSinceMs: sinceMs }));
      const socket = { source: '/1.0/events', subject: '', project: null, location: null, requestor: null };
      return [
        ...comparisons.map((each): Comparison =>
          isBehind ? { ...each, evidence: { ...each.evidence, awaitsEvents: true } } : each,
        ),
        ...checks.splice(0).map((evidence) => ({
          ...socket,
          action: EVENTS_CHECKED,
          atMs: nowMs,
          sinceMs: evidence.atMs,
          evidence,
        })),
      ];
    },
  };
}
