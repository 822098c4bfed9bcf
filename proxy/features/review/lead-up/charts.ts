/** Chooses and reads the charts of an incident's subjects. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { type Metric, poolMetric } from '#core/domain/resources/metrics.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { leadUpBounds, subjectKey, subjectsOf } from '#core/domain/summary/lead-up.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore, UsagePoint } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import type {
  LeadUpChart,
  LeadUpLine,
  LeadUpRange,
  LeadUpResponse,
  TopInstance,
} from '#core/wire/lead-up.ts';
import type { ClusterSnapshot, PartState } from '#core/wire/snapshot.ts';
import { readCapacity } from './capacity.ts';
import { readFigures } from './figures.ts';
import { type HostedUsage, READING_LAG_MS, topByCpu, topByMemory } from './top-instances.ts';
import { type Track, hasAllPeaks, readInstanceTrack, readMemberTrack } from './tracks.ts';

/** The charts have this many line styles. */
const MAX_LINES = 4;

/** `unit` applies if no capacity is known. */
type ChartKind = Pick<LeadUpChart, 'metric' | 'unit'> & { label: string } & (
    | { of: 'instance'; field: 'cpuCores' | 'memoryBytes' }
    | {
        of: 'member' | 'pool';
        stored(name: string): Metric;
        poll?: 'state' | 'resources' | 'pools';
        top?(usage: HostedUsage): TopInstance | undefined;
      }
  );

const CHARTS: readonly ChartKind[] = [
  {
    metric: 'memory',
    unit: 'bytes',
    label: 'Memory',
    of: 'member',
    stored: () => 'memoryUsed',
    poll: 'resources',
    top: topByMemory,
  },
  {
    metric: 'load',
    unit: 'number',
    label: 'Load',
    of: 'member',
    stored: () => 'load1',
    poll: 'state',
    top: topByCpu,
  },
  { metric: 'latency', unit: 'ms', label: 'Response time', of: 'member', stored: () => 'latency' },
  { metric: 'instance-cpu', unit: 'cores', label: 'CPU', of: 'instance', field: 'cpuCores' },
  { metric: 'instance-memory', unit: 'bytes', label: 'Memory', of: 'instance', field: 'memoryBytes' },
  { metric: 'pool', unit: 'bytes', label: 'Usage', of: 'pool', stored: poolMetric, poll: 'pools' },
];

type LeadUpCluster = Pick<Cluster, 'key' | 'history' | 'members' | 'view'>;

type LeadUpContext = {
  cluster: LeadUpCluster;
  store: HistoryStore;
  /** The cluster at the start of the incident. */
  snapshot: ClusterSnapshot;
  bounds: Range;
  /** The earliest time at which the incident can have begun. */
  onsetMs: number;
  problems: Incident['problems'];
  /** Reads the usage of a member's instances once for all charts. */
  usageOn: (member: string) => Promise<UsagePoint[]>;
  nowMs: number;
};

export async function readLeadUp(
  cluster: LeadUpCluster,
  store: HistoryStore,
  incident: Incident,
  range: LeadUpRange,
  nowMs: number,
): Promise<LeadUpResponse> {
  const bounds = leadUpBounds(incident, range, nowMs);
  const past = await cluster.history.view(Math.min(incident.startedAtMs, nowMs));
  // An incident can be older than the first member list.
  const { snapshot } =
    past.ok && past.value.view.snapshot.members.length > 0 ? past.value.view : cluster.view();
  const subjects = subjectsOf(incident).flatMap((subject): ProblemSubject[] =>
    subject.kind === 'cluster'
      ? snapshot.members.map(({ server_name: name }) => ({ kind: 'member', name, member: name }))
      : [subject],
  );
  const onsetMs = incident.startedAfterMs ?? incident.startedAtMs;
  const usage = new Map<string, Promise<UsagePoint[]>>();
  const usageOn = (member: string): Promise<UsagePoint[]> => {
    const fromMs = Math.min(bounds.fromMs, onsetMs - HOUR_MS);
    const points =
      usage.get(member) ??
      unwrap(cluster.history.usageOnMember(member, fromMs, onsetMs + READING_LAG_MS + 1));
    usage.set(member, points);
    return points;
  };
  const context = { cluster, store, snapshot, bounds, onsetMs, problems: incident.problems, usageOn, nowMs };
  const charts = CHARTS.flatMap((kind) => {
    const own = subjects.filter((subject) => subject.kind === kind.of);
    return own.length === 0 ? [] : [readChart(kind, own, context)];
  });
  return { ...bounds, charts: await Promise.all(charts) };
}

async function readChart(
  kind: ChartKind,
  subjects: readonly ProblemSubject[],
  context: LeadUpContext,
): Promise<LeadUpChart> {
  const read = await catchStoreErrors(() => readLines(kind, subjects.slice(0, MAX_LINES), context));
  const { unit, lines: all } = read.ok ? read.value : { unit: kind.unit, lines: [] };
  const lines = all.filter(({ values }) => values.some((value) => value !== null));
  const chart = { metric: kind.metric, unit, title: titleOf(kind, subjects, lines.length), lines };
  if (!read.ok) return { ...chart, missing: 'The history could not be read.' };
  return lines.length > 0 ? chart : { ...chart, missing: whyMissing(kind, subjects, context) };
}

