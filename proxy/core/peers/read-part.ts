/**
 * Validates cluster state shared by another proxy, which may run a different version. Unknown fields are
 * dropped and missing fields are detected.
 */

import * as z from 'zod/mini';
import { CephState } from '../cluster/ceph/collections.ts';
import type { SharedPart } from '../cluster/cluster.ts';
import { ClusterView } from '../wire/delta.ts';
import { HardwareResponse, MemberDetail, MemberState, PoolUsage, StoragePool } from '../wire/detail.ts';
import { Inspection } from '../wire/inspection.ts';
import { MemberUsage } from '../wire/instance-usage.ts';
import { MonitoredInstance, PlacementSettings } from '../wire/placement.ts';
import { Failure } from '../wire/snapshot.ts';

const MemberRecord = z.object({
  server: MemberDetail.shape.server,
  state: MemberDetail.shape.state,
  hardware: HardwareResponse,
  unavailablePools: z.exactOptional(z.array(z.string())),
  unreadPools: z.exactOptional(
    z.record(
      z.string(),
      z.object({
        failure: Failure,
        sinceMs: z.number(),
        last: z.nullable(z.object({ usage: PoolUsage, atMs: z.number() })),
      }),
    ),
  ),
  poolUsage: z.object({
    part: HardwareResponse.shape.part,
    value: z.nullable(MemberState.shape.storage_pools),
  }),
});

const PARTS = {
  view: z.object({ kind: z.literal('view'), value: ClusterView }),
  events: z.object({
    kind: z.literal('events'),
    value: z.object({ source: z.string(), count: z.number(), frames: z.array(z.unknown()) }),
  }),
  ceph: z.object({ kind: z.literal('ceph'), value: CephState }),
  pools: z.object({ kind: z.literal('pools'), value: z.nullable(z.array(StoragePool)) }),
  placement: z.object({ kind: z.literal('placement'), value: z.nullable(PlacementSettings) }),
  instances: z.object({ kind: z.literal('instances'), value: z.nullable(z.array(MonitoredInstance)) }),
  inspections: z.object({
    kind: z.literal('inspections'),
    value: z.array(z.tuple([z.string(), Inspection])),
  }),
  member: z.object({ kind: z.literal('member'), url: z.string(), value: MemberRecord }),
  usage: z.object({ kind: z.literal('usage'), member: z.string(), value: MemberUsage }),
} satisfies { [Kind in SharedPart['kind']]: z.ZodMiniType<Extract<SharedPart, { kind: Kind }>> };

const Kind = z.object({ kind: z.string() });

/**
 * Parses one section of the shared state. Returns undefined if its kind is unknown and can be ignored, or
 * null if it fails validation.
 */
export function readPart(body: string): SharedPart | undefined | null {
  const json: unknown = JSON.parse(body);
  const kind = z.safeParse(Kind, json).data?.kind ?? '';
  const schema = Object.entries(PARTS).find(([name]) => name === kind)?.[1];
  return schema === undefined ? undefined : (z.safeParse(schema, json).data ?? null);
}
