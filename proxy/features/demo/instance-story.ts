/** The effect of the demo's incidents on its instances and storage pools, as the server would list them. */

import { isRunningStatus } from '#core/domain/instances/instance.ts';
import { asUnknown } from '#core/domain/instances/unknown-instances.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Member } from '#core/wire/snapshot.ts';
import {
  ABSENCES,
  LOST_POOL,
  OVERLOAD,
  UNEXPECTED_STOP,
  isAbout,
  isIn,
  periodOf,
  raisedLimitsOf,
} from './story.ts';

/** A state of an instance, which lasts until the next one. */
type Phase = { atMs: number; instance: Instance };

/** A server starts instances one after another. */
const START_INTERVAL_MS = 2 * SECOND_MS;

/** `instances` are the instances at `endMs`, the end of the generated history. */
export function createInstanceStory(instances: readonly Instance[], endMs: number) {
  const unexpectedStop = periodOf(UNEXPECTED_STOP, endMs);
  const raisedLimits = raisedLimitsOf(endMs);
  const rebootedAtMs = periodOf(LOST_POOL, endMs).fromMs + LOST_POOL.rebootMinutes * MINUTE_MS;
  const lostPool = { fromMs: rebootedAtMs, toMs: rebootedAtMs + LOST_POOL.minutes * MINUTE_MS };
  const dependents = instances.filter(
    ({ location, pools }) => location === LOST_POOL.member && pools?.includes(LOST_POOL.pool),
  );
  const running = instances.filter(({ status }) => isRunningStatus(status));

  const phasesOf = (live: Instance): Phase[] => {
    let current = live;
    const phases = [{ atMs: -Infinity, instance: current }];
    const turn = running.filter(({ location }) => location === live.location).indexOf(live);
    const delayMs = (turn + 1) * START_INTERVAL_MS;
    const list = (atMs: number, instance = current): void => void phases.push({ atMs, instance });
    const stop = (atMs: number): void =>
      list(atMs, { ...current, status: 'Stopped', stoppedWithMember: true });
    const start = (atMs: number): void => {
      current = { ...live, lastUsedAtMs: atMs };
      list(atMs);
    };
    for (const absence of ABSENCES.filter(({ member }) => member === live.location)) {
      const { fromMs, toMs } = periodOf(absence, endMs);
      if (absence.kind !== 'evacuated') list(fromMs, asUnknown(current, fromMs));
      if (turn === -1 || absence.kind === 'unreachable') list(toMs);
      else {
        stop(absence.kind === 'evacuated' ? fromMs : toMs);
        const awaitsPool = toMs === lostPool.fromMs && dependents.includes(live);
        start((awaitsPool ? lostPool.toMs : toMs) + delayMs);
      }
    }
    if (isAbout(UNEXPECTED_STOP, live)) {
      list(unexpectedStop.fromMs, { ...current, status: 'Stopped' });
      start(unexpectedStop.toMs);
    }
    return phases;
  };
  const phases = new Map(instances.map((instance) => [instance, phasesOf(instance)]));

  return {
    unexpectedStop,
    changes: [unexpectedStop, lostPool, raisedLimits].flatMap(({ fromMs, toMs }) => [
      { atMs: fromMs },
      { atMs: toMs },
    ]),

    instanceAt(live: Instance, atMs: number): Instance {
      const instance = phases.get(live)?.findLast((phase) => phase.atMs <= atMs)?.instance ?? live;
      return instance.limits && isAbout(OVERLOAD, instance) && isIn(raisedLimits, atMs)
        ? { ...instance, limits: { ...instance.limits, ...OVERLOAD.limits } }
        : instance;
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
  };
}
