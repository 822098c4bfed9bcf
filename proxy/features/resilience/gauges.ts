/** The Prometheus metrics of the failure prediction. A value is omitted if its inputs are stale or unknown. */

import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { FeatureGauge } from '#core/http/feature.ts';
import type { AnalysisCache } from './analysis-cache.ts';
import type { Assessment } from './rules/types.ts';
import { FINDING_CODES, type FailureOutcome, type ResilienceFinding } from './wire/resilience.ts';

type Sample = ReturnType<FeatureGauge['collect']>[number];
type Source = Assessment & { hasInstances: boolean; hasGrowth: boolean };

/** Returns one sample for each scenario and each healing setting that may apply. */
function outcomeSamples(source: Source, valueOf: (outcome: FailureOutcome) => number): Sample[] {
  if (!source.hasInstances) return [];
  const { state } = source.healing;
  const settings = state === 'unknown' ? ['off', 'on'] : [state];
  return source.scenarios.flatMap(({ kind, name, outcomes }) =>
    settings.flatMap((healing) => {
      // A single outcome applies to both settings.
      const outcome = outcomes.find((each) => each.healing === (healing === 'on')) ?? outcomes[0];
      return outcome === undefined ? [] : { labels: { kind, name, healing }, value: valueOf(outcome) };
    }),
  );
}

function isChecked(code: ResilienceFinding['code'], { hasInstances, hasGrowth }: Source): boolean {
  if (code === 'pool-filling') return hasGrowth;
  return hasInstances || !['no-eligible-member', 'overload', 'healing-crash'].includes(code);
}

export function resilienceGauges(
  clusters: Clusters,
  cacheOf: (cluster: Cluster) => AnalysisCache,
): FeatureGauge[] {
  const gauge = (
    name: string,
    help: string,
    labels: string[],
    of: (source: Source) => Sample[],
  ): FeatureGauge => ({
    name,
    help,
    labels: ['cluster', ...labels],
    collect: (viewer) =>
      listVisibleClusters(clusters, viewer.clusters).flatMap((cluster) => {
        const { analysis, coverage, hasGrowth } = cacheOf(cluster).liveWithoutWaiting();
        if (analysis.input === null || !coverage.areMembersCurrent) return [];
        return of({ ...analysis.assessment(), hasInstances: coverage.areInstancesCurrent, hasGrowth }).map(
          ({ labels: own, value }) => ({ labels: { cluster: cluster.key, ...own }, value }),
        );
      }),
  });
  const outcomeGauge = (
    name: string,
    help: string,
    valueOf: (outcome: FailureOutcome) => number,
  ): FeatureGauge =>
    gauge(name, help, ['kind', 'name', 'healing'], (source) => outcomeSamples(source, valueOf));

  return [
    gauge(
      'rollcall_resilience_quorum_survives',
      '1 if quorum is predicted to survive the failure of the member or failure domain, otherwise 0.',
      ['kind', 'name'],
      ({ scenarios }) =>
        scenarios.flatMap(({ kind, name, quorum }) =>
          quorum.voters === 0 ? [] : { labels: { kind, name }, value: Number(quorum.state === 'holds') },
        ),
    ),
    outcomeGauge(
      'rollcall_resilience_instances_down',
      'Number of running instances that are predicted to stay down after the failure.',
      ({ staysDown }) => staysDown.reduce((sum, { count }) => sum + count, 0),
    ),
    outcomeGauge(
      'rollcall_resilience_instances_restarted',
      'Number of running instances that are predicted to restart on another member after the failure.',
      ({ restarts }) => restarts,
    ),
    outcomeGauge(
      'rollcall_resilience_instances_unknown',
      'Number of running instances whose outcome after the failure cannot be predicted.',
      ({ unknown }) => unknown,
    ),
    gauge(
      'rollcall_resilience_committed_memory_bytes',
      "Memory committed to the member's running instances, in bytes.",
      ['member'],
      ({ capacity, hasInstances }) =>
        capacity.flatMap(({ member, committedBytes: value }) =>
          hasInstances && value !== null ? { labels: { member }, value } : [],
        ),
    ),
    gauge('rollcall_resilience_findings', 'Number of resilience findings, by code.', ['code'], (source) =>
      FINDING_CODES.filter((code) => isChecked(code, source)).map((code) => ({
        labels: { code },
        value: source.findings.filter((finding) => finding.code === code).length,
      })),
    ),
  ];
}
