/**
 * Healing runs the device check that crashes some LXD versions, and it runs on the leader. The check covers every
 * instance of the failed member, including stopped ones and those on local storage. A host directory triggers
 * the crash only if it is optional or its path also exists on the leader, which the API does not reveal.
 */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { crashPreventionCommand, crashesDaemon } from '#features/actions/rules/method.ts';
import type { FailureScenario, ResilienceFinding } from '../wire/resilience.ts';
import type { IndexedCluster } from './cluster.ts';

const MAX_COMMANDS = 10;

export type LeaderCrash = { reason: string; losesQuorum: boolean };

/** `quorum` describes the voters immediately after the failure. */
export function predictLeaderCrash(
  cluster: IndexedCluster,
  failed: readonly string[],
  { state, voters, remaining, needed }: FailureScenario['quorum'],
): LeaderCrash | null {
  const { members, rules, healing } = cluster;
  if (!rules.crashesOnDiskWithoutPool || healing.state === 'off' || state === 'lost') return null;
  // An evacuated member is not healed.
  const causes = members
    .filter(({ server_name, status }) => failed.includes(server_name) && status !== 'Evacuated')
    .flatMap(({ server_name }) => cluster.instancesOn(server_name))
    .filter((instance) => crashesDaemon(instance, rules));
  if (causes.length === 0) return null;
  // The leader replaces an offline voter at the offline threshold, and healing cannot start before that.
  const replacements = members.filter(
    ({ server_name, vote, isDown, status }) =>
      vote === null && !isDown && status === 'Online' && !failed.includes(server_name),
  ).length;
  return {
    reason: `Healing can crash the leader at ${nameList(causes.map(qualifiedName))}, and does not resume afterward.`,
    losesQuorum: state === 'holds' && Math.min(voters, remaining + replacements) - 1 < needed,
  };
}

/** `failures` are the scenarios of single members. */
export function leaderCrashFindings(
  { instances, rules, healing, server }: IndexedCluster,
  failures: readonly FailureScenario[],
): ResilienceFinding[] {
  const causes = healing.state === 'off' ? [] : instances.filter((each) => crashesDaemon(each, rules));
  if (causes.length === 0) return [];
  const members = [...new Set(causes.map(({ location }) => location))].toSorted();
  const subject = members.length > 2 ? `any of ${nameList(members)}` : members.join(' or ');
  const condition = healing.state === 'on' ? '' : ' and healing is on';
  const losesQuorum = failures.some(({ outcomes }) =>
    outcomes.some(({ leaderCrash }) => leaderCrash?.losesQuorum),
  );
  const isOne = causes.length === 1;
  const commands = causes
    .flatMap((each) => crashPreventionCommand(each, 'stop') ?? [])
    .slice(0, MAX_COMMANDS);
  const isPartial = commands.length > 0 && commands.length < causes.length;
  return [
    {
      code: 'healing-crash',
      members,
      text:
        `If ${subject} fails${condition}, healing can crash the leader${losesQuorum ? ' and break quorum' : ''}. ` +
        `${nameList(causes.map(qualifiedName))} ${isOne ? 'has' : 'have'} a disk without a pool, such as a host directory, which LXD ${server.version} cannot handle.`,
      fix:
        `Set cluster.evacuate=stop on ${isOne ? 'the instance' : 'each instance'}, or upgrade to LXD 6.8 or later.` +
        (isPartial ? ` The command covers ${commands.length} of the ${causes.length} instances.` : ''),
      command: commands.length === 0 ? null : commands.join(' && '),
    },
  ];
}
