/**
 * Defines the Prometheus metrics of a cluster. Unknown and stale values are omitted, because a scraper would
 * treat them as current.
 */
import { isFresh, isReadingFresh } from '../../domain/freshness.ts';
import { reportedStatusOf, probeStatusOf } from '../../domain/member-status.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import { Level, type Verdict } from '../../wire/verdict.ts';

export type MetricsContext = { snapshot: ClusterSnapshot; verdict: Verdict; nowMs: number };

export type MetricSample = { labels?: Readonly<Record<string, string>>; value: number };

export type MetricFamily = {
  name: string;
  help: string;
  /** Labels in addition to `cluster`, which every metric has. */
  labels: readonly string[];
  of(context: MetricsContext): readonly MetricSample[];
};

/** Returns no sample if the value is unknown. */
const optionalSample = (value: number | null | undefined, labels?: MetricSample['labels']): MetricSample[] =>
  value === null || value === undefined ? [] : [{ value, ...(labels && { labels }) }];

const hasList = ({ snapshot, nowMs }: MetricsContext): boolean =>
  isFresh(snapshot.parts.members, snapshot, nowMs);

const memberMetric = (
  name: string,
  help: string,
  of: (member: Member, context: MetricsContext) => number | null | undefined,
): MetricFamily => ({
  name,
  help,
  labels: ['member'],
  of: (context) =>
    context.snapshot.members.flatMap((member) =>
      optionalSample(of(member, context), { member: member.server_name }),
    ),
});

const hasState = ({ vitals }: Member, { snapshot, nowMs }: MetricsContext): boolean =>
  isReadingFresh(vitals.stateAtMs, snapshot.rings.state, nowMs);
const hasResources = ({ vitals }: Member, { snapshot, nowMs }: MetricsContext): boolean =>
  isReadingFresh(vitals.resourcesAtMs, snapshot.rings.resources, nowMs);

const pools = (name: string, help: string, of: 'usedBytes' | 'totalBytes'): MetricFamily => ({
  name,
  help,
  labels: ['pool'],
  of: ({ snapshot, nowMs }) =>
    isReadingFresh(snapshot.rings.pools.observedAtMs, snapshot.rings.pools, nowMs)
      ? snapshot.pools.map((pool) => ({ labels: { pool: pool.name }, value: pool[of] }))
      : [],
});

const voters = (name: string, help: string, of: 'voters' | 'present' | 'headroom'): MetricFamily => ({
  name,
  help,
  labels: [],
  of: ({ verdict: { quorum } }) => (quorum.state === 'unknown' ? [] : [{ value: quorum[of] }]),
});

const STATUSES = ['running', 'stopped', 'frozen', 'error', 'other'] as const;

