/**
 * Joins the records of one action. Each begins as an action of its own, and a rule can only move it into another, so
 * none is lost or counted twice.
 */

import { bisect } from '#core/domain/time-index.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { type JoinedAction, type Rule, gapBetween } from './joined-action.ts';
import { OBSERVATION_RULES } from './observation-rules.ts';
import type { ActivityRecord } from './records.ts';
import { REQUEST_RULES } from './request-rules.ts';

/** Records that are further apart are never joined, so a period needs only this much of its surroundings. */
export const JOIN_REACH_MS = HOUR_MS;
/** A script can repeat one request thousands of times an hour, so only the nearest actions are compared. */
const MAX_NEIGHBORS = 2000;

/** Returns the nearest whole. */
function findWhole(
  rule: Rule,
  part: JoinedAction,
  lists: readonly (readonly JoinedAction[])[],
  joined: ReadonlySet<JoinedAction>,
): JoinedAction | undefined {
  const { atMs } = part.main;
  let [best, lowestCost]: [JoinedAction | undefined, number] = [undefined, Infinity];
  for (const list of lists) {
    const indexAfter = (ms: number): number => bisect(list, ({ main }) => main.atMs > ms);
    const index = indexAfter(atMs);
    const first = Math.max(index - MAX_NEIGHBORS, indexAfter(atMs - JOIN_REACH_MS));
    for (const whole of list.slice(
      first,
      Math.min(index + MAX_NEIGHBORS, indexAfter(atMs + JOIN_REACH_MS)),
    )) {
      if (whole === part || joined.has(whole) || !rule.belongsTo(part, whole)) continue;
      const cost =
        Math.max(0, gapBetween(part, whole)) +
        Math.abs(whole.main.atMs - atMs) / JOIN_REACH_MS +
        (rule.isTaken?.(whole) ? JOIN_REACH_MS : 0);
      if (cost < lowestCost) [best, lowestCost] = [whole, cost];
    }
  }
  return best;
}

function apply(actions: readonly JoinedAction[], rule: Rule): readonly JoinedAction[] {
  const parts = actions.filter(rule.isPart);
  if (parts.length === 0) return actions;
  const byKey = new Map(parts.flatMap(rule.keysOf).map((key): [string, JoinedAction[]] => [key, []]));
  for (const action of actions) for (const key of rule.keysOf(action)) byKey.get(key)?.push(action);
  const joined = new Set<JoinedAction>();
  for (const part of rule.isOldestFirst ? parts : parts.toReversed()) {
    const lists = rule.keysOf(part).map((key) => byKey.get(key) ?? []);
    const whole = findWhole(rule, part, lists, joined);
    if (whole === undefined) continue;
    whole.records.push(...part.records);
    if (rule.extends)
      [whole.fromMs, whole.toMs] = [Math.min(whole.fromMs, part.fromMs), Math.max(whole.toMs, part.toMs)];
    joined.add(part);
  }
  return actions.filter((action) => !joined.has(action));
}

/** `records` and the result are sorted oldest first. */
export function joinRecords(records: readonly ActivityRecord[]): readonly JoinedAction[] {
  const separate = records.map((main) => ({ main, records: [main], fromMs: main.fromMs, toMs: main.atMs }));
  return [...REQUEST_RULES, ...OBSERVATION_RULES].reduce<readonly JoinedAction[]>(apply, separate);
}
