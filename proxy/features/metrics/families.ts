/**
 * Defines the Prometheus metrics of a cluster. Unknown and stale values are omitted, because a scraper would
 * treat them as current.
 */

import { isFresh, isReadingFresh } from '#core/domain/freshness.ts';
import { reportedStatusOf, probeStatusOf } from '#core/domain/members/member-status.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { openProblems } from '#core/domain/problems/reasons.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import { isFromSensor } from '#core/domain/problems/sensor-reading.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { InstanceProblemKind } from '#core/wire/instance-problem.ts';
import { MaintenancePause } from '#core/wire/maintenance-summary.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { Level, type Verdict } from '#core/wire/verdict.ts';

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

/** The quiet failures of watched instances. */
const quietFailures = ({
  snapshot: { problems = [] },
}: MetricsContext): Record<'member' | 'project' | 'name' | 'kind', string>[] =>
  problems
    .filter(
      (each) =>
        isOpenProblem(each) &&
        isFromSensor(each) &&
        each.subject.kind === 'instance' &&
        each.level !== 'notice',
    )
    .map(({ code, subject: { member, project = 'default', name } }) => ({
      member: member ?? '',
      project,
      name: name ?? '',
      kind: code,
    }));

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
      ? snapshot.pools
          .filter(({ lastReadAtMs }) => lastReadAtMs === undefined)
          .map((pool) => ({ labels: { pool: pool.name }, value: pool[of] }))
      : [],
});

const voters = (name: string, help: string, of: 'voters' | 'present' | 'headroom'): MetricFamily => ({
  name,
  help,
  labels: [],
  of: ({ verdict: { quorum } }) => (quorum.state === 'unknown' ? [] : [{ value: quorum[of] }]),
});

const memberPools = (name: string, help: string, of: 'usedBytes' | 'totalBytes'): MetricFamily => ({
  name,
  help,
  labels: ['member', 'pool'],
  of: ({ snapshot: { members, rings: slowPolls }, nowMs }) =>
    members
      .filter(({ vitals }) =>
        [slowPolls.pools.observedAtMs, vitals.poolsAtMs].every((atMs) =>
          isReadingFresh(atMs, slowPolls.pools, nowMs),
        ),
      )
      .flatMap(({ server_name: member, vitals }) =>
        poolSpacesOf(vitals).map((pool) => ({ labels: { member, pool: pool.name }, value: pool[of] })),
      ),
});

/** Returns one sample for each pool or network that is currently unavailable on a member. */
const unavailableSamples = ({ snapshot, nowMs }: MetricsContext, kind: 'pool' | 'network'): MetricSample[] =>
  openProblems(situationOf(snapshot, nowMs))
    .filter(({ code, state }) => code === `${kind}-unavailable` && state === 'present')
    .map(({ subject: { member, name, project = 'default' } }) => ({
      labels: { member: member ?? '', ...(kind === 'network' && { project }), [kind]: name ?? '' },
      value: 1,
    }));

const hasInstances = ({ snapshot: { rings: slowPolls }, nowMs }: MetricsContext): boolean =>
  isReadingFresh(slowPolls.instances.observedAtMs, slowPolls.instances, nowMs);

/** Limits the number of series that have an instance's name as a label. */
const MAX_INSTANCE_SERIES = 100;

/** Omits the problems of instances on unreachable members, because their current state is unknown. */
function currentProblems({ snapshot: { members, instanceProblems = [] } }: MetricsContext) {
  const unknown = new Set(
    members.flatMap(({ server_name, vitals }) => (vitals.instances?.unknown ? server_name : [])),
  );
  return instanceProblems.filter(({ member }) => !unknown.has(member));
}

const STATUSES = ['running', 'stopped', 'frozen', 'error', 'other', 'unknown'] as const;

