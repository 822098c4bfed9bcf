/** Predicts the failure of each member and failure domain, and derives advice from the results. */
import type { FailureScenario } from '../../wire/resilience.ts';
import { capacityOf } from './capacity.ts';
import { indexCluster } from './cluster.ts';
import { predictScenario, quorumAfter } from './failure.ts';
import { listFindings } from './findings.ts';
import { listLimits } from './limits.ts';
import { describeWorstFailure } from './sentences.ts';
import type { Assessment, Prediction, ResilienceInput } from './types.ts';

const withoutInstances = (prediction: Prediction): FailureScenario => ({
  ...prediction,
  outcomes: prediction.outcomes.map(({ instances: _instances, ...outcome }) => outcome),
});

export function assessResilience(input: ResilienceInput): Assessment {
  const cluster = indexCluster(input);
  const predict = (kind: 'member' | 'domain', name: string, members: string[]): FailureScenario =>
    withoutInstances(predictScenario(cluster, { kind, name, members }));

  const memberFailures = cluster.members
    .filter(({ isDown }) => !isDown)
    .map(({ server_name }) => predict('member', server_name, [server_name]));
  const domains = Map.groupBy(cluster.members, ({ failureDomain }) => failureDomain);
  const domainFailures = (domains.size > 1 ? [...domains] : [])
    .filter(([, members]) => members.some(({ isDown }) => !isDown))
    .map(([name, members]) =>
      predict(
        'domain',
        name,
        members.map(({ server_name }) => server_name),
      ),
    );
  const capacity = cluster.members.map((member) => capacityOf(member, cluster));
  const findings = listFindings(cluster, memberFailures);
  return {
    summary:
      quorumAfter(cluster, []).state === 'lost'
        ? 'Quorum is already lost.'
        : describeWorstFailure(memberFailures, cluster.isStandalone),
    findingCount: findings.length,
    healing: cluster.healing,
    instancesReadable: cluster.instancesReadable,
    scenarios: [...memberFailures, ...domainFailures],
    capacity,
    findings,
    limits: listLimits(cluster, capacity),
  };
}
