/** Finds the watched instances that somebody has left paused. A freeze without a reason is `instance-frozen`. */

import { areInstancesLive } from '#core/domain/freshness.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { LONG_PAUSE_MS } from '#core/domain/instances/spans.ts';
import type { Recovery } from '#core/domain/problems/finding.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Since } from '#core/wire/since.ts';
import type { Instances } from '../state/instances.ts';
import type { Sensor } from './sensor.ts';

/** `lxc pause --all` can pause thousands of instances. */
const MAX_REPORTED = 100;
const REASONS: ReadonlySet<string | undefined> = new Set(['requested', 'never-seen-running', 'unrecorded']);

type Pause = { instance: Instance; since: Since };

function recoveryOf(instance: Instance | undefined): Recovery {
  if (instance === undefined) return { outcome: 'removed' };
  if (instance.status === UNKNOWN) return 'unobserved';
  if (instance.status === 'Frozen') return { outcome: 'unmonitored' };
  return instance.status === 'Stopped' ? { outcome: 'stopped' } : RECOVERED;
}

export function createPauseSensor(instances: Pick<Instances, 'annotated'>): Sensor {
  let scanned: readonly Instance[] | undefined;
  /** By `instanceId`. */
  let pauses = new Map<string, Pause>();

  const scan = (list: readonly Instance[], nowMs: number): void => {
    const before = pauses;
    [scanned, pauses] = [list, new Map()];
    for (const instance of list) {
      const { status, reason } = instance;
      if (status !== 'Frozen' || !REASONS.has(reason?.kind)) continue;
      const since =
        reason?.kind === 'requested'
          ? { atMs: reason.atMs, witnessed: true }
          : (before.get(instanceId(instance))?.since ?? { atMs: nowMs, witnessed: false });
      pauses.set(instanceId(instance), { instance, since });
    }
  };

  return ({ rings, observedAtMs: nowMs }, { watch }) => {
    const list = areInstancesLive(rings.instances, nowMs) ? instances.annotated() : null;
    if (list === null) {
      const isDenied = rings.instances.status === 'refused';
      return { symptoms: [], recovery: () => (isDenied ? { outcome: 'unmonitored' } : 'unobserved') };
    }
    if (list !== scanned) scan(list, nowMs);
    const symptoms = [...pauses.values()]
      .filter(({ instance }) => isWatched(instance, watch))
      .map(({ instance: { name, project, location: member, reason }, since }, index): Symptom => ({
        subject: { kind: 'instance', name, project, member },
        level: 'notice',
        params: { requestor: reason?.kind === 'requested' && !reason.assumed ? reason.by : null },
        since,
        isConfirmed: nowMs - since.atMs >= LONG_PAUSE_MS && index < MAX_REPORTED,
      }));
    return {
      symptoms,
      recovery(problem) {
        const id = instanceId(instanceRefOf(problem));
        return recoveryOf(list.find((each) => instanceId(each) === id));
      },
    };
  };
}
