/**
 * The interface through which routes read history. Results have the same shapes as the live responses.
 * Undefined means that the member did not exist at that time.
 */
import type { Result } from '../result.ts';
import type { ClusterView } from '../wire/delta.ts';
import type { HardwareAnswer, InstancesAnswer, MemberDetail } from '../wire/detail.ts';
import type { Moment } from '../wire/moment.ts';
import type { Series, SeriesRange, Trails } from '../wire/series.ts';
import type { StoreFailure, SamplesQuery, SampleRow, Page, Rows, ListQuery } from './store.ts';
import type { Occurrence, OccurrenceKind } from '../wire/occurrence.ts';
import type { RecordedChange, ChangeKind } from '../wire/change.ts';

type Found<T> = Promise<Result<T, StoreFailure>>;

export type RangeQuery = Omit<ListQuery, 'cluster'>;

/** Reads the history of one cluster. Times are Unix milliseconds and must not be in the future. */
export type Past = {
  /**
   * The view has `seq` 0 and the last `MAX_CHANGES` changes and `MAX_EVENTS` events up to `atMs`. Before the
   * first record, the cluster is empty.
   */
  view(atMs: number): Found<{ view: ClusterView; moment: Moment }>;
  detail(member: string, atMs: number): Found<MemberDetail | undefined>;
  hardware(member: string, atMs: number): Found<HardwareAnswer | undefined>;
  instances(member: string, atMs: number): Found<InstancesAnswer | undefined>;
  allInstances(atMs: number): Found<InstancesAnswer>;
  /** The range ends at `atMs`. */
  series(member: string, range: SeriesRange, atMs: number): Found<Series | undefined>;
  trails(fromMs: number, toMs: number, nowMs: number, member?: string): Found<Trails | undefined>;
  changes(
    query: RangeQuery & { kinds?: readonly ChangeKind[] | undefined },
  ): Found<Page<RecordedChange> & Rows<RecordedChange>>;
  /** Lifecycle events, finished operations, and the start and end of warnings. */
  occurrences(
    query: RangeQuery & { kinds?: readonly OccurrenceKind[] | undefined },
  ): Found<Page<Occurrence> & Rows<Occurrence>>;
  samples(query: Omit<SamplesQuery, 'cluster'>): Found<SampleRow[]>;
};
