/** If Rollcall's host has crashed and then finds the others silent, they have probably lost power with it. */

import type { Outage } from '#core/wire/disruption.ts';
import type { ProblemParams } from '#core/wire/problem-params.ts';
import { isHostSilent } from '../disruptions/outage.ts';
import { listParams, namesIn } from '../instances/instance-lists.ts';
import { hasNoRoute } from '../members/member-status.ts';
import type { Described } from './finding.ts';
import { nameList } from './phrases.ts';
import type { Situation } from './situation.ts';

/** Returns the latest outage of Rollcall's host if that ended Rollcall without a shutdown. */
export function ownCrashOf({ snapshot, memberNamed }: Situation): { host: string; outage: Outage } | null {
  const own = memberNamed(snapshot.cluster.ownHost?.member ?? null);
  const outage = own?.disruption?.outage;
  return own && outage?.withRollcall ? { host: own.server_name, outage } : null;
}

/** Returns the parameters of an unreachable cluster that has not been read since such a crash. */
export function crashParams(situation: Situation): ProblemParams {
  const { members, parts, instanceEvidence } = situation.snapshot;
  const crash = ownCrashOf(situation);
  // Without a route to another host, Rollcall cannot tell whether the failure reached beyond its own.
  const others = members.filter((each) => each.server_name !== crash?.host && !hasNoRoute(each.probe));
  if (others.length === 0) return {};
  if (crash === null || (parts.members.observedAtMs ?? 0) > crash.outage.lastSeenAtMs) return {};
  const unseen = instanceEvidence?.lastRunning?.() ?? [];
  return {
    crashedHost: crash.host,
    silentHosts: others.filter(isHostSilent).map(({ server_name }) => server_name),
    ...(unseen.length > 0 && listParams('unseen', unseen)),
  };
}

export const followsCrash = ({ params }: Pick<Described, 'params'>): boolean =>
  typeof params.crashedHost === 'string';

/** `maxNames` limits the silent hosts that are named. More of them are counted. */
export function crashTitle(problem: Described, maxNames = 3): string {
  const silent = namesIn(problem, 'silentHosts');
  const crash = `${problem.params.crashedHost} restarted uncleanly`;
  if (silent.length === 0) return `${crash}, and no daemon responds yet`;
  if (silent.length === 1) return `${crash}, and ${silent[0]} does not respond`;
  return `${crash}, and ${silent.length > maxNames ? `${silent.length} hosts` : nameList(silent)} do not respond`;
}

export function crashAdvice(problem: Described): string {
  const silent = namesIn(problem, 'silentHosts');
  return silent.length === 0
    ? 'Start the daemons if they do not start by themselves.'
    : `Check the power of ${nameList(silent, { max: 10 })}, then the network of ${problem.params.crashedHost}.`;
}
