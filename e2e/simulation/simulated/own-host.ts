/** The member or instance on which Rollcall runs. */

import { isUp } from '#sim/instances/instance.ts';
import type { Cluster } from '#sim/request.ts';
import type { ClusterStep } from '../scenario.ts';
import { type OwnHostTruth, hasNoEvent } from '../truth.ts';
import type { Hosts } from './hosts.ts';

export function readOwnHost(runsOn: string, { world, instances }: Cluster, hosts: Hosts): OwnHostTruth {
  const instance = instances.list().find(({ project, name }) => `${project}/${name}` === runsOn);
  const member = instance ? world.get(instance.memberId) : world.find(runsOn);
  if (!member) throw new Error(`runsOn: "${runsOn}" is not a member or an instance of the scenario.`);
  const host = { member: member.name, stopped: hosts.howStopped(member), bootedAtMs: member.bootedAtMs };
  if (!instance) return host;
  const how = instance.stopCause === 'died' || hasNoEvent(instance.stopCause) ? 'abruptly' : 'cleanly';
  return {
    ...host,
    instance: instance.name,
    stopped: host.stopped ?? (isUp(instance) ? null : how),
    bootedAtMs: instance.lastUsedAtMs ?? 0,
  };
}

/** Whether the step would end Rollcall for good, suspend it, or invalidate its `runsOn` key. */
export function removesOwnHost(step: ClusterStep, { member, instance }: OwnHostTruth): boolean {
  if (step.kind === 'force-remove') return step.member === member;
  return (
    'instance' in step &&
    step.instance === instance &&
    ['stop', 'change', 'rename', 'delete', 'qemu-hangs'].includes(step.kind)
  );
}
