/** Derives the demo's past incidents by running the incident engine over the generated history. */
import { createClusterViews } from '../cluster/state/cluster-views.ts';
import { DEFAULT_ALERTS } from '../config/alerts.ts';
import { SECOND_MS } from '../domain/time.ts';
import { initialState, step } from '../features/alerts/model/engine.ts';
import type { Incident } from '../wire/incident.ts';
import type { DemoTimeline } from './timeline.ts';

/** The engine runs at these offsets from each change, which cover its delays and its flapping period. */
const OFFSETS_S = [0, 10, 16, 26, 61, 77, 301, 601, 901, 1801];

export function pastIncidents(past: DemoTimeline, endMs: number): Incident[] {
  const { snapshot: first } = past.at(past.firstMs);
  const views = createClusterViews();
  views.add(first);
  let state = initialState(first.cluster.key);
  const resolved: Incident[] = [];
  const times = past.changeTimes.flatMap((atMs) => OFFSETS_S.map((seconds) => atMs + seconds * SECOND_MS));
  for (const nowMs of new Set(times.filter((atMs) => atMs <= endMs).toSorted((a, b) => a - b))) {
    const { snapshot } = views.publish(past.at(nowMs).snapshot).view;
    const outcome = step(state, snapshot, {
      nowMs,
      silences: [],
      settings: DEFAULT_ALERTS,
      publicUrl: null,
      timeZone: 'UTC',
    });
    ({ state } = outcome);
    resolved.push(...outcome.incidents.filter(({ endedAtMs }) => endedAtMs !== null));
  }
  return resolved;
}
