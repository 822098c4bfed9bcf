/**
 * The interface that every history store implements. See `sqlite.ts` and `postgres.ts`. Times are integer
 * Unix milliseconds. Methods never throw: they return a failure with a kind.
 */

import type { Metric } from '../domain/resources/metrics.ts';
import type { EventCount } from '../domain/summary/event-counts.ts';
import type { Result } from '../util/result.ts';
import type { AuditEntry } from '../wire/audit.ts';
import type { ChangeKind, RecordedChange } from '../wire/change.ts';
import type { Display } from '../wire/display.ts';
import type { Note } from '../wire/history.ts';
import type { InstanceRef } from '../wire/instance-problem.ts';
import type { Occurrence, OccurrenceKind } from '../wire/occurrence.ts';
import type { Role } from '../wire/session.ts';
import type { FigureValues, StoredSeriesName } from '../wire/usage-series.ts';
import type { StoredChange } from './stored/change.ts';
import type { StoredOccurrence } from './stored/occurrence.ts';
import type { UnreadableRow } from './stored/read.ts';

/**
 * The less obvious failure kinds:
 * - `corrupt-index`: a PostgreSQL index is damaged. It can be rebuilt from its table, so no data need be lost.
 * - `newer`: a later version of Rollcall created the store.
 * - `conflict`: an edit is based on an outdated revision.
 * - `elsewhere`: another proxy is recording to the same store.
 * - `forgotten`: the writer's earlier batches are missing, for example because the file was deleted. It must
 * restart at `seq` 1 and write the full current state again.
 */
export type StoreFailureKind =
  | 'disk-full'
  | 'read-only'
  | 'cannot-open'
  | 'corrupt'
  | 'corrupt-index'
  | 'newer'
  | 'busy'
  | 'not-found'
  | 'conflict'
  | 'elsewhere'
  | 'forgotten'
  | 'closed'
  | 'failed';
export type StoreFailure = { kind: StoreFailureKind; message: string };
export type StoreResult<T> = Promise<Result<T, StoreFailure>>;

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/**
 * A history record: a value that is valid from `fromMs` until the next record with the same kind and name. A
 * null value means that the entity was deleted. See `facts.ts` for the kinds and `stored/` for their schemas.
 */
export type Fact = { kind: string; name: string; fromMs: number; value: Json };

/** The measurements of one metric in the 10 s from `atMs`, in the integer units of `METRICS`. */
export type Sample = {
  member: string;
  metric: Metric;
  atMs: number;
  count: number;
  min: number;
  sum: number;
  max: number;
};

/** The usage of one instance in the minute from `atMs`. A stopped instance or a volume has only a size. */
export type UsageSample = InstanceRef &
  FigureValues & {
    /** Set for a mean over 5 minutes or an hour instead. */
    stepMs?: number;
    member: string;
    atMs: number;
    cpuCores: number | null;
    memoryBytes: number | null;
    memoryTotalBytes: number | null;
    sizeMeasure?: number;
    /** Omitted if the step has only one reading, or if only its mean was kept. Use `peakOf` to read it. */
    memoryPeak?: MemoryPeak;
  };

/** The highest reading of a step. `atMs` is the start of its minute. */
export type MemoryPeak = { bytes: number; atMs: number };

/** The mean usage of one instance in the `stepMs` from `atMs`. */
export type UsagePoint = UsageSample & {
  stepMs: number;
  /** Set if the instance ran for only a part of the step. The means are those of that part. */
  runningMs?: number;
  /** The highest readings of a summarized step, where they are well above its means. */
  peaks?: Partial<Record<'cpuCores' | 'processes', number>>;
};

export type UsageQuery = {
  cluster: string;
  fromMs: number;
  toMs: number;
  instance?: InstanceRef | undefined;
  member?: string | undefined;
};

/** The range need not be whole steps. The summary can have more than the `members` and `series` that are asked for. */
export type UsageSummaryQuery = Steps & {
  cluster: string;
  members?: readonly string[] | undefined;
  series?: readonly StoredSeriesName[];
};

export type NewOccurrence = StoredOccurrence extends infer One
  ? One extends StoredOccurrence
    ? Omit<One, 'id'>
    : never
  : never;

/**
 * Records that are written atomically. A duplicate (same run, `seq` not above the last one written) is
 * ignored, so a write is safe to retry.
 */
export type Batch = {
  cluster: string;
  /** Identifies one period of recording by one proxy. Within a run, `seq` increases by one per batch. */
  run: string;
  seq: number;
  /** The history is complete up to this time. */
  atMs: number;
  /**
   * Set only in the first batch of a journal: the time at which the existing history ended. Undefined if there
   * was no history.
   */
  afterMs?: number | undefined;
  facts: readonly Fact[];
  changes: readonly StoredChange[];
  occurrences: readonly NewOccurrence[];
  samples: readonly Sample[];
  usage?: readonly UsageSample[];
};

/** The earliest time that the batch describes. */
export const firstMsOf = ({ facts, atMs }: Batch): number =>
  facts.reduce((earliest, { fromMs }) => Math.min(earliest, fromMs), atMs);

