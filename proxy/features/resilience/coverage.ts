/** Describes how current and how complete the inputs of a prediction are. */

import { isFresh, isReadingFresh } from '#core/domain/freshness.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { isHostDown } from './input.ts';
import type { Observation } from './observation.ts';

export type Coverage = {
  observedAtMs: number | null;
  areMembersCurrent: boolean;
  /** False if the instances are stale or cannot be read. */
  areInstancesCurrent: boolean;
  limits: string[];
};

export function coverageOf(observation: Observation): Coverage {
  const { snapshot, instances, atMs } = observation;
  const [{ members }, { instances: poll }] = [snapshot.parts, snapshot.rings];
  const areMembersCurrent = isFresh(members, snapshot, atMs);
  const isListStale =
    instances !== null &&
    (poll.status !== 'ok' || poll.outdated === true || !isReadingFresh(poll.observedAtMs, poll, atMs));
  // The instances of a member that is down are not part of any prediction.
  const unreachable = snapshot.members.flatMap((member) =>
    member.vitals.instances?.unknown && !isHostDown(member, snapshot, atMs) ? member.server_name : [],
  );
  const limits = [
    !areMembersCurrent && 'The member list is stale. The prediction describes the last known state.',
    areMembersCurrent && isListStale && 'The instance list is stale. Instances have their last known state.',
    unreachable.length > 0 &&
      `The instances on ${nameList(unreachable)} could not be read and have their last known state.`,
    projectLimit(observation),
    ...settingLimits(observation),
  ];
  return {
    observedAtMs:
      isListStale && members.observedAtMs !== null
        ? Math.min(members.observedAtMs, poll.observedAtMs ?? Infinity)
        : members.observedAtMs,
    areMembersCurrent,
    areInstancesCurrent: areMembersCurrent && instances !== null && !isListStale && unreachable.length === 0,
    limits: limits.filter((limit) => limit !== false),
  };
}

function projectLimit({ snapshot, instances }: Observation): string | false {
  const { grant } = snapshot.trust;
  if (instances === null || grant?.kind !== 'restricted' || grant.scriptlet || grant.projects.length === 0)
    return false;
  return `Only instances in the projects of Rollcall's certificate are counted: ${nameList(grant.projects)}.`;
}

function settingLimits({ snapshot, settings, growth }: Observation): (string | false)[] {
  return [
    settings === null && "The cluster's healing and placement settings had not been read at this time.",
    settings?.failingSinceMs !== undefined &&
      "The cluster's healing and placement settings could not be refreshed. They have their last known values.",
    growth === null && 'Pool growth is unknown, because the history could not be read.',
    growth?.size === 0 &&
      snapshot.pools.length > 0 &&
      'Pool growth is unknown until a day of history is recorded.',
  ];
}
