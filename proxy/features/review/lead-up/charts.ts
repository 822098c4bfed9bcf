/** Chooses and reads the charts of an incident's subjects. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { type Metric, poolMetric } from '#core/domain/resources/metrics.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import type { Use } from '#core/domain/resources/top-user.ts';
import { leadUpBounds, subjectKey, subjectsOf } from '#core/domain/summary/lead-up.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import {
  type InstanceHistories,
  readInstanceHistories,
} from '#core/history/read/breakdown/instance-histories.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore, UsagePoint } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import type { LeadUpChart, LeadUpLine, LeadUpRange, LeadUpResponse } from '#core/wire/lead-up.ts';
import type { ClusterSnapshot, PartState } from '#core/wire/snapshot.ts';
import { type Capacity, readCapacity } from './capacity.ts';
import { readFigures } from './figures.ts';
import { type IoFigure, ioColumnOf, sharpRiseOf } from './io.ts';
import {
  type HostedUsage,
  READING_LAG_MS,
  type TopOfLine,
  followInstances,
  topByCpu,
  topByMemory,
  topInPool,
} from './top-instances.ts';
import { type Track, hasAllPeaks, readInstanceTrack, readMemberTrack } from './tracks.ts';

/** The charts have this many line styles. */
const MAX_LINES = 4;

/** Below this share, a member's memory needs no explanation, so an instance is compared only with the others. */
const HIGH_MEMORY_SHARE = 0.8;

/** `unit` applies if no capacity is known. With `laterCause`, the chart is only for such a problem after another one. */
type ChartKind = Pick<LeadUpChart, 'metric' | 'unit'> & { label: string; laterCause?: string } & (
    | { of: 'instance'; field: 'cpuCores' | 'memoryBytes' }
    | {
        of: 'member' | 'pool';
        stored(name: string): Metric;
        poll?: 'state' | 'resources' | 'pools';
      }
  );

const MEMORY: ChartKind = {
  metric: 'memory',
  unit: 'bytes',
  label: 'Memory',
  of: 'member',
  stored: () => 'memoryUsed',
  poll: 'resources',
};

const CHARTS: readonly ChartKind[] = [
  MEMORY,
  { ...MEMORY, label: 'Later memory use', laterCause: 'memory-full' },
  { metric: 'load', unit: 'number', label: 'Load', of: 'member', stored: () => 'load1', poll: 'state' },
  { metric: 'latency', unit: 'ms', label: 'Response time', of: 'member', stored: () => 'latency' },
  { metric: 'instance-cpu', unit: 'cores', label: 'CPU', of: 'instance', field: 'cpuCores' },
  { metric: 'instance-memory', unit: 'bytes', label: 'Memory', of: 'instance', field: 'memoryBytes' },
  { metric: 'pool', unit: 'bytes', label: 'Usage', of: 'pool', stored: poolMetric, poll: 'pools' },
];

type IoKind = Pick<LeadUpChart, 'metric'> & { label: string; of: 'member' | 'instance'; figure: IoFigure };

const IO_CHARTS: readonly IoKind[] = [
  { metric: 'network', label: 'Instance traffic', of: 'member', figure: 'network' },
  { metric: 'disk-io', label: 'Instance disk I/O', of: 'member', figure: 'disk' },
  { metric: 'instance-network', label: 'Traffic', of: 'instance', figure: 'network' },
  { metric: 'instance-disk-io', label: 'Disk I/O', of: 'instance', figure: 'disk' },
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
  usageOn: LeadRead<UsagePoint[]>;
  /** Like `usageOn`, for where those instances were. */
  historiesOn: LeadRead<InstanceHistories>;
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
  const usageOn = oncePerLead((member, { fromMs, toMs }) =>
    unwrap(
      cluster.history.usageOnMember(member, Math.min(fromMs, toMs - HOUR_MS), toMs + READING_LAG_MS + 1),
    ),
  );
  const historiesOn = oncePerLead((member, { fromMs, toMs }) =>
    readInstanceHistories(
      store,
      {
        cluster: cluster.key,
        member,
        fromMs: Math.floor(fromMs),
        toMs: Math.floor(toMs) + 1,
        stepMs: MINUTE_MS,
        series: [],
      },
      [],
    ),
  );
  const { problems } = incident;
  const context = { cluster, store, snapshot, bounds, onsetMs, problems, usageOn, historiesOn, nowMs };
  const charts = CHARTS.flatMap((kind) => {
    const own = subjects.filter(
      (subject) =>
        subject.kind === kind.of &&
        (kind.laterCause === undefined ||
          leadOf(subject, context, kind.laterCause).lead.toMs >=
            leadOf(subject, context).lead.toMs + MINUTE_MS),
    );
    return own.length === 0 ? [] : [readChart(kind, own, context)];
  });
  const io = IO_CHARTS.map((kind) =>
    readIoChart(
      kind,
      subjects.filter((each) => each.kind === kind.of),
      context,
    ),
  );
  return { ...bounds, charts: (await Promise.all([...charts, ...io])).filter((chart) => chart !== null) };
}

