/** Rules for storage pools and networks that a member failed to bring up. */
import { qualifiedName } from '../instance-name.ts';
import { RESOURCE_LABELS, currentUnavailable, describeDependents, resourceKey } from '../unavailable.ts';
import { earliest, earliestSince, namesOf, namesWithBe, singularOrPlural } from './phrases.ts';
import { type VerdictRule, createReason, membersWhere, reasonForAll } from './situation.ts';

/** Returns one reason per pool or network. */
export const unavailableResources: VerdictRule = ({ seen, snapshot, nowMs }) => {
  const found = seen.flatMap(({ member }) =>
    currentUnavailable(member, snapshot, nowMs).map((resource) => ({ member, resource })),
  );
  return [...Map.groupBy(found, ({ resource }) => resourceKey(resource)).values()].flatMap((group) => {
    const members = group.map(({ member }) => member);
    const resources = group.map(({ resource }) => resource);
    const [first] = resources;
    if (first === undefined) return [];
    const { kind, name, project } = first;
    const state = resources.some(({ stale }) => stale)
      ? `was unavailable on ${namesOf(members)} when last checked`
      : `is unavailable on ${namesOf(members)}`;
    const impact = describeDependents(resources) ?? 'Instances that use it cannot start.';
    const text = `${RESOURCE_LABELS[kind]} ${qualifiedName(first)} ${state}. ${impact}`;
    const start = earliest(resources.map(({ since }) => since));
    return {
      ...createReason(`${kind}-unavailable`, 'degraded', members, text, start),
      subjects: members.map(({ server_name }) => ({
        kind,
        name,
        ...(project && { project }),
        member: server_name,
      })),
    };
  });
};

/**
 * A member is not healthy again until its pools and networks were found available. While the cluster still
 * lists it as Offline, another rule reports it.
 */
export const checkingResources: VerdictRule = (situation) => {
  const back = membersWhere(situation, (lxd, { state }) => lxd.shape === 'online' && state === 'answering');
  return reasonForAll(
    back.filter(({ awaitsCheck }) => awaitsCheck),
    (members) => {
      const text = `${namesWithBe(members)} back; checking ${singularOrPlural(members, 'its', 'their')} storage pools and networks.`;
      const since = earliestSince(members, ({ probe }) => probe.since);
      return createReason('checking-resources', 'degraded', members, text, since);
    },
  );
};
