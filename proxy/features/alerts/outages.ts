/** Groups problems that start together into one alert, which resolves when all of them have cleared. */
import { randomUUID } from 'node:crypto';
import type { Alert } from '../../wire/alerts.ts';
import { isHostedKey } from './hosted-problems.ts';
import { type Problem, isOutageKey } from './problems.ts';

/** `keys` lists the keys of the problems that the alert covers. */
export type TrackedAlert = Alert & { keys: string[] };

export type Outages = {
  /**
   * Takes the cluster's current problems and returns the alerts that started or resolved. `isSilenced`
   * receives null for a cluster-wide problem.
   */
  step(
    problems: readonly Problem[],
    isSilenced: (member: string | null) => boolean,
    nowMs: number,
  ): TrackedAlert[];
};

/** A member that restarts can leave hundreds of instances stopped, and channels limit the message size. */
const MAX_TEXTS = 10;

function joinTexts(problems: readonly Problem[]): string {
  const texts = [...new Set(problems.map(({ text }) => text))];
  if (texts.length <= MAX_TEXTS + 1) return texts.join(' ');
  return `${texts.slice(0, MAX_TEXTS).join(' ')} ${texts.length - MAX_TEXTS} more problems.`;
}

/** `lastMs` is the last time the problem was observed or could not be ruled out. */
type ProblemTimes = { sinceMs: number; lastMs: number };

/**
 * A problem raises an alert after it has lasted for `afterMs`, and the alert resolves after the problem has
 * been absent for `afterMs`. `open` lists the alerts that were unresolved when Rollcall last stopped.
 */
export function createOutages(
  cluster: string,
  afterMs: number,
  open: readonly TrackedAlert[],
  nowMs: number,
): Outages {
  let alerts = [...open];
  const seen = new Map<string, ProblemTimes>(
    open.flatMap(({ keys, beganAtMs }) => keys.map((key) => [key, { sinceMs: beganAtMs, lastMs: nowMs }])),
  );

  return {
    step(problems, isSilenced, atMs) {
      const present = new Set(problems.map(({ key }) => key));
      const blind = problems.some((each) => each.hidesMemberStatus);
      // Clamp to the current time, so a clock that was set backwards does not delay alerts.
      for (const each of seen.values()) {
        each.sinceMs = Math.min(each.sinceMs, atMs);
        each.lastMs = Math.min(each.lastMs, atMs);
      }
      for (const key of present) seen.set(key, { sinceMs: seen.get(key)?.sinceMs ?? atMs, lastMs: atMs });
      for (const [key, each] of seen) {
        // Do not resolve an outage while the status of members is unknown.
        if (blind && (isOutageKey(key) || isHostedKey(key))) each.lastMs = atMs;
        else if (atMs - each.lastMs >= afterMs) seen.delete(key);
      }

      const resolved = alerts.filter(({ keys }) => !keys.some((key) => seen.has(key)));
      alerts = alerts.filter((alert) => !resolved.includes(alert));
      const ended = resolved.map((alert) => ({
        ...alert,
        endedAtMs: Math.max(alert.beganAtMs, atMs - afterMs),
      }));

      const alertedKeys = new Set(alerts.flatMap(({ keys }) => keys));
      const unalerted = problems.filter(({ key, member }) => !alertedKeys.has(key) && !isSilenced(member));
      const sinceOf = ({ key }: Problem): number => seen.get(key)?.sinceMs ?? atMs;
      const due = unalerted.filter((each) => atMs - sinceOf(each) >= Math.max(afterMs, each.afterMs));
      const isOutage = due.some(({ key }) => isOutageKey(key));
      const isDue = new Set(due);
      const included = unalerted.filter((each) => isDue.has(each) || (isOutage && isOutageKey(each.key)));
      // Problems of pools, networks and instances resolve independently of members, so they get their own alert.
      const groups = Map.groupBy(included, ({ key }) => isHostedKey(key));
      const started = [...groups.values()].map((group): TrackedAlert => ({
        id: randomUUID(),
        cluster,
        level: group[0]?.level ?? 'degraded',
        members: [...new Set(group.flatMap(({ member }) => member ?? []))],
        text: joinTexts(group),
        beganAtMs: Math.min(...group.map(sinceOf)),
        endedAtMs: null,
        keys: [...new Set(group.map(({ key }) => key))],
      }));
      alerts.push(...started);
      return [...ended, ...started];
    },
  };
}