type LeadRead<T> = (member: string, lead: Range) => Promise<T>;

/** Shares each result between the charts. The reads run one at a time, so that other requests are served in between. */
function oncePerLead<T>(read: LeadRead<T>): LeadRead<T> {
  const results = new Map<string, Promise<T>>();
  return (member, lead) => {
    const key = `${lead.toMs} ${member}`;
    const result = results.get(key) ?? Promise.allSettled(results.values()).then(() => read(member, lead));
    results.set(key, result);
    return result;
  };
}

/** Returns null unless the I/O of a subject rose sharply. The other charts say if the history cannot be read. */
async function readIoChart(
  kind: IoKind,
  subjects: readonly ProblemSubject[],
  context: LeadUpContext,
): Promise<LeadUpChart | null> {
  const {
    cluster: { history },
    bounds,
  } = context;
  const readIoLine = async (subject: ProblemSubject): Promise<LeadUpLine[]> => {
    const { lead } = leadOf(subject, context);
    const [name, project] = [subject.name ?? '', subject.project ?? 'default'];
    const read = ({ fromMs, toMs }: Range): Promise<UsagePoint[]> =>
      unwrap(
        kind.of === 'member'
          ? history.usageOnMember(name, fromMs, toMs)
          : history.instanceUsage({ project, name }, fromMs, toMs),
      );
    const fromMs = lead.toMs - HOUR_MS;
    const points = await (kind.of === 'member'
      ? context.usageOn(name, lead)
      : read({ fromMs, toMs: lead.toMs + 1 }));
    // The last hour decides, so that a chart is there in every range.
    const rise = sharpRiseOf(
      points.filter(({ atMs }) => atMs >= fromMs),
      kind.figure,
      lead.toMs,
    );
    if (rise === null) return [];
    const { topInstance, ...figures } = rise;
    return [
      {
        subject,
        ...ioColumnOf(await read(bounds), kind.figure, bounds),
        ...figures,
        ...laterOnsetOf(lead, context),
        ...(kind.of === 'member' && topInstance && { topInstance }),
      },
    ];
  };
  const read = await catchStoreErrors(() => Promise.all(subjects.slice(0, MAX_LINES).map(readIoLine)));
  const lines = read.ok ? read.value.flat() : [];
  if (lines.length === 0) return null;
  const title = titleOf(
    kind,
    lines.map(({ subject }) => subject),
    lines.length,
  );
  return { metric: kind.metric, unit: 'bytesPerSecond', title, lines };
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
      return readLine(
        subject,
        (range) => readInstanceTrack(cluster, instance, kind.field, range),
        leadOf(subject, context),
        context,
      );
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
    const own = leadOf(subject, context, kind.laterCause);
    const line = await readLine(subject, (range) => readMemberTrack(cluster, query, range), own, context);
    const whole = wholeOf(kind, line, source.capacity, own);
    return { ...line, ...(await readTop(kind, { subject, ...source }, { ...own, whole }, context)) };
  });
  return { unit: shares.length > 0 ? 'share' : kind.unit, lines: await Promise.all(lines) };
}

type Lead = Pick<HostedUsage, 'lead' | 'problems'>;

