import type { AccountProblem } from '#core/wire/account.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { Delivery } from '#core/wire/incident.ts';
import type { MemberTruth } from '#e2e/simulation/truth.ts';
import { type Assert, type Evidence, admitsNoContact, causeOf, isSilenced } from '../evidence.ts';
import { untilTold } from '../lapse.ts';
import { type Frame, memberIn } from '../observability.ts';
import { type Span, between, during, endOfWait, spansWhere } from '../spans.ts';
import { UPGRADE_OUTAGE_MS } from '../tolerances.ts';
import { chatMessagesOf } from './messages-are-news.ts';

const NO_RESPONSE = /respon[ds]|unreachable|offline|\bdown\b|not running|refuse/i;
const PAST_OUTAGE =
  /unreachable|daemons were down|no member|quorum|database|cut off|certificate|member list/i;
const WHOLE_CLUSTER = /cluster|all daemons|no member|quorum|Rollcall|member list/i;

const nobodyServes = ({ truth }: Frame): boolean =>
  truth.isUpgrading === true &&
  (truth.database === 'lost' || truth.members.every((each) => !each.isDaemonUp || each.isPartitioned));

/** A daemon that waits or was left behind still completes the TLS handshake. */
const isSeenDown = (member: MemberTruth | undefined): boolean =>
  member?.isDaemonUp === false &&
  !member.isBlocked &&
  member.upgrade !== 'waiting' &&
  member.upgrade !== 'left-behind';

const clausesOf = ({ title, text }: Delivery): string[] =>
  [title, text].flatMap((each) => each.split(/[.;]\s/));

/** Neither the upgrade's own problem nor that of a member says that the whole cluster has stopped. */
function tellsOf(outage: Span, problem: AccountProblem): boolean {
  const cause = causeOf(problem);
  const isOfCluster =
    admitsNoContact({ subject: problem.subject, cause }) ||
    ['quorum-lost', 'database-down', 'electing'].includes(cause);
  return isOfCluster && (problem.endedAtMs ?? Infinity) >= outage.fromMs;
}

/** Returns the messages that were sent in the span, and the one that was current at its start. */
function currentIn<Message extends { atMs: number }>(
  messages: readonly Message[],
  { fromMs, toMs }: Span,
): Message[] {
  const sent = messages.filter(({ atMs }) => atMs <= toMs).toSorted((a, b) => a.atMs - b.atMs);
  return sent.slice(
    Math.max(
      0,
      sent.findLastIndex(({ atMs }) => atMs < fromMs),
    ),
  );
}

function namesWhoIsDown(evidence: Evidence, wait: Span, toldAtMs: number, assert: Assert): void {
  // Behind a gateway, Rollcall has no route to a particular member.
  if (evidence.setup.gateway !== undefined) return;
  const frames = during(evidence.frames, wait);
  const members = frames[0]?.truth.members ?? [];
  const down = members.filter(({ name }) => frames.every((frame) => isSeenDown(memberIn(frame, name))));
  // "All daemons are down" leaves nobody to single out.
  if (down.length === members.length) return;
  const named = between(evidence.incidents.flatMap(chatMessagesOf), toldAtMs, wait.toMs + 1)
    .flatMap(clausesOf)
    .filter((clause) => NO_RESPONSE.test(clause))
    .flatMap((clause) => clause.split(/[^\w-]+/));
  for (const { name } of down)
    assert(
      named.includes(name),
      'member-omitted',
      wait.toMs,
      `no message says that ${name} does not respond`,
    );
}

function isInResolution({ incidents }: Evidence, dueMs: number, assert: Assert): void {
  const incident = incidents.find(
    ({ startedAtMs, endedAtMs }) => startedAtMs <= dueMs && endedAtMs !== null && endedAtMs >= dueMs,
  );
  const resolution = incident && chatMessagesOf(incident).at(-1);
  // Other invariants require the incident, its end and a message about that.
  if (resolution === undefined) return;
  const isMentioned = clausesOf(resolution).some(
    (clause) => WHOLE_CLUSTER.test(clause) && PAST_OUTAGE.test(clause),
  );
  assert(
    isMentioned,
    'not-in-resolution',
    resolution.atMs,
    `"${resolution.title}" omits that no member served`,
  );
}

/** If no member serves during an upgrade, a message says so and names who is down, and the resolution recalls it. */
export function upgradeOutagesAreNotified(evidence: Evidence, assert: Assert): void {
  const { frames, log } = evidence;
  const messages = log.messages
    .map(({ message }) => message)
    .filter(({ kind, account }) => kind !== 'acknowledged' && account !== undefined);
  const canNotify = ({ view, atMs }: Frame): boolean =>
    view !== null && !isSilenced(log, { member: null }, atMs);
  for (const outage of spansWhere(frames, nobodyServes)) {
    const dueMs = endOfWait(during(frames, outage), (frame) => (canNotify(frame) ? UPGRADE_OUTAGE_MS : null));
    if (dueMs === Infinity) continue;
    const messageBy = (toMs: number): AlertMessage | undefined =>
      currentIn(messages, { ...outage, toMs }).find(({ account }) =>
        account?.open.some((each) => tellsOf(outage, each)),
      );
    const misled = (): Frame[] =>
      untilTold(frames, { ...outage, fromMs: dueMs }, (atMs) => messageBy(atMs) !== undefined).filter(
        canNotify,
      );
    const message = messageBy(dueMs);
    assert(message !== undefined, 'not-notified', dueMs, 'no message says that no member serves', misled);
    namesWhoIsDown(evidence, { ...outage, toMs: dueMs }, message?.atMs ?? outage.fromMs, assert);
    isInResolution(evidence, dueMs, assert);
  }
}
