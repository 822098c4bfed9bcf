import { isUp } from '#sim/instances/instance.ts';
import type { Instance } from '#sim/instances/instance.ts';
import type { Member } from '#sim/member.ts';
import type { Cluster } from '#sim/request.ts';
import type { MemberTruth, StopCause, Truth } from '../truth.ts';

/** The manual's default for `pool.degraded`. */
const FULL_SHARE = 0.95;

export const idOf = ({ originalName, name }: Instance): string => originalName ?? name;

/** Reads the simulator's state, so the result includes the effects of healing and of Rollcall's own actions. */
export function readTruth(cluster: Cluster): Omit<Truth, 'areEventsLost' | 'areResponsesSlow'> {
  const { world, instances, trust, delays } = cluster;
  return {
    database: world.databaseState(),
    members: world.members().map((member) => memberTruth(member, cluster)),
    instances: instances.list().map((instance) => ({
      id: idOf(instance),
      project: instance.project,
      name: instance.name,
      member: world.get(instance.memberId)?.name ?? '',
      stopped: stopCauseOf(instance),
      run: instance.lastUsedAtMs ?? 0,
      createdAtMs: instance.createdAtMs,
    })),
    instanceLists: delays.instanceLists,
    isCertificateRejected: trust.refusesAll,
  };
}

function stopCauseOf(instance: Instance): StopCause | null {
  if (instance.isHung) return 'hung';
  return isUp(instance) ? null : (instance.stopCause ?? 'requested');
}

function memberTruth(member: Member, { world, pools }: Cluster): MemberTruth {
  const evacuations = {
    none: 'none',
    evacuating: 'running',
    evacuated: member.evacuationResult,
    restoring: 'restoring',
  } as const;
  const isRunning = member.power === 'up' && !member.frozen;
  const isWaiting = world.upgrades.isWaiting(member);
  const isLeftBehind = world.upgrades.isLeftBehind(member);
  return {
    name: member.name,
    isHostUp: !member.isHostOff,
    isDaemonUp: isRunning && !member.awaitsQuorum && !isWaiting && !isLeftBehind,
    isShuttingDown: member.isShuttingDown,
    ...(isRunning && isWaiting && { upgrade: 'waiting' }),
    ...(isRunning && isLeftBehind && { upgrade: 'left-behind' }),
    isPartitioned: member.isPartitioned,
    isBlocked: member.isPathBlocked,
    isVoter: member.role === 'voter',
    isLeader: member === world.leader(),
    evacuation: evacuations[member.evacuation],
    outstandingWork: pools.outstandingWork(member),
    fullPools: pools
      .list()
      .filter((pool) => (pools.filledShare(pool, member) ?? 0) >= FULL_SHARE)
      .map(({ name }) => name),
    unavailablePools: pools
      .list()
      .map(({ name }) => name)
      .filter((name) => !pools.isAvailable(name, member)),
  };
}
