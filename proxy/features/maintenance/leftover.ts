/** Says what an aborted run leaves behind. The members' status decides, because anyone can change it. */

import { shapeOf } from '#core/domain/members/member-status.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { Draft, ListedMember } from './run.ts';

/** `listed` is null if the member list could not be read. */
export function describeLeftover(draft: Draft, listed: readonly ListedMember[] | null): string {
  const own = describeTurn(draft, listed);
  const others = (listed ?? []).filter(
    ({ server_name, status }) =>
      shapeOf(status) === 'evacuated' && (own === null || server_name !== draft.member.name),
  );
  if (others.length === 0) return own ?? 'The run left no member evacuated.';
  const names = nameList(others.map(({ server_name }) => server_name));
  const sentence = `${names} ${others.length === 1 ? 'is' : 'are'} evacuated.`;
  return own === null ? sentence : `${own} ${sentence}`;
}

/** Returns null if the run has not changed its current member. */
function describeTurn(
  { run, member: { name, step, turn } }: Draft,
  listed: readonly ListedMember[] | null,
): string | null {
  if (turn === null) return null;
  if (run.request !== null)
    return step === 'restoring'
      ? `The restore of ${name} continues.`
      : `The evacuation of ${name} continues. Restore it afterward.`;
  if (listed === null) return `Check whether ${name} is still evacuated. Its status could not be read.`;
  const status = listed.find(({ server_name }) => server_name === name)?.status;
  if (status === undefined) return `${name} is no longer a member of the cluster.`;
  if (shapeOf(status) === 'evacuated') return `${name} is still evacuated. Restore it when it is ready.`;
  return turn.wasEvacuated || step === 'verifying'
    ? `${name} is restored, but has not passed the verification.`
    : `${name} is ${status}, but its evacuation did not complete. Check its instances.`;
}
