/** Words the reason why an instance is not running. */

import type { InstanceReason } from '#core/wire/instance-reason.ts';
import { formatDuration } from '../text/duration.ts';

/** Returns the phrase that follows the status, as in `Stopped for 2 d, at the request of admin`. It can be empty. */
export function describeReason(reason: InstanceReason, nowMs: number): string {
  const elapsed = (atMs: number): string => formatDuration(nowMs - atMs);
  switch (reason.kind) {
    case 'requested':
      if (reason.assumed) return `for ${elapsed(reason.atMs)}, presumably on request`;
      return `for ${elapsed(reason.atMs)}, ${reason.by === null ? 'on request' : `at the request of ${reason.by}`}`;
    case 'operation':
      return `during "${reason.description}"`;
    case 'planned-work':
      return `for the maintenance of ${reason.member}`;
    case 'dismissed':
      return `after a problem that ${reason.by ?? 'an operator'} dismissed ${elapsed(reason.atMs)} ago`;
    case 'ephemeral':
      return 'until the server deletes it';
    case 'unwatched':
      return 'after a failure while it was not watched';
    case 'never-seen-running':
      return 'since it was first seen';
    case 'unrecorded':
      return '';
  }
}
