import { shapeOf } from '#core/domain/members/member-status.ts';
import type { RunMember } from '#core/wire/maintenance-run.ts';

export const isEvacuated = ({ status }: RunMember): boolean =>
  status !== undefined && shapeOf(status) === 'evacuated';

/** Describes a member in the step `ready` of a paused or aborted run, which no longer vouches for it. */
export function describeStoppedMember(member: RunMember): string {
  if (member.status === undefined) return 'interrupted';
  return isEvacuated(member) ? 'evacuated' : 'restored outside this run';
}
