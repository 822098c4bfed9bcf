/** Words the reason why an instance is not running. */
import type { InstanceReason } from '../../wire/instance-reason.ts';
import { formatDuration } from '../text/duration.ts';

/** Returns the phrase that follows the status, as in `Stopped 2 d ago by admin`. It can be empty. */
export function describeReason(reason: InstanceReason, nowMs: number): string {
  const ago = (atMs: number): string => `${formatDuration(Math.max(0, nowMs - atMs))} ago`;
  switch (reason.kind) {
    case 'requested':
      if (reason.assumed) return `${ago(reason.atMs)}, presumably on request`;
      return `${ago(reason.atMs)} ${reason.by === null ? 'on request' : `by ${reason.by}`}`;
    case 'operation':
      return `during "${reason.description}"`;
    case 'planned-work':
      return `for the maintenance of ${reason.member}`;
    case 'dismissed':
      return `and dismissed ${ago(reason.atMs)}${reason.by === null ? '' : ` by ${reason.by}`}`;
    case 'ephemeral':
      return 'and about to be deleted';
    case 'unwatched':
      return 'while not watched';
    case 'never-seen-running':
      return 'since it was first seen';
    case 'unrecorded':
      return '';
  }
}