export const METRIC_FAMILIES: readonly MetricFamily[] = [
  {
    name: 'rollcall_cluster_level',
    help: 'Cluster status: 1 for the current level, 0 for the others.',
    labels: ['level'],
    of: ({ verdict }) =>
      Level.options.map((level) => ({ labels: { level }, value: Number(verdict.level === level) })),
  },
  {
    name: 'rollcall_cluster_reason',
    help: 'Current problems and notices, by reason code and level. Always 1.',
    labels: ['code', 'level'],
    of: ({ verdict }) =>
      [...Map.groupBy(verdict.reasons, ({ code, level }) => `${code} ${level}`).values()].flatMap((reasons) =>
        reasons.slice(0, 1).map(({ code, level }) => ({ labels: { code, level }, value: 1 })),
      ),
  },
  {
    name: 'rollcall_cluster_instance_problems',
    help: 'Number of instances with a problem, by kind and by whether they are watched.',
    labels: ['kind', 'watched'],
    of(context) {
      if (!hasInstances(context)) return [];
      const problems = currentProblems(context);
      return InstanceProblemKind.options.flatMap((kind) =>
        [true, false].map((watched) => ({
          labels: { kind, watched: String(watched) },
          value: problems.filter((each) => each.kind === kind && each.watched === watched).length,
        })),
      );
    },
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
    of: ({ snapshot: { rings: slowPolls, warnings }, nowMs }) =>
      isReadingFresh(slowPolls.warnings.observedAtMs, slowPolls.warnings, nowMs)
        ? [{ value: warnings.length }]
        : [],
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
        return stale || isStandalone(snapshot)
          ? []
          : [{ labels: { member: member.server_name, status: word }, value: 1 }];
      }),
  },
  memberMetric(
    'rollcall_member_online',
    'Whether the cluster reports the member as Online.',
    (member, { snapshot, nowMs }) => {
      const { shape, stale } = reportedStatusOf(member, snapshot, nowMs);
      return stale || isStandalone(snapshot) ? null : Number(shape === 'online');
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
    'Used memory of the member, including the RAM of VMs and excluding the page cache.',
    (member, context) => (hasResources(member, context) ? member.vitals.memory?.usedBytes : null),
  ),
  memberMetric('rollcall_member_memory_size_bytes', 'Total memory of the member.', (member, context) =>
    hasResources(member, context) ? member.vitals.memory?.totalBytes : null,
  ),
  {
    name: 'rollcall_member_instances',
    help: 'Number of instances on the member, by status.',
    labels: ['member', 'status'],
    of: (context) =>
      hasInstances(context)
        ? context.snapshot.members.flatMap(({ server_name: member, vitals: { instances } }) => {
            if (instances === null) return [];
            // Queries such as `{status="running"} == 0` need every series of an unreachable member too.
            return STATUSES.map((status) => ({ labels: { member, status }, value: instances[status] ?? 0 }));
          })
        : [],
  },
  memberPools('rollcall_member_pool_used_bytes', 'Used space in a storage pool on the member.', 'usedBytes'),
  memberPools('rollcall_member_pool_size_bytes', 'Total size of a storage pool on the member.', 'totalBytes'),
  {
    name: 'rollcall_member_pool_unavailable',
    help: 'Storage pools that are unavailable on the member. Always 1.',
    labels: ['member', 'pool'],
    of: (context) => unavailableSamples(context, 'pool'),
  },
  {
    name: 'rollcall_member_network_unavailable',
    help: 'Networks that are unavailable on the member. Always 1.',
    labels: ['member', 'project', 'network'],
    of: (context) => unavailableSamples(context, 'network'),
  },
  {
    name: 'rollcall_instance_problem',
    help: `Watched instances with a problem, at most ${MAX_INSTANCE_SERIES} per cluster. Always 1.`,
    labels: ['member', 'project', 'name', 'kind'],
    of: (context) =>
      hasInstances(context)
        ? [...currentProblems(context).filter(({ watched }) => watched), ...quietFailures(context)]
            .slice(0, MAX_INSTANCE_SERIES)
            .map(({ member, project, name, kind }) => ({ labels: { member, project, name, kind }, value: 1 }))
        : [],
  },
  {
    name: 'rollcall_incident_open',
    help: 'The open incident of the cluster, with its current severity. Always 1.',
    labels: ['severity', 'acknowledged'],
    of: ({ snapshot: { incident } }) =>
      optionalSample(incident && 1, {
        severity: incident?.currentSeverity ?? '',
        acknowledged: String(Boolean(incident?.acknowledgment)),
      }),
  },
  {
    name: 'rollcall_incident_start_time_seconds',
    help: 'Start of the open incident as a Unix timestamp.',
    labels: [],
    of: ({ snapshot: { incident } }) => optionalSample(incident && incident.startedAtMs / 1000),
  },
  {
    name: 'rollcall_maintenance_active',
    help: 'Whether a rolling maintenance run is in progress, including a paused one.',
    labels: [],
    of: ({ snapshot }) => [{ value: Number(snapshot.maintenanceRun !== undefined) }],
  },
  {
    name: 'rollcall_maintenance_paused',
    help: 'Whether the active maintenance run is paused: 1 for the current reason, 0 for the others.',
    labels: ['reason'],
    of: ({ snapshot: { maintenanceRun: run } }) =>
      run === undefined
        ? []
        : MaintenancePause.shape.kind.options.map((reason) => ({
            labels: { reason },
            value: Number(run.pause?.kind === reason),
          })),
  },
  {
    name: 'rollcall_maintenance_members',
    help: 'Number of members in the active maintenance run.',
    labels: [],
    of: ({ snapshot }) => optionalSample(snapshot.maintenanceRun?.total),
  },
  {
    name: 'rollcall_maintenance_position',
    help: 'Position of the current member in the active maintenance run, starting from 1.',
    labels: [],
    of: ({ snapshot }) => optionalSample(snapshot.maintenanceRun?.position),
  },
  {
    name: 'rollcall_maintenance_step_start_time_seconds',
    help: 'Start of the current step of the active maintenance run as a Unix timestamp.',
    labels: ['member', 'step'],
    of: ({ snapshot: { maintenanceRun: run } }) =>
      run === undefined
        ? []
        : [{ labels: { member: run.member, step: run.step }, value: run.stepSinceMs / 1000 }],
  },
];
