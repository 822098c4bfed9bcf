/**
 * The interface through which routes read history. Results have the same shapes as the live responses.
 * Undefined means that the member did not exist at that time.
 */

import type { Rise } from '../domain/resources/top-user.ts';
import type { TrendRange } from '../domain/trend-ranges.ts';
import type { Result } from '../util/result.ts';
import type { StorageBreakdown, UsageBreakdown } from '../wire/breakdown.ts';
import type { RecordedChange, ChangeKind } from '../wire/change.ts';
import type { ClusterView } from '../wire/delta.ts';
import type { HardwareResponse, InstancesResponse, MemberDetail } from '../wire/detail.ts';
import type { HistoryPoint } from '../wire/history-point.ts';
import type { InstanceHistory, InstanceSpans } from '../wire/instance-history.ts';
import type { InstanceRef } from '../wire/instance-problem.ts';
import type { InstanceSeries, InstanceUsageResponse } from '../wire/instance-usage.ts';
import type { Occurrence, OccurrenceKind } from '../wire/occurrence.ts';
import type { ProblemRecord } from '../wire/problem.ts';
import type { ChartRange, Series, SeriesRange, StatusHistory } from '../wire/series.ts';
import type { Member } from '../wire/snapshot.ts';
import type { Trends } from '../wire/trends.ts';
import type { ReadOptions, StoredActivity } from './read/activity.ts';
import type { RisesQuery } from './read/breakdown/rises.ts';
import type { Saturation, SaturationQuery } from './read/breakdown/saturation.ts';
import type { StorageQuery } from './read/breakdown/storage.ts';
import type { UsageBreakdownQuery } from './read/breakdown/usage.ts';
import type { ShownProblem, ShownProblemsQuery } from './read/shown-problems.ts';
import type { Transitions } from './read/transitions.ts';
import type { LimitedUsagePoint } from './read/usage-limits.ts';
import type {
  StoreFailure,
  SamplesQuery,
  SampleRow,
  Page,
  ParsedRows,
  DigestQuery,
  ActivityQuery,
  ListQuery,
  OccurrenceDigest,
  Steps,
  UsagePoint,
} from './store.ts';
import type { PlacementFact } from './stored/placement.ts';

type ReadResult<T> = Promise<Result<T, StoreFailure>>;

export type RangeQuery = Omit<ListQuery, 'cluster'>;

/** All instances with their `placement`, and the cluster's settings, which are null if none were recorded. */
type RecordedPlacement = {
  instances: InstancesResponse;
  settings: PlacementFact | null;
  /** The pools of every member, including those without recorded usage. */
  pools: { name: string; remote: boolean | null }[];
};

export type InstanceReader = {
  /** Returns the instance at `atMs` and its history in the range that ends then. */
  instance(instance: InstanceRef, range: SeriesRange, atMs: number): ReadResult<InstanceHistory>;
  /** Without `instances`, returns the spans of those that were down in the range. */
  spans(query: {
    fromMs: number;
    toMs: number;
    instances: readonly InstanceRef[] | null;
    signal?: AbortSignal;
  }): ReadResult<InstanceSpans>;
  /** Returns true if the instance was recorded at any time on a current member. */
  hasInstance(instance: InstanceRef): ReadResult<boolean>;
  usage(atMs: number, member?: string): ReadResult<InstanceUsageResponse>;
  /** Returns the usage at its stored resolution, including that under earlier names. */
  instanceUsage(instance: InstanceRef, fromMs: number, toMs: number): ReadResult<LimitedUsagePoint[]>;
  /** Returns the usage of the instances on a member, at its stored resolution. */
  usageOnMember(member: string, fromMs: number, toMs: number): ReadResult<UsagePoint[]>;
  instanceSeries(instance: InstanceRef, range: ChartRange, atMs: number): ReadResult<InstanceSeries>;
};

