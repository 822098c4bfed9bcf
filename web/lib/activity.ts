/** Merges the changes that Rollcall detected and the cluster's lifecycle events into one feed. */
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent } from '~wire/event.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { MIGRATED } from '~domain/instances/instance-events.ts';
import { MINUTE_MS } from '~domain/time.ts';
import { type Failover, failoversByChange } from './failovers.ts';
import { type MaintenanceGroup, groupMaintenance } from './maintenance-activity.ts';

/** One line of the feed. Repeated events share a line, newest first. */
export type Activity =
  | { kind: 'changes'; key: string; atMs: number; change: RecordedChange }
  | ({ kind: 'failover' } & Failover)
  | ({ kind: 'maintenance'; key: string; atMs: number } & MaintenanceGroup)
  | { kind: 'events'; key: string; atMs: number; events: readonly [RecordedEvent, ...RecordedEvent[]] };

/** Events with the same action, actor and member within this window share a line. */
export const FOLD_WINDOW_MS = 60_000;

/** Events share a line only if they have the same actor, member and project. Moves are never grouped. */
const foldKey = ({ id, action, requestor, operator, location, project }: RecordedEvent): string =>
  JSON.stringify([action, requestor?.username, operator, location, project, action === MIGRATED && id]);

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

/** Merges changes and events, newest first. At equal times, changes come before events. */
export function mergeActivity(
  changes: readonly RecordedChange[],
  events: readonly RecordedEvent[],
): Activity[] {
  const { groups, ungrouped } = groupMaintenance(changes, events);
  const maintenance = groups.map((group): Activity => ({
    kind: 'maintenance',
    key: `change-${group.first.id}`,
    atMs: group.last.atMs,
    ...group,
  }));
  const failovers = failoversByChange(changes);
  const roleLines = [...new Set(failovers.values())].map((each): Activity => ({ kind: 'failover', ...each }));
  const changed = changes
    .filter((change) => change.kind !== 'maintenance' && !failovers.has(change))
    .map((change): Activity => ({
      kind: 'changes',
      key: `change-${change.id}`,
      atMs: change.atMs,
      change,
    }));
  const previous = fold(ungrouped)
    .toReversed()
    .map(({ events: grouped }): Activity => {
      const oldest = grouped.at(-1) ?? grouped[0];
      return { kind: 'events', key: `event-${oldest.id}`, atMs: grouped[0].atMs, events: grouped };
    });
  return [...maintenance, ...roleLines, ...changed, ...previous].toSorted((a, b) => b.atMs - a.atMs);
}

type RenderedLine = { line: Activity; nowMs: number };

/** Whether a line can skip re-rendering because its content, relative time and date are unchanged. */
export function rendersSame(before: RenderedLine, after: RenderedLine): boolean {
  const [previous, next] = [sourcesOf(before.line), sourcesOf(after.line)];
  const ago = ({ line, nowMs }: RenderedLine): string => formatDuration(nowMs - line.atMs);
  // In every time zone, the date changes only on a minute boundary.
  const minute = ({ nowMs }: RenderedLine): number => Math.floor(nowMs / MINUTE_MS);
  return (
    previous.length === next.length &&
    previous.every((source, index) => source === next[index]) &&
    ago(before) === ago(after) &&
    minute(before) === minute(after)
  );
}

function sourcesOf(line: Activity): readonly object[] {
  if (line.kind === 'changes') return [line.change];
  if (line.kind === 'failover') return line.moves.map(({ change }) => change);
  return line.kind === 'events' ? line.events : [line.first, line.last, ...line.events];
}
