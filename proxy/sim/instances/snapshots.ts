import { Cron } from 'croner';
import { goTimestamp } from '../go-format.ts';
import { type Instance, isUp } from './instance.ts';
import { settingsOf } from './settings.ts';

function lastRunMs(schedule: string, beforeMs: number): number {
  try {
    return new Cron(schedule, { utcOffset: 0 }).previousRuns(1, new Date(beforeMs))[0]?.getTime() ?? 0;
  } catch {
    // Like the servers, skip entries without valid run times.
    return 0;
  }
}

/** Derives the newest snapshot from `snapshots.schedule`. Older snapshots and expiry are not simulated. */
export function snapshotsOf(
  instance: Instance,
  seed: number,
  nowMs: number,
): { name: string; created_at: string }[] {
  const schedules = settingsOf(instance, seed).expanded_config['snapshots.schedule']?.split(', ') ?? [];
  const before = (atMs: number): number => Math.max(...schedules.map((each) => lastRunMs(each, atMs)));
  const { snapshotFailure: failure, createdAtMs, lastUsedAtMs } = instance;
  const runMs = before(isUp(instance) ? nowMs : (lastUsedAtMs ?? createdAtMs));
  const atMs = failure && runMs >= failure.fromMs && runMs <= failure.toMs ? before(failure.fromMs) : runMs;
  return atMs > createdAtMs ? [{ name: 'snap0', created_at: goTimestamp(atMs) }] : [];
}
