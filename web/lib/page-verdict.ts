/** Adjusts the verdict for display when the proxy is unreachable or the selected time is in a data gap. */
import { assess } from '~domain/verdict/assess.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { isFresh } from '~domain/freshness.ts';
import { ownHostInMaintenance } from '~domain/maintenance/maintenance-run.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { dataGapSentence } from '~domain/verdict/recording-gap.ts';
import type { Verdict } from '~wire/verdict.ts';
import { type Zone, formatInstant } from './instant.ts';

/**
 * Why data is missing: `proxy` if the page cannot reach the proxy, `witness` if Rollcall was not monitoring
 * at the selected time.
 */
export type MissingDataCause = 'proxy' | 'witness' | null;

type CachedVerdict = { nowMs: number; missing: MissingDataCause; zone: Zone; verdict: Verdict };

/** Verdicts are cached because several components compute the same one on each clock tick. */
const verdictCache = new WeakMap<ClusterSnapshot, CachedVerdict>();

/**
 * Evaluates the cluster's health at `nowMs`. If the data is stale because the proxy is unreachable or was not
 * recording, the verdict lists no problems, because the cluster itself may be healthy. Times in its
 * sentences use `zone`, which callers that need only the level can omit.
 */
export function pageVerdict(
  snapshot: ClusterSnapshot,
  nowMs: number,
  missing: MissingDataCause,
  zone?: Zone,
): Verdict {
  const before = verdictCache.get(snapshot);
  const used = zone ?? before?.zone ?? 'utc';
  // On the server, `local` is a different zone for each request.
  const isReusable = snapshot.instanceProblems === undefined || (before?.zone === used && zone !== 'local');
  if (before?.nowMs === nowMs && before.missing === missing && isReusable) return before.verdict;
  const verdict = computeVerdict(snapshot, nowMs, missing, used);
  verdictCache.set(snapshot, { nowMs, missing, zone: used, verdict });
  return verdict;
}

function computeVerdict(
  snapshot: ClusterSnapshot,
  nowMs: number,
  missing: MissingDataCause,
  zone: Zone,
): Verdict {
  const verdict = assess(snapshot, nowMs, (atMs) => formatInstant(atMs, zone, nowMs));
  if (missing === null || verdict.level !== 'unknown') return verdict;
  const sentence =
    missing === 'witness'
      ? dataGapSentence(snapshot, nowMs)
      : lostSentence(snapshot, nowMs - snapshot.observedAtMs);
  return { ...verdict, sentence, reasons: [] };
}

function lostSentence({ maintenanceRun }: Pick<ClusterSummary, 'maintenanceRun'>, ageMs: number): string {
  const host = ownHostInMaintenance(maintenanceRun, ageMs);
  return host === null
    ? `No data for ${formatDuration(ageMs)}: this page cannot reach Rollcall.`
    : `No data for ${formatDuration(ageMs)}: Rollcall's host ${host} is in planned maintenance. This page returns by itself.`;
}

/** Like `pageVerdict`, for an entry in the cluster list that the proxy built at `listedAtMs`. */
export function pageSummary(
  summary: ClusterSummary,
  listedAtMs: number,
  nowMs: number,
  proxyLost: boolean,
): ClusterSummary {
  if (isFresh({ observedAtMs: listedAtMs }, summary, nowMs)) return summary;
  const ageMs = nowMs - (summary.observedAtMs ?? listedAtMs);
  const sentence = proxyLost
    ? lostSentence(summary, ageMs)
    : `No data from this cluster for ${formatDuration(ageMs)}.`;
  const { maintenanceRun: _outdatedRun, leadingReason: _outdatedReason, ...rest } = summary;
  return {
    ...rest,
    level: 'unknown',
    statuses: { Unknown: summary.memberCount },
    sentence,
    quorumSentence: 'Quorum unknown.',
  };
}
