/** Decides whether a channel gets a message, by comparing the account with its last message. */

import { isInstanceOutage } from '#core/domain/account/instance-groups.ts';
import { stepsOf } from '#core/domain/account/next-step.ts';
import { isDaemonDown } from '#core/domain/account/topics.ts';
import { beganWithDatabase } from '#core/domain/database/cut-off.ts';
import { isHostSilent } from '#core/domain/disruptions/outage.ts';
import { areAllDaemonsDown } from '#core/domain/problems/kinds/access.ts';
import { followsCrash } from '#core/domain/problems/own-crash.ts';
import {
  UNREACHABLE_KEY,
  UPGRADE_KEY,
  isMemberOutage,
  isUnknownWorkload,
  memberDownKey,
} from '#core/domain/problems/record.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { LastSent, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { type MessageReason, isActedOn } from './decisions.ts';
import { accountOfTracked, asObserved, isSideEffect, toAccountProblem } from './tracked-account.ts';
import { isDamped } from './tracked-problem.ts';
import type { EndedProblem } from './tracked-problem.ts';

/** What one channel knows of. `revised` has the problems that have escalated, or begun or ceased to flap. */
export type ChannelView = {
  channel: string;
  open: readonly TrackedProblem[];
  ended: readonly EndedProblem[];
  revised: readonly TrackedProblem[];
};

type Moment = { situation: Situation | null; nowMs: number; afterMs: number };

/** `news` has the keys of the problems that a message is due for. */
export type NewsDecision = { lastSent: LastSent; reason: MessageReason; news: Set<string> };

/** How long progress waits for a message that is sent anyway. It is a minute by default. */
const progressDelayOf = (afterMs: number): number => Math.min(4 * afterMs, MINUTE_MS);

/** The message about an outage has already named the instances that it leaves down. */
const isLeftDown = (problem: TrackedProblem): boolean =>
  problem.causedBy !== undefined && toAccountProblem(problem).some(isInstanceOutage);

/** The healing of a member without watched instances changes nothing until the member can be restored. */
const healsNothing = ({ code, subject }: TrackedProblem, open: readonly TrackedProblem[]): boolean =>
  code === 'healed' &&
  !open.some((each) => each.code === 'workload-down' && each.subject.member === subject.member);

/**
 * The message about a host that cannot reach the others, as after its own crash, has named them and their instances.
 * That they were really down gives the reader nothing new to do.
 */
function confirmsDoubt(
  problem: TrackedProblem,
  sentKeys: ReadonlySet<string>,
  situation: Situation | null,
): boolean {
  const { cluster, problems = [] } = situation?.snapshot ?? {};
  const hasHidden = (record: ProblemRecord): boolean =>
    followsCrash(record) ? !problem.witnessed : beganWithDatabase(problem.startedAtMs, record);
  return (
    (isMemberOutage(problem) || problem.code === 'workload-down') &&
    cluster?.ownHost !== undefined &&
    problems.some((record) => sentKeys.has(record.key) && hasHidden(record))
  );
}

/** The message about an upgrade has already said that its members restart, and that their instances cannot be read. */
const isExpectedInUpgrade = (problem: TrackedProblem): boolean =>
  problem.follows === UPGRADE_KEY && (problem.params.isDaemonOnly === true || isUnknownWorkload(problem));

/** Records that a message reported the member's host as up, so that its later loss is notified. */
const daemonStepOf = ({ server_name }: Member): string => `daemon/${server_name}`;

const membersBehind = ({ key }: AccountProblem, situation: Situation | null): Member[] =>
  (situation?.snapshot.members ?? []).filter(
    ({ server_name }) => key === UNREACHABLE_KEY || key === memberDownKey(server_name),
  );

/** The loss of a host gets the delay of a new problem, because a single probe can time out. */
function isHostLost(member: Member, { nowMs, afterMs }: Moment): boolean {
  const { silentSince, silentAgainAtMs, unacceptedAtMs } = member.disruption?.outage ?? {};
  const silentAtMs = unacceptedAtMs ?? silentAgainAtMs ?? silentSince?.atMs ?? nowMs;
  return isHostSilent(member) && nowMs - silentAtMs >= afterMs;
}

/** A recovery that is being confirmed will change the message, or resolve the incident. */
const isSettling = (open: readonly TrackedProblem[]): boolean =>
  open.some((each) => each.status === 'clear' && !isDamped(each) && each.follows === null) ||
  open.every((each) => (each.status === 'clear' || each.status === 'recovering') && !isDamped(each));

/** A problem with a cause is only progress. The hosts of a cluster that returns are about to start their instances. */
const needsOwnMessage = ({ follows, causedBy, code }: TrackedProblem): boolean =>
  follows !== UNREACHABLE_KEY && (causedBy === undefined || code === 'workload-down' || code === 'electing');

