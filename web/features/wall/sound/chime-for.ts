/** Decides when the wall chimes. */

import { CLUSTER_RANK, inOrderOfAttention, isUnhandled, seriousnessOf } from '~domain/verdict/attention.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { Chime } from './chime.ts';

const MIN_INTERVAL_MS = 10_000;

type HeardProblem = { cluster: string; key: string; rank: number; isUnhandled: boolean };

/** What the last chime stood for. `incidents` has the IDs of the open ones, and `hidden` the clusters without data. */
type Heard = { problems: readonly HeardProblem[]; incidents: readonly string[]; hidden: readonly string[] };

/** `heard` is the last state with fresh data. */
export type ChimeState = { heard: Heard; isCutOff: boolean; atMs: number };

const heardOf = (clusters: readonly ClusterSummary[]): Heard => ({
  problems: inOrderOfAttention(clusters).map(({ cluster, problem }) => ({
    cluster: cluster.key,
    key: problem.key,
    rank: CLUSTER_RANK[seriousnessOf(problem)],
    isUnhandled: isUnhandled(problem),
  })),
  incidents: clusters.flatMap(({ incident }) => incident?.id ?? []),
  hidden: clusters.flatMap(({ key, level, problems }) => (level !== 'ok' && !problems ? key : [])),
});

const twinOf = ({ cluster, key }: HeardProblem, { problems }: Heard): HeardProblem | undefined =>
  problems.find((each) => each.cluster === cluster && each.key === key);

/** A problem can change its key, as when a host returns without an instance. That is not a new one. */
const countIn = (cluster: string, { problems }: Heard): number =>
  problems.filter((each) => each.cluster === cluster).length;

const rankIn = (cluster: string, { problems }: Heard): number =>
  Math.max(0, ...problems.flatMap((each) => (each.cluster === cluster ? each.rank : [])));

function changeOf(before: Heard, now: Heard, clusters: readonly ClusterSummary[]): Chime | null {
  const isWorse = (problem: HeardProblem): boolean => {
    const { cluster } = problem;
    const isNewsAgain = problem.isUnhandled && twinOf(problem, before)?.isUnhandled === false;
    return (
      isNewsAgain ||
      countIn(cluster, now) > countIn(cluster, before) ||
      problem.rank > rankIn(cluster, before)
    );
  };
  // An incident that follows a problem which has chimed already is the same news.
  const hasNewIncident = clusters.some(
    ({ key, incident }) =>
      incident !== undefined && !before.incidents.includes(incident.id) && countIn(key, before) === 0,
  );
  if (hasNewIncident || now.problems.some(isWorse)) return 'worse';
  if (now.hidden.some((key) => !before.hidden.includes(key))) return 'unknown';
  // A cluster without data has not recovered.
  const known = clusters.filter(({ key, level }) => level !== 'unknown' && !now.hidden.includes(key));
  const isBetter = ({ key }: ClusterSummary): boolean =>
    before.hidden.includes(key) || rankIn(key, now) < rankIn(key, before);
  return known.some(isBetter) ? 'better' : null;
}

/**
 * Returns the chime for the present `clusters`, and the next state. They are null while the page has no fresh data.
 * Changes within `MIN_INTERVAL_MS` of the last chime are deferred, and only the net change is played.
 */
export function chimeFor(
  state: ChimeState | null,
  clusters: readonly ClusterSummary[] | null,
  nowMs: number,
): { chime: Chime | null; state: ChimeState | null } {
  // What a page finds when it opens is not a change.
  if (state === null)
    return { chime: null, state: clusters && { heard: heardOf(clusters), isCutOff: false, atMs: -Infinity } };
  if (nowMs - state.atMs < MIN_INTERVAL_MS) return { chime: null, state };
  if (clusters === null)
    return state.isCutOff
      ? { chime: null, state }
      : { chime: 'unknown', state: { ...state, isCutOff: true, atMs: nowMs } };
  const now = heardOf(clusters);
  const chime = changeOf(state.heard, now, clusters) ?? (state.isCutOff ? 'better' : null);
  // A brief Unknown hides a cluster's problems, which are not new when they reappear.
  const problems = [
    ...now.problems,
    ...state.heard.problems.filter(({ cluster }) => now.hidden.includes(cluster)),
  ];
  return {
    chime,
    state: { heard: { ...now, problems }, isCutOff: false, atMs: chime === null ? state.atMs : nowMs },
  };
}
