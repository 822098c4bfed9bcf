/** Predicts the failure of each member and failure domain, and derives advice from the results. */

import { UNKNOWN } from '#core/domain/instances/instance.ts';
import { isRunning } from '#core/domain/placement/instance.ts';
import { committedBytesOf, memoryNeedOf } from '#core/domain/placement/memory.ts';
import type { FailureScenario, MemberCapacity } from '../wire/resilience.ts';
import { indexCluster, type IndexedCluster } from './cluster.ts';
import { predictScenario, quorumAfter } from './failure.ts';
import { listFindings } from './findings.ts';
import { listLimits } from './limits.ts';
import { describeWorstFailure } from './sentences.ts';
import type { Assessment, Prediction, ResilienceInput, ResilienceMember } from './types.ts';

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

/** Compares each member's memory with the memory that its running instances may use. */
function capacityOf(
  { server_name: member, memory, isDown }: ResilienceMember,
  cluster: IndexedCluster,
): MemberCapacity {
  const totalBytes = memory?.totalBytes ?? null;
  if (isDown) return { member, totalBytes, usedBytes: null, committedBytes: null, instances: [] };
  const instances = cluster
    .instancesOn(member)
    .filter(isRunning)
    .map((instance): MemberCapacity['instances'][number] => {
      const need = instance.status === UNKNOWN ? null : memoryNeedOf(instance, totalBytes);
      const { project, name } = instance;
      return { project, name, bytes: need?.bytes ?? null, basis: need?.basis ?? 'unknown' };
    })
    .toSorted((a, b) => (b.bytes ?? -1) - (a.bytes ?? -1));
  const committedBytes = cluster.instancesReadable
    ? committedBytesOf(instances.map(({ bytes }) => bytes))
    : null;
  return { member, totalBytes, usedBytes: memory?.usedBytes ?? null, committedBytes, instances };
}
