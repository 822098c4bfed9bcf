/** Converts the entries of Activity to timeline events. */

import { describesState } from '~domain/activity/state-changes.ts';
import { SECOND_MS } from '~domain/time.ts';
import type { ActivityRow } from '~wire/activity.ts';
import type { TimelineKind } from '#web/features/review/url/timeline-filter.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';

const KINDS: readonly (readonly [TimelineKind, RegExp])[] = [
  ['members', /^member-/],
  ['roles', /^roles$/],
  ['status', /^(?:reboot|daemon-restart|healing)$/],
  ['answers', /^certificate$/],
  [
    'config',
    /^(?:groups|cluster-groups|failure-domain|description|config|architecture|url|version|pin|kernel)$/,
  ],
  // The description of an operation begins with a capital.
  ['operations', /^(?:rollcall-|maintenance-|[A-Z])/],
];

const SHAPES = { done: null, failed: 'offline', canceled: 'attention', unknown: 'attention' } as const;

/** The timeline draws states, incidents, warnings and maintenance runs as intervals. */
export const isListed = ({ action }: ActivityRow): boolean =>
  action !== 'routine' && !describesState(action) && action !== 'rollcall-run';

export function fromEntry(row: ActivityRow): TimelineEvent {
  const { id, action, atMs, sinceMs = null, startedAtMs, members, result, parts, by } = row;
  return createTimelineEvent({
    key: `entry-${id}`,
    kind: KINDS.find(([, pattern]) => pattern.test(action))?.[0] ?? 'events',
    ...(startedAtMs !== undefined && { isOperation: true }),
    atMs: startedAtMs !== undefined && atMs - startedAtMs >= SECOND_MS ? startedAtMs : atMs,
    endMs: atMs,
    sinceMs,
    member: row.isFolded && members.length > 1 ? null : (members[0] ?? null),
    members,
    text: parts.map(({ text }) => text).join(''),
    by,
    shape: SHAPES[result],
  });
}