export type RecordedRange = {
  firstMs: number;
  /** The time up to which the history is complete, taken from the last batch. */
  atMs: number;
  /** Set if the size limit has deleted the records of short-lived instances before this time. */
  shortLivedFromMs?: number;
};

/** Returns the optional field, for spreading into a response. */
export const shortLivedCutoffOf = (range: RecordedRange | null): Pick<RecordedRange, 'shortLivedFromMs'> =>
  range?.shortLivedFromMs === undefined ? {} : { shortLivedFromMs: range.shortLivedFromMs };

export type ListQuery = {
  cluster: string;
  fromMs: number;
  /** The end of the range, exclusive. */
  toMs: number;
  member?: string | undefined;
  /** Text to search for in the displayed description, ignoring case. */
  text?: string | undefined;
  limit: number;
  /** The `next` value of the previous page. An invalid cursor fails with `not-found`. */
  cursor?: string | undefined;
};

export type OccurrenceQuery = ListQuery & {
  kinds?: readonly OccurrenceKind[] | undefined;
  /** Lists only the events and comparisons that have `evidence`, and were stored after the row with this ID. */
  editRecordsAfterId?: number;
};

/** Newest first. */
export type Page<T> = { items: T[]; next: string | null };

/** Rows that this version cannot parse are listed in `unreadable` instead of `items`. */
export type ParsedRows<T> = { items: T[]; unreadable: UnreadableRow[] };

export type DigestQuery = Pick<ListQuery, 'cluster' | 'fromMs' | 'toMs' | 'limit' | 'cursor'>;

/** `items` are sorted newest first. `counts` cover the events that they omit. */
export type OccurrenceDigest = ParsedRows<Occurrence> & { counts: EventCount[] };

export type ActivityQuery = Pick<ListQuery, 'cluster' | 'fromMs' | 'toMs'> & { withRoutine?: boolean };

export type AuditQuery = Pick<ListQuery, 'fromMs' | 'toMs' | 'limit' | 'cursor'>;

/**
 * Revokes one session by ID, or all sessions that a user started up to `atMs`. `untilMs` is when they would
 * have expired anyway.
 */
export type SessionRevocation = {
  kind: 'session' | 'everywhere';
  subject: string;
  atMs: number;
  untilMs: number;
};

/**
 * A display link or an API token. `role` is null for a display link. Only the token's hex digest is stored.
 */
export type StoredToken = Display & { role: Role | null; expiresAtMs: number | null; tokenSha256: string };

/**
 * State that must survive a restart, such as an active alert, or a past incident. The record is deleted at
 * `untilMs`, unless that is null.
 */
export type StoredRecord = { kind: string; id: string; atMs: number; untilMs: number | null; body: Json };

/** The `atMs` that a record must have for a write to succeed. Null means that the record must not exist. */
export type ExpectedRecord = { kind: string; id: string; atMs: number | null };

export type RecordsQuery = {
  kinds: readonly string[];
  /** One ID, or any of several. */
  id?: string | readonly string[] | undefined;
  beforeId?: string | undefined;
  /** The earliest `atMs`. */
  fromMs?: number | undefined;
  /** With a limit, records are sorted by descending ID. Without one, they are sorted by `atMs`. */
  limit?: number | undefined;
};

/** The aggregated samples of one time step, in the integer units of `METRICS`. */
export type SampleRow = Sample;

/** A time range in whole steps, which are aligned to the Unix epoch. */
export type Steps = { fromMs: number; toMs: number; stepMs: number };

export type SamplesQuery = {
  cluster: string;
  members?: readonly string[] | undefined;
  metrics?: readonly string[] | undefined;
  fromMs: number;
  toMs: number;
  /**
   * The time between returned samples, which must be a multiple of 10 s. Steps are aligned to the Unix epoch.
   */
  stepMs: number;
};

export type Retention = {
  changesMs: number;
  /**
   * How long samples are kept at 10 s resolution. The next two fields apply to the 1 min and 15 min
   * resolutions.
   */
  rawMs: number;
  minuteMs: number;
  quarterMs: number;
  /** Above this size, old records are deleted early. See `sql/upkeep/size-limit.ts`. */
  maxBytes: number;
};

export type StoreSize = {
  /** The size on disk, including auxiliary files such as the write-ahead log. */
  bytes: number;
  /** The part that counts toward the size limit. Only `readSize` reports it. */
  usedBytes?: number;
  rows: Readonly<Record<string, number>>;
  clusters: {
    cluster: string;
    members: number;
    firstMs: number;
    lastMs: number;
    series: number;
    shortLivedFromMs?: number;
  }[];
  /** The number of instances whose usage is being recorded. Omitted if there are none. */
  instances?: number;
};

