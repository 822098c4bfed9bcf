/** Reads the usage of the demo's instances, hosts and pools at past times from the simulator's workloads. */

import { instanceId } from '#core/domain/instances/instance.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { DemoSim } from '#sim/demo.ts';
import { floodOf } from '#sim/demo/log-growth.ts';
import { hostUsageOf, poolBytesOf } from '#sim/demo/totals.ts';
import type { HostUsage } from '#sim/member.ts';
import type { DemoPeriod } from './story.ts';
import { type PastFigures, createPastFigures } from './usage-figures.ts';

export type PastUsage = {
  figures: PastFigures;
  /** The period in which the log server had filled its pool. */
  logFlood: DemoPeriod;
  instance(instance: InstanceRef, fromMs: number, toMs: number): { cpuCores: number; memoryBytes: number };
  host(running: readonly InstanceRef[], fromMs: number, toMs: number): HostUsage;
  poolBytes(member: string, pool: string, atMs: number): number;
};

export function createPastUsage({ control, startedAtMs }: DemoSim): PastUsage {
  const cluster = control.state();
  const instances = cluster.instances.list();
  const byId = new Map(instances.map((each) => [instanceId(each), each]));
  const memberIds = new Map(cluster.world.members().map(({ name, id }) => [name, id]));
  return {
    figures: createPastFigures(cluster),
    logFlood: floodOf(startedAtMs),
    instance(instance, fromMs, toMs) {
      const workload = byId.get(instanceId(instance))?.workload;
      return {
        cpuCores: workload?.cpuCores(fromMs, toMs) ?? 0,
        memoryBytes: workload?.memoryBytes(fromMs, toMs) ?? 0,
      };
    },
    host: (running, fromMs, toMs) =>
      hostUsageOf(
        running.map((each) => byId.get(instanceId(each))).filter((each) => each !== undefined),
        fromMs,
        toMs,
      ),
    poolBytes(member, name, atMs) {
      const pool = cluster.pools.find(name);
      return pool === undefined ? 0 : poolBytesOf(instances, pool, memberIds.get(member) ?? 0, atMs);
    },
  };
}
