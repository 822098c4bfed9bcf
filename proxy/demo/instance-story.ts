/** The effect of the demo's incidents on its instances and storage pools. */
import { UNKNOWN } from '../domain/instances/instance.ts';
import { MINUTE_MS } from '../domain/time.ts';
import type { Instance } from '../wire/instance.ts';
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { ABSENCES, LOST_POOL, NO_QUORUM, UNEXPECTED_STOP, isIn, periodOf } from './story.ts';

/** `instances` are the instances at `endMs`, the end of the generated history. */
export function createInstanceStory(instances: readonly Instance[], endMs: number) {
  const unexpectedStop = periodOf(UNEXPECTED_STOP, endMs);
  const rebootedAtMs = periodOf(LOST_POOL, endMs).fromMs + LOST_POOL.rebootMinutes * MINUTE_MS;
  const lostPool = { fromMs: rebootedAtMs, toMs: rebootedAtMs + LOST_POOL.minutes * MINUTE_MS };
  // Without quorum the instance list cannot be read, so it keeps its previous statuses.
  const absences = ABSENCES.filter(({ daysAgo }) => daysAgo !== NO_QUORUM.daysAgo).map((absence) => ({
    ...absence,
    ...periodOf(absence, endMs),
  }));
  const stopped = instances.find(
    ({ project, name }) => project === 'default' && name === UNEXPECTED_STOP.name,
  );
  const dependents = instances.filter(
    ({ location, pools }) => location === LOST_POOL.member && pools?.includes(LOST_POOL.pool),
  );

  return {
    unexpectedStop,
    changes: [unexpectedStop, lostPool].flatMap(({ fromMs, toMs }) => [{ atMs: fromMs }, { atMs: toMs }]),

    instanceAt(instance: Instance, atMs: number): Instance {
      const lastUsedAtMs = instance.lastUsedAtMs === null ? null : Math.min(instance.lastUsedAtMs, atMs);
      const absence = absences.find((each) => each.member === instance.location && isIn(each, atMs));
      if (absence?.kind === 'silent') {
        const lastKnown = { status: instance.status, atMs: absence.fromMs };
        return { ...instance, lastUsedAtMs, status: UNKNOWN, lastKnown };
      }
      const isStopped =
        absence?.kind === 'evacuated' ||
        (instance === stopped && isIn(unexpectedStop, atMs)) ||
        (dependents.includes(instance) && isIn(lostPool, atMs));
      return { ...instance, lastUsedAtMs, status: isStopped ? 'Stopped' : instance.status };
    },

    memberFields(member: string, atMs: number): Pick<Member, 'unavailable'> {
      if (member !== LOST_POOL.member || !isIn(lostPool, atMs)) return {};
      const names = dependents.map(({ project, name }) => ({ project, name }));
      const since = { atMs: lostPool.fromMs, witnessed: true };
      return {
        unavailable: [
          { kind: 'pool', name: LOST_POOL.pool, since, instances: { count: names.length, names } },
        ],
      };
    },

    snapshotFields(atMs: number): Pick<ClusterSnapshot, 'instanceProblems'> {
      if (stopped === undefined || !isIn(unexpectedStop, atMs)) return {};
      const { project, name, location: member } = stopped;
      const since = { atMs: unexpectedStop.fromMs, witnessed: true };
      return {
        instanceProblems: [
          { project, name, member, kind: 'stopped', since, watched: true, outOfMemory: true },
        ],
      };
    },
  };
}