export type HistoryStore = {
  write(batch: Batch): StoreResult<void>;
  /** Null if the cluster has no history. */
  last(cluster: string): StoreResult<RecordedRange | null>;
  /** Returns the highest stored change ID, or 0 if there are no changes. */
  lastChangeId(): StoreResult<number>;
  /** Returns the history records that are valid at `atMs`, excluding deleted entities. */
  at(cluster: string, kinds: readonly string[], atMs: number): StoreResult<Fact[]>;
  /**
   * Returns the history records that are valid at `fromMs` or start before `toMs`, including deletions within
   * the range. They are sorted by kind, name and time. `name` selects only the entities with that name, or one of several.
   */
  over(
    cluster: string,
    kinds: readonly string[],
    fromMs: number,
    toMs: number,
    name?: string | readonly string[],
  ): StoreResult<Fact[]>;
  /**
   * Returns the `project/name` of present and past instances whose name starts with `prefix`, which is
   * case-sensitive. Of each project on each member, it returns only the first few by name.
   */
  instanceNames(cluster: string, prefix: string): StoreResult<string[]>;
  changes(
    query: ListQuery & { kinds?: readonly ChangeKind[] | undefined },
  ): StoreResult<Page<RecordedChange> & ParsedRows<RecordedChange>>;
  /** Edits are listed as they were recorded. `readJoinedEvents` returns them as they are shown. */
  occurrences(query: OccurrenceQuery): StoreResult<Page<Occurrence> & ParsedRows<Occurrence>>;
  /**
   * Accounts for every event that `occurrences` would list on all pages from `cursor` on. It lists all actions, and those of
   * the newest `limit` events that a summary names or folds. It counts the others.
   */
  digestOccurrences(query: DigestQuery): StoreResult<OccurrenceDigest>;
  /** Returns the text of an `ActivitySummary` whose period contains `fromMs`. It can begin earlier, and end at any time. */
  activitySummary(query: ActivityQuery): StoreResult<string>;
  /** Returns the operations that had started by `atMs` and ended within the following day. */
  operationsUnderWay(cluster: string, atMs: number): StoreResult<ParsedRows<Occurrence>>;
  /**
   * Returns samples in steps of `stepMs`, sorted by member, metric and time. Prefers a stored resolution that
   * covers the whole range.
   */
  samples(query: SamplesQuery): StoreResult<SampleRow[]>;
  /**
   * Returns `wanted` if its resolution is still stored for the whole range, and otherwise the finest steps that are.
   * Whatever chooses its own step asks this before it reads `samples`.
   */
  sampleSteps(wanted: Steps): StoreResult<Steps>;
  /** Returns the last sample of each metric at `atMs`, if it is at most `withinMs` old. */
  samplesAt(cluster: string, atMs: number, withinMs: number, member?: string): StoreResult<SampleRow[]>;
  /** Returns the instance usage of the steps that overlap the range, at the resolution that is stored. */
  usage(query: UsageQuery): StoreResult<ParsedRows<UsagePoint>>;
  /**
   * Returns the text of a `UsageSummary` for the first part of the range, which is at most a day. Its step divides that
   * of the query.
   */
  usageSummary(query: UsageSummaryQuery): StoreResult<string>;
  /**
   * Returns the notes that overlap the range, sorted by start time. With `incident`, it returns all notes of that
   * incident, and none of another.
   */
  notes(
    cluster: string,
    fromMs: number,
    toMs: number,
    deleted: boolean,
    incident?: string,
  ): StoreResult<Note[]>;
  addNote(cluster: string, note: Omit<Note, 'id' | 'revision' | 'deleted'>): StoreResult<Note>;
  /** Fails with `conflict` unless `basedOn` is the latest revision. */
  reviseNote(
    cluster: string,
    id: number,
    basedOn: number,
    revision: Pick<Note, 'fromMs' | 'toMs' | 'text' | 'author' | 'editedAtMs' | 'deleted'>,
  ): StoreResult<Note>;
  /** Newest first. */
  revisions(cluster: string, id: number): StoreResult<Note[]>;
  /** Newest first. */
  audit(query: AuditQuery): StoreResult<Page<AuditEntry>>;
  addAudit(entry: Omit<AuditEntry, 'id'>): StoreResult<void>;
  /** Stores a session revocation, replacing any earlier one for the same session or user. */
  addEnding(ending: SessionRevocation): StoreResult<void>;
  endings(): StoreResult<SessionRevocation[]>;
  /** Returns the tokens in creation order. */
  tokens(): StoreResult<StoredToken[]>;
  /**
   * Inserts or updates a token. A revoked token stays revoked. Also deletes tokens that were revoked or
   * expired before `forgetBeforeMs`.
   */
  putToken(token: StoredToken, forgetBeforeMs: number): StoreResult<void>;
  records(query: RecordsQuery): StoreResult<ParsedRows<StoredRecord>>;
  /**
   * Atomically inserts or updates the records by kind and ID, and deletes expired records of those kinds. Fails
   * with `conflict` if `expected`, which must name one of the records, does not match the stored one.
   */
  putRecords(records: readonly StoredRecord[], nowMs: number, expected?: ExpectedRecord): StoreResult<void>;
  /** Does a bounded amount of rollup and deletion. Returns true if more work remains. */
  upkeep(retention: Retention, nowMs: number): StoreResult<boolean>;
  /** The size that counts toward the limit, which excludes reusable free space. */
  usedBytes(): StoreResult<number>;
  size(): StoreResult<StoreSize>;
  close(): Promise<void>;
};
