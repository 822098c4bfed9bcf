/** Reads the history and usage of instances. */

import { hasFailed, isBackup } from '#core/domain/activity/operation.ts';
import { lengthOfRange } from '#core/domain/chart-range.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { withoutCopyFreezes } from '#core/domain/instances/copy-events.ts';
import { downtimeOf } from '#core/domain/instances/downtime.ts';
import { foldMoves, instanceOf } from '#core/domain/instances/instance-events.ts';
import { instanceNamesOf } from '#core/domain/instances/instance-requests.ts';
import { volumeOf } from '#core/domain/resources/sizes.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Result } from '#core/util/result.ts';
import type { RecordedEvent } from '#core/wire/event.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import { MAX_INSTANCE_EVENTS } from '#core/wire/instance-history.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { withoutPlacement } from '#core/wire/placement.ts';
import { instanceKind, instanceName, memberOfLane } from '../facts.ts';
import type { InstanceReader } from '../history.ts';
import type { Fact, HistoryStore, StoreFailure, UsagePoint, UsageQuery } from '../store.ts';
import type { UnreadableRow } from '../stored/read.ts';
import { decodeFacts } from './decode.ts';
import { downInstancesOf } from './down-instances.ts';
import { type NamedPeriod, namedPeriods, readInstanceNames, readLastNames } from './instance-names.ts';
import { instanceSpans, readabilityOf } from './instance-spans.ts';
import { readJoinedEvents } from './joined-events.ts';
import { lastSeenAt } from './last-seen.ts';
import { missedStarts } from './missed-starts.ts';
import { instanceSeriesOf, usageResponseOf, wasRunning } from './past-usage.ts';
import { readProfileEdits } from './profile-edits.ts';
import { instancesAt } from './rehydrate.ts';
import { dataGapsOf } from './status-history.ts';
import { stopIfAborted, unwrap } from './store-reads.ts';
import { type Interruption, interruptionsOf, transitionsOf } from './transitions.ts';
import { type LimitedUsagePoint, findLatestLimits, withLimits } from './usage-limits.ts';
import { weeklyFacts } from './weekly-facts.ts';

/** Instances of other projects can have the same name, so one page may not be enough. */
const EVENT_PAGES = { size: 1000, max: 10 };
const EVENT_TOPICS = ['own', 'snapshots', 'backups'] as const;
/** By this time after a failure, the instance has a record, or its member counts as unreadable. */
const RECORDING_MS = 2 * MINUTE_MS;
/** The samples of a minute are stored within this time after its start. */
const USAGE_WRITE_DELAY_MS = 5000;

export type InstanceReaderDeps = {
  store: HistoryStore;
  cluster: string;
  /** Runs a read and reports the rows that it could not parse. */
  read<T>(make: (unreadable: UnreadableRow[]) => Promise<T>): Promise<Result<T, StoreFailure>>;
  trailingGap(lastMs: number): DataGap[];
  now(): number;
};

/** The server sends no lifecycle event for a failed backup, so its operation stands in for one. */
function eventOf(item: Occurrence): RecordedEvent | null {
  if (item.kind === 'lifecycle') return { ...item.event, id: item.id };
  if (item.kind !== 'operation' || !isBackup(item.operation) || !hasFailed(item.operation)) return null;
  const { project = 'default', requestor: username, requestorName, err: error } = item.operation;
  const [name = ''] = instanceNamesOf(item.operation);
  return {
    id: item.id,
    atMs: item.atMs,
    action: 'instance-backup-failed',
    source: `/1.0/instances/${name}`,
    subject: name,
    project,
    location: item.member,
    requestor: username === null ? null : { username, protocol: '', address: '' },
    ...(requestorName !== undefined && { requestorName }),
    error,
  };
}

