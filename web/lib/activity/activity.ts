/** Merges the changes that Rollcall detected and the cluster's lifecycle events into one feed. */

import { shortLives } from '~domain/activity/short-lived.ts';
import { groupInherited } from '~domain/edits/echoes.ts';
import { isInherited } from '~domain/edits/edit-events.ts';
import type { AuthoredChange } from '~domain/edits/member-edits.ts';
import { MIGRATED } from '~domain/instances/instance-events.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent } from '~wire/event.ts';
import { type Healing, groupHealing, isHealingEvacuation, isHealingEvent } from './activity-healing.ts';
import { type Failover, failoversByChange } from './failovers.ts';
import { type MaintenanceGroup, groupMaintenance } from './maintenance-activity.ts';

/** One line of the feed. Repeated events share a line, newest first. */
export type Activity =
  | { kind: 'changes'; key: string; atMs: number; change: AuthoredChange<RecordedChange> }
  | ({ kind: 'failover' } & Failover)
  | ({ kind: 'maintenance'; key: string; atMs: number } & MaintenanceGroup)
  | ({ kind: 'healing'; key: string; atMs: number } & Healing)
  | { kind: 'short-lived'; key: string; atMs: number; lives: readonly (readonly RecordedEvent[])[] }
  | { kind: 'events'; key: string; atMs: number; events: readonly [RecordedEvent, ...RecordedEvent[]] };

/** Events with the same action, actor and member within this window share a line. */
export const FOLD_WINDOW_MS = 60_000;

/** Events share a line only if they have the same actor, member, project, error, edit and bounds. Moves are never grouped. */
const foldKey = ({
  id,
  action,
  requestor,
  operator,
  location,
  project,
  error,
  edit,
  sinceMs,
}: RecordedEvent): string =>
  JSON.stringify([
    action,
    requestor?.username,
    operator,
    location,
    project,
    error,
    edit,
    sinceMs,
    action === MIGRATED && id,
  ]);

type Fold = { firstAtMs: number; events: [RecordedEvent, ...RecordedEvent[]] };

/** Groups from the oldest event onward, so that new events do not regroup existing lines. */
function fold(newestFirst: readonly RecordedEvent[]): Fold[] {
  const folds: Fold[] = [];
  const open = new Map<string, Fold>();
  for (const event of newestFirst.toSorted((a, b) => a.atMs - b.atMs || a.id - b.id)) {
    const key = foldKey(event);
    const current = open.get(key);
    if (current !== undefined && event.atMs - current.firstAtMs <= FOLD_WINDOW_MS) {
      current.events.unshift(event);
      continue;
    }
    const newFold: Fold = { firstAtMs: event.atMs, events: [event] };
    open.set(key, newFold);
    folds.push(newFold);
  }
  return folds;
}

/** A single instance keeps its own lines, and so does one with an error. */
function shortLivedLine(events: readonly RecordedEvent[]): Extract<Activity, { kind: 'short-lived' }>[] {
  const lives = shortLives(events).filter((life) => life.every(({ error }) => error === undefined));
  const last = lives.at(-1)?.at(-1);
  const isOfOne = new Set(lives.map(([first]) => `${first?.project} ${first?.source}`)).size === 1;
  return last === undefined || isOfOne
    ? []
    : [{ kind: 'short-lived', key: 'short-lived', atMs: last.atMs, lives }];
}

/** Merges changes and events, newest first. At equal times, changes come before events. */
export function mergeActivity(
  changes: readonly AuthoredChange<RecordedChange>[],
  events: readonly RecordedEvent[],
): Activity[] {
  const healings = groupHealing(changes);
  const { groups, ungrouped } = groupMaintenance(
    changes,
    events.filter((event) => !healings.some((each) => isHealingEvent(event, each))),
  );
  const unplanned = groups.filter((group) => healings.some((each) => isHealingEvacuation(group, each)));
  const healed = healings.map((each): Activity => ({
    kind: 'healing',
    key: `change-${each.first.id}`,
    atMs: each.last.atMs,
    ...each,
  }));
  const maintenance = groups
    .filter((group) => !unplanned.includes(group))
    .map((group): Activity => ({
      kind: 'maintenance',
      key: `change-${group.first.id}`,
      atMs: group.last.atMs,
      ...group,
    }));
  const failovers = failoversByChange(changes);
  const roleLines = [...new Set(failovers.values())].map((each): Activity => ({ kind: 'failover', ...each }));
  const changed = changes
    .filter((change) => change.kind !== 'maintenance' && change.kind !== 'healing' && !failovers.has(change))
    .map((change): Activity => ({
      kind: 'changes',
      key: `change-${change.id}`,
      atMs: change.atMs,
      change,
    }));
  const shortLived = shortLivedLine(ungrouped);
  const collapsed = new Set(shortLived.flatMap(({ lives }) => lives.flat()));
  const folds = fold([
    ...ungrouped.filter((event) => !collapsed.has(event) && !isInherited(event)),
    ...unplanned.flatMap((group) => group.events),
  ]);
  const inherited = groupInherited(ungrouped.filter((event) => !collapsed.has(event)));
  const previous = [...folds.toReversed().map((each) => each.events), ...inherited].map(
    (grouped): Activity => {
      const oldest = grouped.at(-1) ?? grouped[0];
      return { kind: 'events', key: `event-${oldest.id}`, atMs: grouped[0].atMs, events: grouped };
    },
  );
  return [...maintenance, ...healed, ...roleLines, ...changed, ...previous, ...shortLived].toSorted(
    (a, b) => b.atMs - a.atMs,
  );
}

/** Whether a line can skip re-rendering because it was built from the same changes and events. */
export function rendersSame(before: Activity, after: Activity): boolean {
  const [previous, next] = [sourcesOf(before), sourcesOf(after)];
  return previous.length === next.length && previous.every((source, index) => source === next[index]);
}

function sourcesOf(line: Activity): readonly object[] {
  if (line.kind === 'changes') return [line.change];
  if (line.kind === 'failover') return line.moves.map(({ change }) => change);
  if (line.kind === 'short-lived') return line.lives.flat();
  if (line.kind === 'healing') return [line.first, line.last];
  return line.kind === 'events' ? line.events : [line.first, line.last, ...line.events];
}
