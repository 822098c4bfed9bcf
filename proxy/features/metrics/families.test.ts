import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { NO_INSTANCES } from '#core/domain/instances/instance.ts';
import {
  NOW_MS,
  type SnapshotOverrides,
  TOO_OLD_MS,
  evacuated,
  failed,
  offline,
  online,
  pollState,
  snapshotOf,
  vitals,
} from '#core/domain/testing/snapshots.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { METRIC_FAMILIES } from './families.ts';

/** Returns the cluster's samples that match `about`, formatted as `name{label="value"} number`. */
function told(differs: SnapshotOverrides, about: RegExp): string[] {
  const snapshot = snapshotOf(differs);
  const scene = { snapshot, verdict: assess(snapshot, NOW_MS), nowMs: NOW_MS };
  return METRIC_FAMILIES.flatMap(({ name, of }) =>
    of(scene).map(({ labels = {}, value }) => {
      const pairs = Object.entries(labels).map(([label, text]) => `${label}="${text}"`);
      return `${name}{${pairs.join(',')}} ${value}`;
    }),
  ).filter((line) => about.test(line));
}

const numbers = vitals({ load: [1.5, 1, 1], cpuThreads: 8 });
const members = [
  online('node-1', ['database-leader', 'database'], { vitals: numbers }),
  offline('node-2'),
  evacuated('node-3'),
];

it('reports the LXD status and probe result of each member', () => {
  expect(told({ members }, /member_(?:status|online|reachable|leader|load1)/)).toEqual([
    'rollcall_member_status{member="node-1",status="Online"} 1',
    'rollcall_member_status{member="node-2",status="Offline"} 1',
    'rollcall_member_status{member="node-3",status="Evacuated"} 1',
    'rollcall_member_online{member="node-1"} 1',
    'rollcall_member_online{member="node-2"} 0',
    'rollcall_member_online{member="node-3"} 0',
    'rollcall_member_reachable{member="node-1"} 1',
    'rollcall_member_reachable{member="node-2"} 0',
    'rollcall_member_reachable{member="node-3"} 1',
    'rollcall_member_leader{member="node-1"} 1',
    'rollcall_member_leader{member="node-2"} 0',
    'rollcall_member_leader{member="node-3"} 0',
    'rollcall_member_load1{member="node-1"} 1.5',
  ]);
});

it('reports exactly one active level', () => {
  expect(told({ members }, /cluster_level/)).toEqual([
    'rollcall_cluster_level{level="ok"} 0',
    'rollcall_cluster_level{level="degraded"} 1',
    'rollcall_cluster_level{level="critical"} 0',
    'rollcall_cluster_level{level="unknown"} 0',
  ]);
});

it('omits stale values', () => {
  const old = {
    members,
    parts: { members: failed('timeout', TOO_OLD_MS) },
    rings: {
      state: pollState(60_000),
      instances: pollState(60_000),
      pools: pollState(60_000),
      warnings: pollState(60_000),
    },
  };
  const stale = told(old, /_(?:status|online|leader|role|warnings|instances|used_bytes|size_bytes)\{/);
  expect(stale.filter((line) => !line.includes('memory'))).toEqual([]);
  expect(told(old, /list_age/)).toEqual([`rollcall_cluster_list_age_seconds{} ${TOO_OLD_MS / 1000}`]);
});

it('exports exactly the metric families and labels in docs/metrics.md', () => {
  const manual = readFileSync(new URL('../../../docs/metrics.md', import.meta.url), 'utf8');
  const written = [
    ...manual.matchAll(
      /^\| `(rollcall_(?:cluster|pool|member|instance|incident|maintenance)_\w+)`(.*?) \|/gm,
    ),
  ].map(([, name = '', labels = '']) => [name, [...labels.matchAll(/`(\w+)`/g)].map(([, label]) => label)]);
  expect(written).toEqual(METRIC_FAMILIES.map(({ name, labels }) => [name, labels]));
});

const since = { atMs: NOW_MS, witnessed: true };

it('reports the usage and availability of pools and networks per member', () => {
  const pool = (name: string, usedBytes: number) => ({ name, usedBytes, totalBytes: 100 });
  const member = online('node-1', undefined, {
    vitals: vitals({ fullestPool: pool('local', 99), otherPools: [pool('fast', 1)] }),
    unavailable: [
      { kind: 'pool', name: 'data', since, instances: null },
      { kind: 'network', name: 'br0', since, instances: null },
    ],
  });
  expect(told({ members: [member] }, /member_pool_used|_unavailable\{/)).toEqual([
    'rollcall_member_pool_used_bytes{member="node-1",pool="local"} 99',
    'rollcall_member_pool_used_bytes{member="node-1",pool="fast"} 1',
    'rollcall_member_pool_unavailable{member="node-1",pool="data"} 1',
    'rollcall_member_network_unavailable{member="node-1",project="default",network="br0"} 1',
  ]);
  expect(told({ members: [member] }, /reason.*pool-unavailable/)).toHaveLength(1);
});

it('counts all instance problems but names at most 100', () => {
  const problem = { project: 'default', kind: 'stopped', member: 'node-1', since, watched: true } as const;
  const instanceProblems = Array.from({ length: 150 }, (_, index) => ({ ...problem, name: `web-${index}` }));
  expect(told({ instanceProblems }, /^rollcall_instance_problem/)).toHaveLength(100);
  expect(told({ instanceProblems }, /cluster_instance_problems.* [^0]/)).toEqual([
    'rollcall_cluster_instance_problems{kind="stopped",watched="true"} 150',
  ]);
});

it('keeps every series of an unreachable member, and counts its instances as unknown', () => {
  const instances = { ...NO_INSTANCES, containers: 3, unknown: 3 };
  expect(
    told({ members: [offline('node-2', undefined, { vitals: vitals({ instances }) })] }, /member_instances/),
  ).toEqual([
    'rollcall_member_instances{member="node-2",status="running"} 0',
    'rollcall_member_instances{member="node-2",status="stopped"} 0',
    'rollcall_member_instances{member="node-2",status="frozen"} 0',
    'rollcall_member_instances{member="node-2",status="error"} 0',
    'rollcall_member_instances{member="node-2",status="other"} 0',
    'rollcall_member_instances{member="node-2",status="unknown"} 3',
  ]);
});

it('reports the progress of a maintenance run only while it is active', () => {
  expect(told({ members }, /maintenance_/)).toEqual(['rollcall_maintenance_active{} 0']);
  const maintenanceRun = {
    id: 'run-1',
    startedAtMs: 0,
    member: 'node-3',
    position: 2,
    total: 5,
    stepSinceMs: 9000,
    step: 'gates',
    pause: { kind: 'gate', message: '', atMs: 9000 },
  } as const;
  expect(told({ members, maintenanceRun }, /maintenance_.* [1-9]/)).toEqual([
    'rollcall_maintenance_active{} 1',
    'rollcall_maintenance_paused{reason="gate"} 1',
    'rollcall_maintenance_members{} 5',
    'rollcall_maintenance_position{} 2',
    'rollcall_maintenance_step_start_time_seconds{member="node-3",step="gates"} 9',
  ]);
});
