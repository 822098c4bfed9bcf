/** Adds up the downtime of one instance from the observations of its state. */

export type Observation =
  | { kind: 'stop' | 'start' | 'move'; atMs: number; location: string | null }
  | {
      kind: 'seen';
      atMs: number;
      isRunning: boolean;
      location: string | null;
      /** Equal values prove that the instance was not restarted in between. Empty if unknown. */
      lastStart: string;
      /** Whether the run could have interrupted the instance since the previous `seen` observation. */
      wasAtRisk: boolean;
    };

export type Downtime = { interruptions: number; downtimeMs: number; isExact: boolean; isRunning: boolean };

/**
 * `observations` are in time order and start with the running instance. Events give exact times. Where one is
 * missing, the instance counts as down for the whole time in which it was not known to be up.
 */
export function addUpDowntime(observations: readonly Observation[], endMs: number): Downtime {
  const total = { interruptions: 0, downtimeMs: 0, isExact: true };
  let downSinceMs: number | null = null;
  let upAtMs = observations[0]?.atMs ?? endMs;
  /** Null after a move whose target is unknown. */
  let location: string | null = null;
  let lastStart = '';
  let hasEvents = false;

  for (const [index, observation] of observations.entries()) {
    const { kind, atMs } = observation;
    if (kind === 'move') {
      [location, hasEvents] = [null, true];
      continue;
    }
    const isUp = observation.kind === 'seen' ? observation.isRunning : kind === 'start';
    if (downSinceMs === null && kind === 'stop') {
      total.interruptions += 1;
      downSinceMs = atMs;
    } else if (downSinceMs === null && index > 0) {
      const hasMoved =
        location !== null && observation.location !== null && observation.location !== location;
      const missedStop =
        observation.kind !== 'seen' ||
        !isUp ||
        (observation.wasAtRisk &&
          (hasMoved || (!hasEvents && (lastStart === '' || lastStart !== observation.lastStart))));
      if (missedStop) {
        total.interruptions += 1;
        total.isExact = false;
        downSinceMs = upAtMs;
      }
    } else if (downSinceMs !== null && (kind === 'stop' || (kind === 'seen' && isUp))) {
      total.isExact = false;
    }
    if (isUp) {
      total.downtimeMs += atMs - (downSinceMs ?? atMs);
      [downSinceMs, upAtMs] = [null, atMs];
    }
    location = observation.location;
    hasEvents = kind !== 'seen';
    if (observation.kind === 'seen') lastStart = observation.lastStart;
  }
  const downtimeMs = total.downtimeMs + Math.max(0, endMs - (downSinceMs ?? endMs));
  return { ...total, downtimeMs, isRunning: downSinceMs === null };
}