/** Returns the figure beside which an instance is named, in bytes or in busy cores. */
function wholeOf(
  { metric }: ChartKind,
  { before }: LeadUpLine,
  capacity: Capacity | null,
  { lead, problems }: Lead,
): Use | undefined {
  if (before === null) return undefined;
  const total = capacity?.(lead.toMs) ?? 1;
  // A load counts waiting processes too, which no instance's CPU time can reach.
  if (metric === 'load')
    return { amount: capacity === null ? before.last : Math.min(1, before.last) * total };
  const isHigh =
    (capacity !== null && before.last >= HIGH_MEMORY_SHARE) ||
    problems.some(({ cause }) => cause === 'memory-full');
  return metric === 'pool' || isHigh
    ? { amount: before.last * total, growth: (before.last - before.first) * total }
    : undefined;
}

/** `member` is the one whose figures the line has. */
async function readTop(
  { metric }: ChartKind,
  { subject, member }: { subject: ProblemSubject; member: string },
  usage: Omit<HostedUsage, 'points'>,
  { cluster: { history }, usageOn, historiesOn, nowMs }: LeadUpContext,
): Promise<TopOfLine> {
  const { lead } = usage;
  if (metric === 'latency') return {};
  if (metric === 'pool') {
    const atMs = Math.min(nowMs, Math.floor(lead.toMs) + READING_LAG_MS);
    return topInPool(
      (await unwrap(history.rises({ member, pool: subject.name, atMs }))) ?? [],
      member,
      usage,
    );
  }
  const isLoad = metric === 'load';
  const points = (await usageOn(member, lead)).filter(
    (each) => (isLoad ? each.cpuCores : each.memoryBytes) !== null,
  );
  if (points.length === 0) return {};
  const followed = followInstances(points, await historiesOn(member, lead), lead);
  const topInstance = (isLoad ? topByCpu : topByMemory)({ ...usage, ...followed });
  return topInstance ? { topInstance } : {};
}

/** Every member reports the same usage for a shared pool. */
function reporterOf({ name }: ProblemSubject, { members }: ClusterSnapshot): string {
  const reporters = members.filter(({ vitals }) => poolSpacesOf(vitals).some((pool) => pool.name === name));
  const reporter = reporters.find(({ probe }) => probe.state === 'answering') ?? reporters[0] ?? members[0];
  return reporter?.server_name ?? '';
}

/** Returns the time before the subject's first problem, or its first with this cause. That can join an open incident. */
function leadOf(subject: ProblemSubject, context: LeadUpContext, cause?: string): Lead {
  const { bounds, onsetMs } = context;
  const all = context.problems.filter((each) => subjectKey(each.subject) === subjectKey(subject));
  const problems = all.filter((each) => cause === undefined || each.cause === cause);
  const starts = problems.map(({ startedAfterMs, startedAtMs }) => startedAfterMs ?? startedAtMs);
  const firstMs = context.problems.reduce((min, { startedAtMs }) => Math.min(min, startedAtMs), Infinity);
  const isFirst = problems.length === 0 || problems.some(({ startedAtMs }) => startedAtMs === firstMs);
  const laterMs = isFirst ? 0 : Math.max(0, Math.min(...starts) - onsetMs);
  return { lead: { fromMs: bounds.fromMs + laterMs, toMs: onsetMs + laterMs }, problems };
}

/** Problems that begin within a minute read as one event. */
const laterOnsetOf = ({ toMs }: Range, { onsetMs }: LeadUpContext): Pick<LeadUpLine, 'onsetMs'> =>
  toMs - onsetMs < MINUTE_MS ? {} : { onsetMs: toMs };

async function readLine(
  subject: ProblemSubject,
  read: (range: Range) => Promise<Track>,
  { lead, problems }: Lead,
  context: LeadUpContext,
): Promise<LeadUpLine> {
  const whole = await read(context.bounds);
  const { fromMs, stepMs, values, peaks, limits } = whole;
  return {
    subject,
    fromMs,
    stepMs,
    values,
    ...(peaks && hasAllPeaks(whole) && { peaks: peaks.values }),
    ...(limits !== undefined && limits.length > 0 && { limits }),
    ...(await readFigures(read, whole, lead, problems)),
    ...laterOnsetOf(lead, context),
  };
}

export function lineLabel({ kind, name, project = 'default', member }: ProblemSubject): string {
  if (kind === 'instance') return instanceLabel({ project, name: name ?? '' });
  return kind === 'pool' ? `pool ${name}${member === null ? '' : ` on ${member}`}` : (name ?? '');
}

function titleOf(
  { label, of }: ChartKind | IoKind,
  subjects: readonly ProblemSubject[],
  drawn: number,
): string {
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
