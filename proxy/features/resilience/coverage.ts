/** Describes how current and how complete the inputs of a prediction are. */
import { isFresh, isReadingFresh } from '../../domain/freshness.ts';
import { nameList } from '../../domain/reasons/phrases.ts';
import { unreachableSinceMs } from '../../domain/unknown-instances.ts';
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
  const [{ members }, { instances: ring }] = [snapshot.parts, snapshot.rings];
  const areMembersCurrent = isFresh(members, snapshot, atMs);
  const isListStale =
    instances !== null &&
    (ring.status !== 'ok' || ring.outdated === true || !isReadingFresh(ring.observedAtMs, ring, atMs));
  const limits = [
    !areMembersCurrent && 'The member list is stale. The prediction describes the last known state.',
    areMembersCurrent && isListStale && 'The instance list is stale. Instances have their last known state.',
    ...instanceLimits(observation),
    ...settingLimits(observation),
  ];
  return {
    observedAtMs:
      isListStale && members.observedAtMs !== null
        ? Math.min(members.observedAtMs, ring.observedAtMs ?? Infinity)
        : members.observedAtMs,
    areMembersCurrent,
    areInstancesCurrent: areMembersCurrent && instances !== null && !isListStale,
    limits: limits.filter((limit) => limit !== false),
  };
}

function instanceLimits({ snapshot, instances }: Observation): (string | false)[] {
  if (instances === null) return [];
  const { grant } = snapshot.trust;
  const isPartial = grant?.kind === 'restricted' && grant.scriptlet !== true && grant.projects.length > 0;
  const unreachable = snapshot.members.flatMap((member) =>
    unreachableSinceMs(member) === null ? [] : member.server_name,
  );
  return [
    isPartial &&
      `Only instances in the projects of Rollcall's certificate are counted: ${nameList(grant.projects)}.`,
    unreachable.length > 0 &&
      `Rollcall cannot reach ${nameList(unreachable)}. Instances there have their last known state.`,
  ];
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
