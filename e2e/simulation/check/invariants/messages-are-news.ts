import type { Delivery, IncidentResponse } from '#core/wire/incident.ts';
import { CHAT_CHANNEL } from '#e2e/simulation/checker.ts';
import { type Assert, type Evidence, describes } from '../evidence.ts';
import { canReadInstance, instanceIn, isVisible, isWatched } from '../observability.ts';
import type { Outage } from '../outages.ts';
import { between } from '../spans.ts';
import { INSTANCE_POLL_MS } from '../tolerances.ts';

const MAX_TITLE_LENGTH = 80;
const MAX_NAMES = 10;

export const chatMessagesOf = ({ deliveries }: IncidentResponse): Delivery[] =>
  deliveries.filter(({ channel }) => channel === CHAT_CHANNEL).toSorted((a, b) => a.atMs - b.atMs);

const wordsOf = ({ title, text }: Delivery): string[] => `${title} ${text}`.split(/[^\w-]+/);

/** The passing of time is not news, and neither is the cluster's confirmation of an outage. */
const contentOf = ({ title, text }: Delivery): string =>
  `${title} ${text}`
    .replaceAll(/\d\d:\d\d|\b\d+ (?:s|min|h|d)\b|\bstill /g, '')
    .replaceAll('unreachable', 'offline');

/** Returns the watched instances that Rollcall has seen running on the member, and that are still there. */
function instancesOf({ setup, frames }: Evidence, { fromMs, member }: Outage, atMs: number): string[] {
  const before = between(frames, fromMs - INSTANCE_POLL_MS, fromMs - 1);
  const later = between(frames, fromMs, atMs);
  return setup.instances.flatMap((instance) => {
    const { id } = instance;
    const last = before.at(-1);
    const name = last && instanceIn(last, id)?.name;
    const isThere = [...before, ...later].every(
      (frame) => instanceIn(frame, id)?.member === member && instanceIn(frame, id)?.name === name,
    );
    const wasRunning = before.every((frame) => canReadInstance(frame, id) && !instanceIn(frame, id)?.stopped);
    const isExpected = later.every(
      (frame) => !['requested', 'planned'].includes(instanceIn(frame, id)?.stopped ?? ''),
    );
    return name && isWatched(instance) && isVisible(setup, instance) && isThere && wasRunning && isExpected
      ? name
      : [];
  });
}

function namesItsInstances(evidence: Evidence, incident: IncidentResponse, assert: Assert): void {
  for (const outage of evidence.outages) {
    if (outage.kind !== 'member' || outage.unplanned?.fromMs !== outage.fromMs) continue;
    if (!incident.problems.some((problem) => describes(problem, outage))) continue;
    const first = chatMessagesOf(incident).find((each) => each.atMs > outage.fromMs);
    // A message that does not name the member is about something else.
    if (first === undefined || first.atMs > outage.toMs || !wordsOf(first).includes(outage.label)) continue;
    const named = evidence.setup.instances.filter(({ id }) => wordsOf(first).includes(id));
    for (const name of instancesOf(evidence, outage, first.atMs)) {
      const isNamed = wordsOf(first).includes(name) || named.length >= MAX_NAMES;
      assert(isNamed, 'instance-omitted', first.atMs, `"${first.title}" omits ${name}`);
    }
  }
}

/** The first message of an outage names its watched instances, and every later one says something new. */
export function messagesAreNews(evidence: Evidence, assert: Assert): void {
  for (const incident of evidence.incidents) {
    namesItsInstances(evidence, incident, assert);
    const messages = chatMessagesOf(incident);
    for (const [index, message] of messages.entries()) {
      const { title, atMs } = message;
      assert(title.length <= MAX_TITLE_LENGTH, 'long-title', atMs, `"${title}" is too long`);
      const previous = messages[index - 1];
      if (previous)
        assert(contentOf(message) !== contentOf(previous), 'no-news', atMs, `"${title}" is repeated`);
    }
  }
}
