import { type Assert, type Evidence, alertDueMs, isSilenced, isToldBy } from '../evidence.ts';
import { untilTold } from '../lapse.ts';
import type { Frame } from '../observability.ts';
import { tagOf } from '../outages.ts';

/** Each unsilenced outage that outlasts the delay is notified, and each notified start has an end. */
export function everyNotificationArrives(evidence: Evidence, assert: Assert): void {
  const { frames, outages, incidents, log } = evidence;
  const messages = log.messages.map(({ message }) => message);
  for (const outage of outages) {
    const dueMs = alertDueMs(evidence, outage, ({ atMs }) => isSilenced(log, outage, atMs));
    if (dueMs === Infinity) continue;
    const isNotified = isToldBy(messages, outage, dueMs);
    const overdue = { fromMs: dueMs, toMs: (outage.unplanned ?? outage).toMs };
    const misled = (): Frame[] =>
      untilTold(frames, overdue, (atMs) => isToldBy(messages, outage, atMs)).filter(
        ({ atMs }) => !isSilenced(log, outage, atMs),
      );
    assert(isNotified, `not-notified/${tagOf(outage)}`, dueMs, `no message about ${outage.label}`, misled);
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
