/** Predicts what happens if the hosts of some members fail, in addition to those that are already down. */

import { MAX_INSTANCE_NAMES } from '#core/domain/account/instance-groups.ts';
import { quorumWithout } from '#core/domain/conditions.ts';
import { oneEach, sumByProject } from '#core/domain/instances/instance-lists.ts';
import type { FailureScenario } from '../wire/resilience.ts';
import { type IndexedCluster, indexCluster } from './cluster.ts';
import { type Effects, withHealing, withoutHealing } from './healing.ts';
import { type LeaderCrash, predictLeaderCrash } from './leader-crash.ts';
import { listMoves } from './moves.ts';
import { describeOutcome, describeScenario } from './sentences.ts';
import type { Prediction, ResilienceInput } from './types.ts';

type Subject = Pick<FailureScenario, 'kind' | 'name' | 'members'>;
type Quorum = FailureScenario['quorum'];
type HealingVariant = Prediction['outcomes'][number];

const MAX_EXAMPLES = 3;

export function predictFailure(input: ResilienceInput, failed: readonly string[]): Prediction {
  const members = [...new Set(failed)];
  const [only] = members;
  return predictScenario(
    indexCluster(input),
    only !== undefined && members.length === 1
      ? { kind: 'member', name: only, members }
      : { kind: 'selection', name: '', members },
  );
}

export function predictScenario(cluster: IndexedCluster, subject: Subject): Prediction {
  const initial = quorumAfter(cluster, subject.members);
  const crash = predictLeaderCrash(cluster, subject.members, initial);
  const outcomes = cluster.instancesReadable ? outcomesOf(cluster, subject.members, initial, crash) : [];
  const quorum: Quorum =
    crash?.losesQuorum === true && cluster.healing.state === 'on'
      ? { ...initial, state: 'lost', remaining: initial.remaining - 1 }
      : initial;
  const scenario = { ...subject, quorum, outcomes };
  return { ...scenario, summary: describeScenario(scenario, cluster.isStandalone) };
}

export function quorumAfter({ members, isStandalone }: IndexedCluster, failed: readonly string[]): Quorum {
  const votes = members.flatMap(({ server_name: name, vote }) => (vote === null ? [] : { name, vote }));
  if (isStandalone || votes.length === 0) return { state: 'unknown', voters: 0, remaining: 0, needed: 0 };
  const { state, voters, present: remaining, needed, doubtful } = quorumWithout(votes, failed);
  return state === 'uncertain'
    ? { state: 'unknown', voters, remaining, needed, doubtful }
    : { state, voters, remaining, needed };
}

function outcomesOf(
  cluster: IndexedCluster,
  failed: readonly string[],
  quorum: Quorum,
  crash: LeaderCrash | null,
): HealingVariant[] {
  const moves = listMoves(cluster, failed);
  const { state, source } = cluster.healing;
  if (cluster.isStandalone)
    return [summarize(false, withoutHealing(moves, 'no-target', 'A standalone server has no other member.'))];
  if (quorum.state === 'lost')
    return [
      summarize(state === 'on', withoutHealing(moves, 'no-quorum', 'Nothing can move without quorum.')),
    ];

  const doubt = quorum.state === 'unknown' ? 'Healing needs quorum, which may be lost.' : null;
  const healed = (): HealingVariant =>
    summarize(true, withHealing(moves, cluster, crash?.reason ?? doubt), crash);
  if (state === 'on') return [healed()];
  const reason =
    source === 'version'
      ? 'This server version does not support healing.'
      : 'Without healing, the cluster does not move the instances of a failed member.';
  const unhealed = summarize(false, withoutHealing(moves, 'healing-off', reason));
  if (state === 'off') return [unhealed];
  const alternative = healed();
  return alternative.summary === unhealed.summary ? [unhealed] : [alternative, unhealed];
}

function summarize(
  healing: boolean,
  { instances, overloads }: Effects,
  crash: LeaderCrash | null = null,
): HealingVariant {
  const staysDown = [...Map.groupBy(instances, ({ cause }) => cause)]
    .flatMap(([cause, { length }]) => (cause === null ? [] : { cause, count: length }))
    .toSorted((a, b) => b.count - a.count || a.cause.localeCompare(b.cause));
  const examplesOf = (wanted: string) =>
    instances
      .filter(({ outcome }) => outcome === wanted)
      .slice(0, MAX_EXAMPLES)
      .map(({ project, name }) => ({ project, name }));
  const projectsOf = (wanted: string) =>
    sumByProject(oneEach(instances.filter(({ outcome }) => outcome === wanted)));
  const counts = {
    ...(instances.length > MAX_INSTANCE_NAMES && {
      byProject: { restarts: projectsOf('restarts'), staysDown: projectsOf('stays-down') },
    }),
    examples: { restarts: examplesOf('restarts'), staysDown: examplesOf('stays-down') },
    healing,
    restarts: instances.filter(({ outcome }) => outcome === 'restarts').length,
    staysDown,
    unknown: instances.filter(({ outcome }) => outcome === 'unknown').length,
    overloads,
    ...(crash && { leaderCrash: { losesQuorum: crash.losesQuorum } }),
  };
  return { ...counts, summary: describeOutcome(counts), instances };
}
