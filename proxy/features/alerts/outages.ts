/** Groups problems that start together into one alert, which resolves when all of them have cleared. */
import { randomUUID } from 'node:crypto';
import type { Alert } from '../../wire/alerts.ts';
import { type Problem, isOfOutage } from './problems.ts';

/** `keys` identifies the problems that the alert covers. */
export type KeptAlert = Alert & { keys: string[] };

export type Outages = {
  /**
   * Takes the cluster's current problems and returns the alerts that started or resolved. `isSilenced`
   * receives null for a cluster-wide problem.
   */
  step(
    problems: readonly Problem[],
    isSilenced: (member: string | null) => boolean,
    nowMs: number,
  ): KeptAlert[];
};

/** `lastMs` is the last time the problem was observed or could not be ruled out. */
type Seen = { sinceMs: number; lastMs: number };

/**
 * A problem must last for `afterMs` to raise an alert, and be absent for as long to resolve. `open` lists the
 * unresolved alerts from the previous run.
 */
export function createOutages(
  cluster: string,
  afterMs: number,
  open: readonly KeptAlert[],
  nowMs: number,
): Outages {
  let alerts = [...open];
  const seen = new Map<string, Seen>(
    open.flatMap(({ keys, beganAtMs }) => keys.map((key) => [key, { sinceMs: beganAtMs, lastMs: nowMs }])),
  );

  return {
    step(problems, isSilenced, atMs) {
      const present = new Set(problems.map(({ key }) => key));
      const blind = problems.some((each) => each.blind);
      // Clamp to the current time, so a clock that was set backwards does not delay alerts.
      for (const each of seen.values()) {
        each.sinceMs = Math.min(each.sinceMs, atMs);
        each.lastMs = Math.min(each.lastMs, atMs);
      }
      for (const key of present) seen.set(key, { sinceMs: seen.get(key)?.sinceMs ?? atMs, lastMs: atMs });
      for (const [key, each] of seen) {
        // Do not resolve an outage while the status of members is unknown.
        if (blind && isOfOutage(key)) each.lastMs = atMs;
        else if (atMs - each.lastMs >= afterMs) seen.delete(key);
      }

      const over = alerts.filter(({ keys }) => !keys.some((key) => seen.has(key)));
      alerts = alerts.filter((alert) => !over.includes(alert));
      const ended = over.map((alert) => ({ ...alert, endedAtMs: Math.max(alert.beganAtMs, atMs - afterMs) }));

      const told = new Set(alerts.flatMap(({ keys }) => keys));
      const untold = problems.filter(({ key, member }) => !told.has(key) && !isSilenced(member));
      const sinceOf = ({ key }: Problem): number => seen.get(key)?.sinceMs ?? atMs;
      const due = untold.filter((each) => atMs - sinceOf(each) >= Math.max(afterMs, each.afterMs));
      const isOutage = due.some(({ key }) => isOfOutage(key));
      const those = untold.filter((each) => due.includes(each) || (isOutage && isOfOutage(each.key)));
      const [worst] = those;
      if (due.length === 0 || worst === undefined) return ended;
      const began: KeptAlert = {
        id: randomUUID(),
        cluster,
        level: worst.level,
        members: [...new Set(those.flatMap(({ member }) => member ?? []))],
        text: [...new Set(those.map(({ text }) => text))].join(' '),
        beganAtMs: Math.min(...those.map(sinceOf)),
        endedAtMs: null,
        keys: [...new Set(those.map(({ key }) => key))],
      };
      alerts.push(began);
      return [...ended, began];
    },
  };
}
