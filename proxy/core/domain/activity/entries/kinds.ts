/** Decides the kind of an entry. */

import type { ActivityKind } from '#core/wire/activity.ts';
import type { Difference } from '#core/wire/event.ts';
import type { Entry } from './entry.ts';

type Unclassified = Pick<Entry, 'action' | 'result' | 'edit' | 'routine'>;

/** The values that LXD and Incus read as true. */
const isOn = (value: string | undefined): boolean => /^(?:true|1|yes|on)$/i.test(value ?? '');
const hasSchedule = (value: string | undefined): boolean => Boolean(value) && value !== '@never';

export function lowersProtection({ key, before, after }: Difference): boolean {
  switch (key) {
    case 'snapshots.schedule':
      return hasSchedule(before) && !hasSchedule(after);
    // Without this key, an instance starts at boot if it was running.
    case 'boot.autostart':
      return !isOn(after) && (isOn(before) || before === undefined);
    case 'security.protection.delete':
      return isOn(before) && !isOn(after);
    case 'security.privileged':
      return !isOn(before) && isOn(after);
    default:
      return false;
  }
}

const is =
  (...patterns: RegExp[]) =>
  ({ action }: Unclassified): boolean =>
    patterns.some((pattern) => pattern.test(action));

const removesData = is(
  /^(?:instance|storage-(?:volume|bucket|pool)|project)(?:-snapshot)?-deleted$/,
  /^(?:instance|storage-volume)-(?:restored|rebuilt)$/,
);

/** The first match decides. Actions without a hyphen or with `member-` are kinds of change. */
const KINDS: readonly (readonly [ActivityKind, (entry: Unclassified) => boolean])[] = [
  ['failed', ({ result }) => result === 'failed'],
  ['routine', ({ routine }) => routine !== undefined],
  ['data-removed', (entry) => entry.result === 'done' && removesData(entry)],
  ['less-protection', ({ edit }) => edit?.differences.some(lowersProtection) === true],
  [
    'access',
    is(/^(?:certificate|identity|token|auth-group|cluster-(?:link|token|certificate)|storage-bucket-key)-/),
  ],
  [
    'edit',
    is(
      /-(?:updated|renamed)$/,
      /^(?:network|profile|project|storage-pool|replicator|placement-group|cluster-group)-.*(?:created|deleted)$/,
      /^(?:groups|cluster-groups|failure-domain|description|config|roles)$/,
    ),
  ],
  [
    'start-stop',
    is(/^instance-(?:started|stopped|shutdown|restarted|paused|resumed|migrated|ready|problem)$/),
  ],
  [
    'host',
    is(
      /^(?:cluster-member|member|maintenance)-|^cluster-(?:en|dis)abled$|^rollcall-run$/,
      /^(?:status|answering|reboot|daemon-restart|version|kernel|url|architecture|healing|pool|network|certificate|pin)$/,
    ),
  ],
];

export const classify = (entry: Unclassified): ActivityKind =>
  KINDS.find(([, matches]) => matches(entry))?.[0] ?? 'other';
