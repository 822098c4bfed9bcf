import { isFresh, isReadingFresh } from '~domain/freshness.ts';
import { totalInstances } from '~domain/instances/instance.ts';
import { unreachableSinceMs } from '~domain/instances/unknown-instances.ts';
import { isExactReadTime } from '~domain/members/read-time.ts';
import { isInstanceListCurrent } from '~domain/members/readings.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { ClusterSnapshot, Member, PartState } from '~wire/snapshot.ts';

type Briefing = readonly Pick<BriefingItem, 'key' | 'instances'>[];

/** The parts of the snapshot and briefing that determine the displayed status of instances. */
export type Findings = Pick<ClusterSnapshot, 'instanceProblems' | 'problems'> & {
  briefing: Briefing;
  /** False if the page has lost Rollcall, so that not even an outage is known to continue. */
  isSnapshotFresh: boolean;
  isListCurrent: boolean;
  readAtMs: number | null;
  /** False if the history did not record when the list was read. */
  isDated: boolean;
  /** The unreachable members. */
  away: readonly string[];
  /** The members whose instances are all unknown. The snapshot reports this before the list is refetched. */
  unread: readonly string[];
};

/** `part` comes with the list, which can be older than the snapshot. */
export function findingsOf(
  snapshot: ClusterSnapshot,
  briefing: Briefing | undefined,
  part: PartState | undefined,
  nowMs: number,
): Findings {
  const { members, instanceProblems = [], problems = [], rings } = snapshot;
  const namesOf = (matches: (member: Member) => boolean): string[] =>
    members.filter(matches).map(({ server_name }) => server_name);
  const atMs = part?.observedAtMs ?? null;
  const isSnapshotFresh = isFresh(snapshot, snapshot, nowMs);
  return {
    instanceProblems,
    problems: problems.filter(({ subject }) => subject.kind === 'instance'),
    // The sentences contain durations, which would rebuild all rows with every poll.
    briefing: briefing?.map(({ key, instances }) => ({ key, instances })) ?? [],
    isSnapshotFresh,
    isListCurrent:
      isInstanceListCurrent(snapshot, nowMs) &&
      part?.status === 'ok' &&
      isReadingFresh(atMs, rings.instances, nowMs),
    readAtMs: atMs,
    isDated: atMs !== null && (isExactReadTime(atMs, snapshot) || !isSnapshotFresh),
    away: namesOf((member) => unreachableSinceMs(member) !== null),
    unread: namesOf(
      ({ vitals: { instances } }) => instances !== null && instances.unknown === totalInstances(instances),
    ),
  };
}