/** `sinceMs` is null if there has been no progress since the last message. */
function decideProgress(
  sinceMs: number | null,
  open: readonly TrackedProblem[],
  { nowMs, afterMs }: Moment,
): MessageReason {
  if (sinceMs === null) return 'nothing-new';
  if (nowMs - sinceMs < progressDelayOf(afterMs)) return 'progress-waits';
  return isSettling(open) ? 'recovery-unconfirmed' : 'progress';
}

/** `before` is undefined for the first message. */
export function decideNews(before: LastSent | undefined, view: ChannelView, moment: Moment): NewsDecision {
  const { situation, nowMs, afterMs } = moment;
  const open = view.open.filter((each) => !isSideEffect(each));
  const account = accountOfTracked(open, situation);
  // Do not record the step of a starting member as sent, so that an overdue start triggers another message.
  const starting = new Set(account.open.flatMap((each) => (each.starting ? each.key : [])));
  const steps = stepsOf(account, situation).filter(
    ({ id, key }) => !starting.has(key) || before?.steps.includes(id),
  );
  // A message says that a problem is over as soon as that is observed, so its return is news.
  const present = open.filter((each) => asObserved(each).endedAtMs === undefined);
  const keys = open.map(({ key }) => key);
  const outages = account.open.filter((each) => isMemberOutage(each) || each.key === UNREACHABLE_KEY);
  const withoutDaemon = outages
    .filter((each) => isDaemonDown(each) || (areAllDaemonsDown(each) && each.params.isDaemonOnly))
    .flatMap((each) => membersBehind(each, situation));
  const current: LastSent = {
    channel: view.channel,
    keys: present.map(({ key }) => key),
    steps: [...steps.map(({ id }) => id), ...withoutDaemon.map(daemonStepOf)],
    pendingSinceMs: null,
  };
  if (before === undefined) return { lastSent: current, reason: 'first', news: new Set(keys) };

  const [sentKeys, sentSteps, openKeys] = [new Set(before.keys), new Set(before.steps), new Set(keys)];
  const audible = new Set(open.flatMap(({ key, isSilenced }) => (isSilenced ? [] : key)));
  const unsent = present.filter(({ key }) => !sentKeys.has(key) && audible.has(key));
  const { confirmed = [], added = [] } = Object.groupBy(unsent, (each) =>
    confirmsDoubt(each, sentKeys, situation) || isExpectedInUpgrade(each) ? 'confirmed' : 'added',
  );
  const isConfirmed = (key: string): boolean => confirmed.some((each) => each.key === key);
  const withLostHost = outages
    .filter(({ key, state }) => audible.has(key) && state === 'present')
    .filter((each) =>
      membersBehind(each, situation).some(
        (member) => sentSteps.has(daemonStepOf(member)) && isHostLost(member, moment),
      ),
    );
  const newSteps = steps.filter(
    ({ id, key, isDue }) => isDue && !sentSteps.has(id) && audible.has(key) && !isConfirmed(key),
  );
  const urgent: [reason: MessageReason, subjects: readonly { key: string }[]][] = [
    ['new-problem', added.filter(needsOwnMessage)],
    ['revised', view.revised],
    ['host-lost', withLostHost],
    ['new-step', newSteps],
  ];
  const wasNotifiedWithCause = ({ causedBy, firstSeenMs }: TrackedProblem): boolean =>
    open.some((cause) => cause.key === causedBy && firstSeenMs <= cause.firstSeenMs + afterMs);
  // An instance that takes over from its member's workload changes nothing for the reader. Neither does the end of
  // the election that an open outage began with.
  const replaced = new Set(
    view.ended.flatMap((each) =>
      each.outcome === 'superseded' || (each.code === 'electing' && wasNotifiedWithCause(each))
        ? each.key
        : [],
    ),
  );
  const known = [
    ...before.keys.filter((key) => !replaced.has(key)),
    ...added.filter(isLeftDown).map(({ key }) => key),
  ];
  const progress = [
    ...known.filter((key) => !openKeys.has(key)),
    ...added.filter((each) => !isLeftDown(each) && !healsNothing(each, open)).map(({ key }) => key),
  ];
  const pendingSinceMs = progress.length === 0 ? null : Math.min(before.pendingSinceMs ?? nowMs, nowMs);
  const reason =
    urgent.find(([, subjects]) => subjects.length > 0)?.[0] ?? decideProgress(pendingSinceMs, open, moment);
  if (!isActedOn(reason))
    return { lastSent: { ...before, keys: known, pendingSinceMs }, reason, news: new Set() };
  const urgentKeys = urgent.flatMap(([, subjects]) => subjects.map(({ key }) => key));
  return { lastSent: current, reason, news: new Set([...urgentKeys, ...progress]) };
}