async function readLines(
  kind: ChartKind,
  subjects: readonly ProblemSubject[],
  context: LeadUpContext,
): Promise<Pick<LeadUpChart, 'unit' | 'lines'>> {
  const { cluster, store, snapshot, bounds, nowMs } = context;
  if (kind.of === 'instance') {
    const lines = subjects.map((subject) => {
      const instance = { project: subject.project ?? 'default', name: subject.name ?? '' };
      return readLine(subject, (range) => readInstanceTrack(cluster, instance, kind.field, range), context);
    });
    return { unit: kind.unit, lines: await Promise.all(lines) };
  }
  const sources = await Promise.all(
    subjects.map(async (subject) => {
      const series = {
        member: subject.member ?? reporterOf(subject, snapshot),
        metric: kind.stored(subject.name ?? ''),
      };
      return {
        subject,
        ...series,
        capacity: await readCapacity(store, { cluster: cluster.key, ...series }, bounds),
      };
    }),
  );
  // The lines share an axis. A member without a capacity was usually never read, so it does not decide the unit.
  const shares = sources.filter(({ capacity }) => capacity !== null);
  const { probeIntervalMs, rings: slowPolls } = snapshot;
  const everyMs = kind.poll === undefined ? probeIntervalMs : slowPolls[kind.poll].everyMs;
  const lines = (shares.length > 0 ? shares : sources).map(async ({ subject, ...source }) => {
    // A member can get its name during the incident.
    const wasListed = snapshot.members.some(({ server_name }) => server_name === source.member);
    const namedAtMs = wasListed ? snapshot.observedAtMs : bounds.toMs;
    const query = { ...source, namedAtMs, everyMs, probeIntervalMs, nowMs };
    const line = await readLine(subject, (range) => readMemberTrack(cluster, query, range), context);
    const topInstance = kind.top?.({
      points: await context.usageOn(source.member),
      ...leadOf(subject, context),
    });
    return { ...line, ...(topInstance && { topInstance }) };
  });
  return { unit: shares.length > 0 ? 'share' : kind.unit, lines: await Promise.all(lines) };
}

/** Every member reports the same usage for a shared pool. */
function reporterOf({ name }: ProblemSubject, { members }: ClusterSnapshot): string {
  const reporters = members.filter(({ vitals }) => poolSpacesOf(vitals).some((pool) => pool.name === name));
  const reporter = reporters.find(({ probe }) => probe.state === 'answering') ?? reporters[0] ?? members[0];
  return reporter?.server_name ?? '';
}

const leadOf = (
  subject: ProblemSubject,
  { bounds, onsetMs, problems }: LeadUpContext,
): Omit<HostedUsage, 'points'> => ({
  lead: { fromMs: bounds.fromMs, toMs: onsetMs },
  problems: problems.filter((each) => subjectKey(each.subject) === subjectKey(subject)),
});

async function readLine(
  subject: ProblemSubject,
  read: (range: Range) => Promise<Track>,
  context: LeadUpContext,
): Promise<LeadUpLine> {
  const whole = await read(context.bounds);
  const { fromMs, stepMs, values, peaks, limits } = whole;
  const { lead, problems } = leadOf(subject, context);
  return {
    subject,
    fromMs,
    stepMs,
    values,
    ...(peaks && hasAllPeaks(whole) && { peaks: peaks.values }),
    ...(limits !== undefined && limits.length > 0 && { limits }),
    ...(await readFigures(read, whole, lead, problems)),
  };
}

export function lineLabel({ kind, name, project = 'default', member }: ProblemSubject): string {
  if (kind === 'instance') return instanceLabel({ project, name: name ?? '' });
  return kind === 'pool' ? `pool ${name}${member === null ? '' : ` on ${member}`}` : (name ?? '');
}

function titleOf({ label, of }: ChartKind, subjects: readonly ProblemSubject[], drawn: number): string {
  if (drawn > 0 && drawn < subjects.length) return `${label} of ${drawn} of ${subjects.length} ${of}s`;
  return `${label} of ${subjects.length > 1 ? `${subjects.length} ${of}s` : subjects.map(lineLabel).join()}`;
}

const NO_DATA = 'The history has no data for this time range.';
const PAST_REASONS: Readonly<Partial<Record<PartState['status'], string>>> = {
  refused: "Rollcall's certificate was not permitted to read it.",
  unsupported: 'The server did not report it.',
};
/** The status of the metrics requests is not recorded, so these describe the present. */
const USAGE_REASONS: typeof PAST_REASONS = {
  refused: "Rollcall's certificate cannot read metrics.",
  unsupported: 'This server does not report instance metrics.',
};

function whyMissing(
  kind: ChartKind,
  [subject]: readonly ProblemSubject[],
  { cluster, snapshot, nowMs }: LeadUpContext,
): string {
  if (kind.of !== 'instance') return (kind.poll && PAST_REASONS[snapshot.rings[kind.poll].status]) ?? NO_DATA;
  return (
    USAGE_REASONS[cluster.members.usage.list(nowMs, subject?.member ?? undefined).part.status] ?? NO_DATA
  );
}
