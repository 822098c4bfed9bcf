/** States the trigger, the longest outage and the resolution of an incident, each in a few words. */

import { isOpenSpan } from '#core/domain/account/account.ts';
import { isHostOutage, isOwnReboot, isShutdown } from '#core/domain/account/hosts.ts';
import { tally } from '#core/domain/account/instance-groups.ts';
import { lossesOf } from '#core/domain/account/losses.ts';
import { needsRestore } from '#core/domain/account/next-step.ts';
import { actorClauses, removalClause } from '#core/domain/account/outcome.ts';
import { SAME_EVENT_MS, eventsOf } from '#core/domain/account/summary-events.ts';
import { titleOf } from '#core/domain/account/title.ts';
import { clauseOfAlike, inState, isNotResponding, membersOf } from '#core/domain/account/topics.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { predicateOf } from '#core/domain/problems/describe.ts';
import { type Predicate, did, textParam } from '#core/domain/problems/kind.ts';
import { instanceCount, nameList } from '#core/domain/problems/phrases.ts';
import { UPGRADE_KEY } from '#core/domain/problems/record.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { capitalize, leading } from '#core/domain/text/clause.ts';
import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { IncidentFact, IncidentFacts, ReviewLane } from '#core/wire/review.ts';
import type { Findings } from './findings.ts';
import { byImpact } from './lanes.ts';

type Context = Pick<Findings, 'preceding' | 'instanceAccess'>;

/** Words the start as an event, unless the problem is a state. */
function startOf(problem: AccountProblem): Predicate {
  const { code, witnessed, params } = problem;
  if (isShutdown(problem)) return did('shut down');
  if (code === 'rebooted') return did(witnessed ? 'went down' : 'rebooted');
  if (code === 'instance-stopped' && params.cause === undefined && params.operation === undefined)
    return did('stopped');
  return isNotResponding(problem) ? did('stopped responding') : predicateOf(problem, 'past');
}

function triggerOf(account: Account, { preceding }: Context): IncidentFact | null {
  const [problems] = eventsOf(account);
  if (problems === undefined) return null;
  const [first] = problems;
  const members = membersOf(problems);
  const rebooted = isHostOutage(first) ? members.filter((each) => account.rebooted.includes(each)) : [];
  const hosts = members.length === 1 ? 'Its host' : nameList(rebooted);
  const details = [
    problems.length === 1 && isOwnReboot(first) && 'Rollcall runs on this host',
    !first.witnessed && 'Rollcall did not see it begin',
    preceding !== null && `Shortly after ${preceding}`,
    first.params.outOfMemory !== undefined && 'It was out of memory',
    first.flapping && 'It failed repeatedly',
    rebooted.length > 0 && `${hosts} rebooted`,
    first.params.isDaemonOnly === true && `The ${members.length === 1 ? 'host' : 'hosts'} stayed up`,
  ];
  return {
    value: leading(clauseOfAlike(problems, startOf(first), nameList)),
    detail: details.find((each) => typeof each === 'string') ?? '',
  };
}

function nameOf({ subject: { kind, name, project = 'default' } }: ReviewLane): string {
  if (name === null) return 'The cluster';
  const qualified = qualifiedName({ project, name });
  return kind === 'member' || kind === 'instance' ? qualified : `${qualified} (${kind})`;
}

/** That of an instance comes first, because users notice it. */
function longestOutageOf(
  account: Account,
  lanes: readonly ReviewLane[],
  { instanceAccess }: Context,
  nowMs: number,
): IncidentFact | null {
  const lost = tally(lossesOf(account).groups);
  if (lost.total > 0)
    return {
      value: lost.names[0] ?? instanceCount(lost.total),
      detail: `Lost${lost.names.length > 0 && lost.total > 1 ? `, like ${counted(lost.total - 1, 'other')}` : ''}`,
    };
  const down = lanes.filter(({ outage }) => outage !== undefined).toSorted(byImpact(nowMs));
  const instance = down.find(({ subject }) => subject.kind === 'instance');
  const longest = instance ?? down[0];
  const isUnseen = instanceAccess === 'none' || inState(account, 'unknown').length > 0;
  if (longest === undefined) {
    const isUnknown =
      isUnseen || [...account.open, ...account.ended].some(({ severity }) => severity === 'unknown');
    const hadUpgrade = [...account.open, ...account.ended].some(({ key }) => key === UPGRADE_KEY);
    return isUnknown
      ? null
      : { value: 'None', detail: hadUpgrade ? 'No instance was seen down' : 'Nothing was seen down' };
  }
  const { subject, outage, label } = longest;
  const others = down.filter((each) => each.subject.kind === 'instance' && each.outage === null).length - 1;
  const length =
    outage === null || outage === undefined
      ? `still down${others > 0 ? `, like ${counted(others, 'other')}` : ''}`
      : outage;
  // Name the kind of cluster outage, such as a loss of quorum, because instances usually keep running.
  const detail = capitalize(subject.kind === 'cluster' ? label : length);
  return {
    value: nameOf(longest),
    detail: instance === undefined && isUnseen ? `${detail}, unknown for instances` : detail,
  };
}

/** Describes the last problems to end, and the restore that ended them. */
function resolutionOf(account: Account): Pick<IncidentFacts, 'resolution' | 'resolutionHasActor'> {
  const spans = [...account.open, ...account.ended, ...account.instances];
  if (spans.some(isOpenSpan)) return { resolution: null };
  const fromMs = Math.max(...account.ended.map(({ endedAtMs }) => endedAtMs ?? 0)) - SAME_EVENT_MS;
  const last = account.ended.filter(({ endedAtMs }) => (endedAtMs ?? 0) >= fromMs);
  const causes = new Set(last.map((each) => textParam(each, 'causeMember')));
  const ended = account.ended.filter(
    (each) => last.includes(each) || (needsRestore(each) && causes.has(each.subject.member ?? '')),
  );
  const removed = lossesOf({ ...account, ended }).outages.filter(({ params }) => params.by !== undefined);
  const action = removed.length > 0 ? removalClause(removed) : actorClauses({ ...account, ended })[0];
  const clause = action ?? titleOf({ ...account, ended });
  return { resolution: clause && leading(clause), resolutionHasActor: action !== undefined };
}

export const factsOf = (
  account: Account,
  lanes: readonly ReviewLane[],
  context: Context,
  nowMs: number,
): IncidentFacts => ({
  trigger: triggerOf(account, context),
  longestOutage: longestOutageOf(account, lanes, context, nowMs),
  ...resolutionOf(account),
});
