/** Converts an observation to the input of the failure prediction. */

import { type Vote, isAbsent, memberCondition, voteOf } from '#core/domain/conditions.ts';
import { anyServerResponds } from '#core/domain/database/reachability.ts';
import { isVoter } from '#core/domain/database/roles.ts';
import { isReadingFresh } from '#core/domain/freshness.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { memoryConfigOf, placementMemoryOf } from '#core/domain/placement/memory.ts';
import type { PlacementInstance, StringMap } from '#core/domain/placement/types.ts';
import { canHeal, hasLostHealing } from '#core/domain/server-behavior.ts';
import type { InstancePlacement, MonitoredInstance, PlacementDevice } from '#core/wire/placement.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Observation } from './observation.ts';
import { poolGrowthOf } from './pool-growth.ts';
import type { ResilienceInput, ResilienceMember } from './rules/types.ts';
import type { Healing } from './wire/resilience.ts';

export function healingOf({ settings, configuredHealing, hasHealed }: Observation): Healing {
  const thresholdMs = settings?.healingThresholdMs ?? null;
  if (thresholdMs === 0) return { state: 'off', source: 'server', thresholdMs: null };
  if (thresholdMs !== null) return { state: 'on', source: 'server', thresholdMs };
  if (configuredHealing === undefined)
    return hasHealed
      ? { state: 'on', source: 'observed', thresholdMs }
      : { state: 'unknown', source: null, thresholdMs };
  return { state: configuredHealing ? 'on' : 'off', source: 'configuration', thresholdMs };
}

/** Without current data, the prediction describes the last known state. */
export function isHostDown(member: Member, snapshot: ClusterSnapshot, atMs: number): boolean {
  const condition = memberCondition(member, snapshot, atMs);
  if (condition !== 'unknown') return isAbsent(condition);
  return member.status === 'Offline' || (member.status === 'Evacuated' && member.probe.state === 'silent');
}

function lastKnownVote(member: Member, snapshot: ClusterSnapshot, atMs: number): Vote {
  if (anyServerResponds(snapshot, atMs)) return voteOf(member, snapshot, atMs);
  return isHostDown(member, snapshot, atMs) ? 'gone' : 'present';
}

/**
 * Readings are compared with the time of the member list. If all data is stale, the prediction then describes
 * the last known state, but one member's old readings are never mixed with current ones.
 */
const hasReading = (atMs: number | null, poll: 'resources' | 'pools', snapshot: ClusterSnapshot): boolean =>
  isReadingFresh(atMs, snapshot.rings[poll], snapshot.parts.members.observedAtMs ?? snapshot.observedAtMs);

export function membersOf({ snapshot, atMs }: Pick<Observation, 'snapshot' | 'atMs'>): ResilienceMember[] {
  return snapshot.members.map((member) => {
    const { server_name, status, architecture, config, groups, vitals, unavailable = [] } = member;
    const isMeasured = hasReading(vitals.resourcesAtMs, 'resources', snapshot);
    return {
      server_name,
      status,
      architecture,
      config,
      groups,
      cpuThreads: vitals.cpuThreads,
      memory: isMeasured ? placementMemoryOf(vitals.memory) : null,
      unavailablePools: unavailable.flatMap(({ kind, name }) => (kind === 'pool' ? name : [])),
      failureDomain: member.failure_domain,
      vote: isVoter(member.roles) ? lastKnownVote(member, snapshot, atMs) : null,
      isDown: isHostDown(member, snapshot, atMs),
      kernel: member.host?.kernel || null,
      serverVersion: member.upgrade === 'waiting' ? null : member.probe.version,
    };
  });
}

const deviceOf = ({ type, pool, network, bridge, generated }: PlacementDevice): StringMap => ({
  type,
  ...(pool && { pool }),
  ...(network && { network }),
  ...(bridge && { nictype: 'bridged', parent: bridge }),
  ...(generated && { source: generated }),
});

function devicesOf(placement: InstancePlacement | undefined): PlacementInstance['expanded_devices'] {
  if (placement === undefined) return {};
  const { rootPool, devices = [] } = placement;
  // The name of the root disk is not stored. A slash cannot collide with the name of another device.
  const rootName = devices.some(({ name }) => name === 'root') ? '/' : 'root';
  return Object.fromEntries([
    [rootName, { type: 'disk', path: '/', pool: rootPool }],
    ...devices.map((device) => [device.name, deviceOf(device)]),
  ]);
}

function instanceOf(
  instance: MonitoredInstance,
  memoryUsageBytes: number | null | undefined,
): PlacementInstance {
  const { project, name, type, location, architecture, ephemeral, placement } = instance;
  const status = instance.lastKnown?.status ?? instance.status;
  const wasStarted = status !== 'Stopped' || instance.stoppedWithMember === true;
  return {
    project,
    name,
    type,
    status,
    location,
    architecture,
    ephemeral,
    config: {
      'volatile.last_state.power': wasStarted ? 'RUNNING' : 'STOPPED',
      ...(placement?.clusterGroup && { 'volatile.cluster.group': placement.clusterGroup }),
    },
    expanded_config: {
      ...memoryConfigOf(instance),
      ...(instance.autostart && { 'boot.autostart': 'true' }),
      ...(placement?.noAutostart && { 'boot.autostart': 'false' }),
      ...(placement?.startProtected && { 'security.protection.start': 'true' }),
      ...(placement?.evacuate && { 'cluster.evacuate': placement.evacuate }),
      ...(placement?.placementGroup && { 'placement.group': placement.placementGroup }),
    },
    expanded_devices: devicesOf(placement),
    ...(typeof memoryUsageBytes === 'number' && { memoryUsageBytes }),
  };
}

/** Returns null if the cluster has not been observed. */
export function inputOf(observation: Observation): ResilienceInput | null {
  const { snapshot, instances, settings, growth } = observation;
  const { product, serverVersion: version } = snapshot.cluster;
  if (product === null || version === null || snapshot.members.length === 0) return null;
  const usage = new Map(observation.usage().map((reading) => [instanceId(reading), reading.memoryBytes]));
  const withPools = snapshot.members.filter(({ vitals }) => hasReading(vitals.poolsAtMs, 'pools', snapshot));
  return {
    server: { product, version },
    isStandalone: isStandalone(snapshot),
    members: membersOf(observation),
    instancesReadable: instances !== null,
    instances: instances?.map((each) => instanceOf(each, usage.get(instanceId(each)))) ?? [],
    pools: observation.pools,
    networks: settings?.networks?.map((network) => ({ ...network, managed: true })) ?? null,
    projects: settings?.projects ?? null,
    placementGroups: settings?.placementGroups ?? null,
    hasScriptlet: settings?.hasScriptlet ?? null,
    canHeal: canHeal(snapshot.cluster),
    expectsRemovedHealing: observation.configuredHealing === true && hasLostHealing(snapshot.cluster),
    healing: healingOf(observation),
    poolGrowth: growth === null ? [] : poolGrowthOf(withPools, snapshot, growth),
  };
}
