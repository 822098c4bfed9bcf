import {
  type Assert,
  type Evidence,
  alertDueMs,
  describes,
  incidentsCovering,
  isFlapping,
  isSilenced,
} from '../evidence.ts';
import { tagOf } from '../outages.ts';

/** Each unsilenced outage that outlasts the delay is notified, and each notified start has an end. */
export function everyNotificationArrives(evidence: Evidence, assert: Assert): void {
  const { outages, incidents, log } = evidence;
  const messages = log.messages.map(({ message }) => message);
  for (const outage of outages) {
    const dueMs = alertDueMs(evidence, outage, ({ atMs }) => isSilenced(log, outage, atMs));
    if (dueMs === Infinity) continue;
    const covering = incidentsCovering(evidence, outage, dueMs);
    const isNotified = covering.some((incident) => {
      // An outage that is the consequence of another problem needs no message of its own.
      const own =
        outage.cause === 'host' ? undefined : incident.problems.find((each) => describes(each, outage));
      const fromMs = own === undefined || isFlapping(incident) ? 0 : Math.min(own.startedAtMs, outage.fromMs);
      return messages.some(
        (each) =>
          each.incident?.id === incident.id &&
          each.kind !== 'acknowledged' &&
          each.atMs >= fromMs &&
          each.atMs <= dueMs,
      );
    });
    assert(isNotified, `not-notified/${tagOf(outage)}`, dueMs, `no message about ${outage.label}`);
  }
  for (const { id, endedAtMs, title } of incidents) {
    const sent = messages.filter(({ incident }) => incident?.id === id);
    const starts = sent.filter(({ kind }) => kind === 'began');
    if (endedAtMs === null || starts.length === 0) continue;
    const isResolved = sent.some(({ incident }) => incident?.endedAtMs === endedAtMs);
    assert(isResolved, 'no-resolution', endedAtMs, `no message resolves "${title}"`);
    for (const start of starts) {
      const hasEnd = sent.some(({ kind, alert }) => kind === 'ended' && alert?.id === start.alert?.id);
      assert(hasEnd, 'no-end', endedAtMs, `no message ends "${start.title}"`);
    }
  }
}