/** Reads the history of one cluster. Times are Unix milliseconds and must not be in the future. */
export type HistoryReader = InstanceReader & {
  /**
   * Returns the cluster as it was at `atMs`, with `seq` 0 and the latest changes and events up to that time.
   * Before the start of the history, the cluster is empty.
   */
  view(atMs: number): ReadResult<{ view: ClusterView; moment: HistoryPoint }>;
  detail(member: string, atMs: number): ReadResult<MemberDetail | undefined>;
  hardware(member: string, atMs: number): ReadResult<HardwareResponse | undefined>;
  instances(member: string, atMs: number): ReadResult<InstancesResponse | undefined>;
  allInstances(atMs: number): ReadResult<InstancesResponse>;
  placement(atMs: number): ReadResult<RecordedPlacement>;
  /** Returns the member's metrics for the range that ends at `atMs`. */
  series(member: string, range: SeriesRange, atMs: number): ReadResult<Series | undefined>;
  /** Returns what each instance used of the member or the cluster in the range that ends at `atMs`. */
  usageBreakdown(query: UsageBreakdownQuery): ReadResult<UsageBreakdown | undefined>;
  storageBreakdown(query: StorageQuery): ReadResult<StorageBreakdown | undefined>;
  saturation(query: SaturationQuery): ReadResult<Saturation>;
  /** Returns the input of `topHolder`. */
  rises(query: RisesQuery): ReadResult<Rise[] | undefined>;
  /** Returns the usage of the day before `atMs`, relative to the capacity that `members` have. */
  trends(members: readonly Member[], atMs: number, range?: TrendRange): ReadResult<Trends>;
  statusHistory(
    fromMs: number,
    toMs: number,
    nowMs: number,
    member?: string,
    signal?: AbortSignal,
  ): ReadResult<StatusHistory | undefined>;
  /** Returns the cluster's status from `fromMs` on, which is unknown in data gaps and before the history. */
  levels(fromMs: number, toMs: number, signal?: AbortSignal): ReadResult<StatusHistory['levels']>;
  /**
   * Returns the problems that overlap the range, as they were recorded by `recordedByMs`. Unlike with `statusHistory`,
   * the cost does not grow with the history after that time.
   */
  problems(fromMs: number, toMs: number, recordedByMs: number): ReadResult<ProblemRecord[]>;
  /** Returns every version of the problems in the range, including those that were recorded after it. */
  shownProblems(query: ShownProblemsQuery): ReadResult<ShownProblem[]>;
  /** Returns the disruptions of members and the interruptions of instances, as they were recorded by `toMs`. `names` selects records by name. */
  transitions(
    fromMs: number,
    toMs: number,
    kinds?: ('instance-state' | 'member')[],
    signal?: AbortSignal,
    names?: readonly string[],
  ): ReadResult<Transitions>;
  changes(
    query: RangeQuery & { kinds?: readonly ChangeKind[] | undefined },
  ): ReadResult<Page<RecordedChange> & ParsedRows<RecordedChange>>;
  /** Lifecycle events, finished operations, and the start and end of warnings. */
  occurrences(
    query: RangeQuery & { kinds?: readonly OccurrenceKind[] | undefined },
  ): ReadResult<Page<Occurrence> & ParsedRows<Occurrence>>;
  /** Returns the entries of the range, with its incidents and data gaps. */
  activity(query: Omit<ActivityQuery, 'cluster'> & ReadOptions): ReadResult<StoredActivity>;
  digestOccurrences(query: Omit<DigestQuery, 'cluster'>): ReadResult<OccurrenceDigest>;
  /** Returns the finest steps, from `wanted` up, in which `samples` still has the range. */
  sampleSteps(wanted: Steps): ReadResult<Steps>;
  /** With `namedAtMs`, each member's samples continue through its renames, under the name that it had at that time. */
  samples(query: Omit<SamplesQuery, 'cluster'> & { namedAtMs?: number }): ReadResult<SampleRow[]>;
};