export function createInstanceReader(deps: InstanceReaderDeps): InstanceReader {
  const { store, cluster, read, trailingGap, now } = deps;

  const readUsage = async (
    query: Omit<UsageQuery, 'cluster'>,
    unreadable: UnreadableRow[],
  ): Promise<UsagePoint[]> => {
    const rows = await unwrap(store.usage({ cluster, ...query }));
    unreadable.push(...rows.unreadable);
    return rows.items.filter((point) => volumeOf(point) === undefined);
  };

  const readEvents = async (
    { project, name }: InstanceRef,
    range: { fromMs: number; toMs: number },
    topic: (typeof EVENT_TOPICS)[number],
    unreadable: UnreadableRow[],
  ): Promise<{ events: RecordedEvent[]; hasMoreEvents: boolean }> => {
    const path = `/1.0/instances/${encodeURIComponent(name)}`;
    const text = {
      own: `${path} `,
      snapshots: `created ${path}/snapshots/`,
      backups: 'Backing up instance Failure',
    }[topic];
    const kind = topic === 'backups' ? ('operation' as const) : ('lifecycle' as const);
    const query = { cluster, ...range, kinds: [kind], text, limit: EVENT_PAGES.size };
    const found: RecordedEvent[] = [];
    let cursor: string | undefined;
    for (let pages = 0; pages < EVENT_PAGES.max; pages += 1) {
      const page = await readJoinedEvents(store, { ...query, cursor });
      unreadable.push(...page.unreadable);
      for (const event of page.items.flatMap((item) => eventOf(item) ?? [])) {
        const subject = instanceOf(topic === 'snapshots' ? { ...event, source: path, subject: name } : event);
        if (subject?.project === project && subject.name === name) found.push(event);
      }
      cursor = page.next ?? undefined;
      if (cursor === undefined || found.length > 2 * MAX_INSTANCE_EVENTS) break;
    }
    // Fold oldest first, so that events with the same timestamp keep the order in which they arrived.
    const events = foldMoves(found.toReversed()).toReversed();
    return {
      events: events.slice(0, MAX_INSTANCE_EVENTS),
      hasMoreEvents: cursor !== undefined || events.length > MAX_INSTANCE_EVENTS,
    };
  };

  /** `lanes` include those of every member in the range. */
  const readNames = (
    ref: InstanceRef,
    lanes: readonly Fact[],
    range: { fromMs: number; toMs: number },
  ): Promise<NamedPeriod[]> => {
    const kinds = [...new Set(lanes.flatMap(({ name }) => memberOfLane(name) ?? []))].map(instanceKind);
    return namedPeriods(ref, range, (each, fromMs, toMs) =>
      unwrap(store.over(cluster, kinds, fromMs, toMs, instanceName(each))),
    );
  };

  const usageOf = async (
    instance: InstanceRef,
    range: { fromMs: number; toMs: number },
    unreadable: UnreadableRow[],
  ): Promise<{ points: LimitedUsagePoint[]; latestFacts: Fact[] }> => {
    const names = await readInstanceNames(store, { cluster, ...range }, [instance]);
    const points = await Promise.all(
      names
        .toReversed()
        .map(async ({ ref, fromMs, toMs, facts }) =>
          withLimits(await readUsage({ instance: ref, fromMs, toMs }, unreadable), facts),
        ),
    );
    return { points: points.flat(), latestFacts: names[0]?.facts ?? [] };
  };

  /**
   * Returns a function that reads an instance's spans. What all instances share is read once. Whether an instance was
   * down with its host shows only later, so with a later `knownAtMs`, the spans use the final records.
   */
  const spanReader = async (fromMs: number, atMs: number, unreadable: UnreadableRow[], knownAtMs = atMs) => {
    const [last, context] = await Promise.all([
      unwrap(store.last(cluster)),
      unwrap(store.over(cluster, ['lane', 'rings', 'watch'], fromMs, knownAtMs + 1)),
    ]);
    const tail = last === null ? [] : trailingGap(last.atMs);
    const gaps = [...dataGapsOf(context, unreadable), ...tail].filter((gap) => gap.fromMs <= atMs);
    const readability = readabilityOf(context, unreadable);
    const readPeriod = async (period: NamedPeriod) => {
      const untilMs = period.toMs > atMs && knownAtMs > atMs ? now() + 1 : period.toMs;
      const interruptionsSince = async (sinceMs: number): Promise<Interruption[]> => {
        const states = store.over(cluster, ['instance-state'], sinceMs, untilMs, instanceName(period.ref));
        return interruptionsOf(await unwrap(states), unreadable);
      };
      const within = await interruptionsSince(period.fromMs);
      // Only an earlier version of an open record may say that the instance had failed.
      const open = within.find(
        (each) => each.record.noticedAtMs < period.fromMs && each.untilMs > period.fromMs,
      );
      const interruptions = open ? await interruptionsSince(open.record.noticedAtMs) : within;
      const spans = instanceSpans({
        facts: period.facts,
        readability,
        interruptions,
        gaps,
        fromMs: Math.max(period.fromMs, last?.firstMs ?? atMs),
        toMs: Math.min(period.toMs, atMs),
        unreadable,
      });
      return { ...period, interruptions, spans };
    };
    return {
      gaps,
      readability,
      async read(ref: InstanceRef) {
        const names = await readNames(ref, context, { fromMs, toMs: atMs + 1 });
        const periods = await Promise.all(names.map(readPeriod));
        return { periods, spans: periods.toReversed().flatMap((each) => each.spans) };
      },
    };
  };

  /** An outage that began before `atMs` is recorded soon, unless the instances could not be read then. */
  const recordedBy = async (atMs: number, unreadable: UnreadableRow[]): Promise<number> => {
    const soonMs = atMs + RECORDING_MS;
    const context = await unwrap(store.over(cluster, ['lane', 'rings', 'watch'], atMs, soonMs));
    const isUnread = readabilityOf(context, unreadable).some(({ isReadable }) => !isReadable);
    return isUnread || dataGapsOf(context, unreadable).length > 0 ? Math.max(soonMs, now()) : soonMs;
  };

  return {
    spans: ({ fromMs, toMs, instances, signal }) =>
      read(async (unreadable) => {
        // The strips of a list show what was known at its time.
        const recordedByMs = instances ? toMs : await recordedBy(toMs, unreadable);
        const reader = await spanReader(fromMs, toMs, unreadable, recordedByMs);
        const states = weeklyFacts(store, cluster, ['instance-state'], {
          fromMs,
          toMs: recordedByMs,
          signal,
        });
        const { refs, ...rest } = instances
          ? { refs: instances, omitted: 0 }
          : downInstancesOf(
              (await transitionsOf(states, unreadable)).interruptions.filter(
                // A later version of the record can still date the outage back to when it was noticed.
                ({ record, diagnosis }) =>
                  Math.min(record.noticedAtMs, downtimeOf(record, diagnosis).startedAtMs) <= toMs,
              ),
              reader.readability,
              await readLastNames(store, { cluster, fromMs, toMs: toMs + 1 }),
            );
        const found = [];
        // One at a time, so that other requests to the store are served in between.
        for (const { project, name } of refs) {
          stopIfAborted(signal);
          const { spans, periods } = await reader.read({ project, name });
          const formerNames = periods
            .slice(1)
            .map((each) => ({ ...each.ref, fromMs: each.fromMs, toMs: each.toMs }));
          found.push({ project, name, spans, ...(formerNames.length > 0 && { formerNames }) });
        }
        return { fromMs, toMs, instances: found, ...rest };
      }),
    instance: (ref, range, atMs) =>
      read(async (unreadable) => {
        const fromMs = atMs - lengthOfRange(range);
        const reader = await spanReader(fromMs, atMs, unreadable);
        const [{ periods, spans }, state] = await Promise.all([
          reader.read(ref),
          unwrap(store.at(cluster, ['rings', 'counts'], atMs)),
        ]);
        // The event of a rename has the new name, and precedes the reading that shows it.
        const parts = await Promise.all(
          periods.flatMap((each) => {
            const period = { fromMs: Math.max(fromMs, each.fromMs - GRACE_MS.lateEvent), toMs: each.toMs };
            return EVENT_TOPICS.map((topic) => readEvents(each.ref, period, topic, unreadable));
          }),
        );
        const { gaps } = reader;
        const [own, events] = [periods[0]?.facts ?? [], parts.flatMap((part) => part.events)];
        const interruptions = periods.flatMap((each) => each.interruptions);
        const latest = [...new Map(own.map((fact) => [fact.kind, fact])).values()];
        const decoded = decodeFacts([...state, ...latest.filter(({ value }) => value !== null)]);
        const gap = gaps.findLast(({ toMs }) => toMs === null);
        const seenMs = await lastSeenAt(store, cluster, atMs, gap);
        const { part, value } = instancesAt(decoded, { atMs, seenMs });
        const missed = missedStarts(interruptions, events).filter((event) => event.atMs >= fromMs);
        const oldestFirst = [...events, ...missed].toReversed().toSorted((a, b) => a.atMs - b.atMs);
        const all = withoutCopyFreezes(oldestFirst).toReversed();
        const listed = all.slice(0, MAX_INSTANCE_EVENTS);
        const readings = periods.flatMap((each) => each.facts);
        const profileEdits = await readProfileEdits(store, { cluster, atMs }, readings, listed);
        const history = {
          ...ref,
          part,
          value: value?.map(withoutPlacement)[0] ?? null,
          fromMs,
          toMs: atMs,
          spans,
          gaps,
          events: listed,
          ...(profileEdits.length > 0 && { profileEdits }),
          hasMoreEvents: parts.some((each) => each.hasMoreEvents) || all.length > MAX_INSTANCE_EVENTS,
        };
        return { ...history, unreadable: unreadable.length };
      }),
    hasInstance: (ref) =>
      read(async () => {
        const lanes = await unwrap(store.at(cluster, ['lane'], now()));
        const kinds = lanes.flatMap(({ name }) => memberOfLane(name) ?? []).map(instanceKind);
        return (await unwrap(store.over(cluster, kinds, 0, now() + 1, instanceName(ref)))).length > 0;
      }),
    usage: (atMs, member) =>
      read(async (unreadable) => {
        const at = (fromMs: number) => readUsage({ fromMs, toMs: fromMs + 1, member }, unreadable);
        const points = await at(atMs);
        const isPending = points.length === 0 && now() - atMs + (atMs % MINUTE_MS) < USAGE_WRITE_DELAY_MS;
        return usageResponseOf(isPending ? await at(atMs - MINUTE_MS) : points);
      }),
    instanceUsage: (instance, fromMs, toMs) =>
      read(async (unreadable) =>
        (await usageOf(instance, { fromMs, toMs }, unreadable)).points.filter(wasRunning),
      ),
    usageOnMember: (member, fromMs, toMs) =>
      read(async (unreadable) => (await readUsage({ member, fromMs, toMs }, unreadable)).filter(wasRunning)),
    instanceSeries: (instance, range, atMs) =>
      read(async (unreadable) => {
        const whole = { fromMs: atMs - lengthOfRange(range), toMs: atMs + 1 };
        const { points, latestFacts } = await usageOf(instance, whole, unreadable);
        return { ...instanceSeriesOf(range, atMs, points), ...findLatestLimits(points, latestFacts) };
      }),
  };
}