export const METRIC_FAMILIES: readonly MetricFamily[] = [
  {
    name: 'rollcall_cluster_level',
    help: 'Cluster status: 1 for the current level, 0 for the others.',
    labels: ['level'],
    of: ({ verdict }) =>
      Level.options.map((level) => ({ labels: { level }, value: Number(verdict.level === level) })),
  },
  {
    name: 'rollcall_cluster_list_age_seconds',
    help: 'Age of the member list.',
    labels: [],
    of({ snapshot: { parts }, nowMs }) {
      const { observedAtMs } = parts.members;
      return observedAtMs === null ? [] : [{ value: Math.max(0, nowMs - observedAtMs) / 1000 }];
    },
  },
  voters('rollcall_cluster_voters', 'Number of voters in the cluster database.', 'voters'),
  voters('rollcall_cluster_voters_present', 'Number of voters that are up.', 'present'),
  voters(
    'rollcall_cluster_voters_headroom',
    'Number of additional voters that can fail without losing quorum.',
    'headroom',
  ),
  {
    name: 'rollcall_cluster_warnings',
    help: 'Number of unresolved cluster warnings.',
    labels: [],
    of: ({ snapshot: { rings, warnings }, nowMs }) =>
      isReadingFresh(rings.warnings.observedAtMs, rings.warnings, nowMs) ? [{ value: warnings.length }] : [],
  },
  {
    name: 'rollcall_cluster_recording',
    help: 'Whether the history of the cluster is being written.',
    labels: [],
    of: ({ snapshot }) => [{ value: Number(snapshot.recording.state === 'recording') }],
  },
  {
    name: 'rollcall_cluster_certificate_expiry_timestamp_seconds',
    help: 'Expiry time of the Rollcall (client) or cluster (server) certificate.',
    labels: ['certificate'],
    of: ({ snapshot: { certificates } }) =>
      (['client', 'server'] as const).flatMap((certificate) => {
        const endMs = certificates[`${certificate}NotAfterMs`];
        return endMs === null ? [] : optionalSample(endMs / 1000, { certificate });
      }),
  },
  pools('rollcall_pool_used_bytes', 'Used space in a storage pool across all members.', 'usedBytes'),
  pools('rollcall_pool_size_bytes', 'Total size of a storage pool across all members.', 'totalBytes'),
  {
    name: 'rollcall_member_status',
    help: 'Member status reported by the cluster, in the status label. Always 1.',
    labels: ['member', 'status'],
    of: ({ snapshot, nowMs }) =>
      snapshot.members.flatMap((member) => {
        const { word, stale } = reportedStatusOf(member, snapshot, nowMs);
        return stale ? [] : [{ labels: { member: member.server_name, status: word }, value: 1 }];
      }),
  },
  memberMetric(
    'rollcall_member_online',
    'Whether the cluster reports the member as Online.',
    (member, { snapshot, nowMs }) => {
      const { shape, stale } = reportedStatusOf(member, snapshot, nowMs);
      return stale ? null : Number(shape === 'online');
    },
  ),
  memberMetric(
    'rollcall_member_reachable',
    'Whether the member returns a valid response to Rollcall probes.',
    (member, { snapshot, nowMs }) => {
      const { state } = probeStatusOf(member.probe, snapshot, nowMs);
      return state === 'unknown' || state === 'pending' ? null : Number(state === 'answering');
    },
  ),
  memberMetric(
    'rollcall_member_response_seconds',
    'Latency of the last probe response from the member.',
    (member, { snapshot, nowMs }) => {
      const isAnswering = probeStatusOf(member.probe, snapshot, nowMs).state === 'answering';
      return isAnswering && member.probe.latencyMs !== null ? member.probe.latencyMs / 1000 : null;
    },
  ),
  memberMetric('rollcall_member_leader', 'Whether the member is the database leader.', (member, context) => {
    const leader = context.snapshot.leadership?.member;
    return hasList(context) && leader !== undefined ? Number(leader === member.server_name) : null;
  }),
  {
    name: 'rollcall_member_role',
    help: 'Member roles, one series per role. Always 1.',
    labels: ['member', 'role'],
    of: (context) =>
      hasList(context)
        ? context.snapshot.members.flatMap(({ server_name: member, roles }) =>
            [...new Set(roles)].map((role) => ({ labels: { member, role }, value: 1 })),
          )
        : [],
  },
  memberMetric('rollcall_member_load1', 'One-minute load average of the member.', (member, context) =>
    hasState(member, context) ? member.vitals.load?.[0] : null,
  ),
  memberMetric(
    'rollcall_member_cpus',
    'Number of logical CPUs of the member.',
    ({ vitals }) => vitals.cpuThreads,
  ),
  memberMetric(
    'rollcall_member_memory_used_bytes',
    'Used memory of the member, excluding the page cache.',
    (member, context) => (hasResources(member, context) ? member.vitals.memory?.usedBytes : null),
  ),
  memberMetric('rollcall_member_memory_size_bytes', 'Total memory of the member.', (member, context) =>
    hasResources(member, context) ? member.vitals.memory?.totalBytes : null,
  ),
  {
    name: 'rollcall_member_instances',
    help: 'Number of instances on the member, by status.',
    labels: ['member', 'status'],
    of: ({ snapshot: { members, rings }, nowMs }) =>
      isReadingFresh(rings.instances.observedAtMs, rings.instances, nowMs)
        ? members.flatMap(({ server_name: member, vitals: { instances } }) =>
            instances === null
              ? []
              : STATUSES.map((status) => ({ labels: { member, status }, value: instances[status] })),
          )
        : [],
  },
];
