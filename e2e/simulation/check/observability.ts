/** What Rollcall could observe, given its access and the state of the cluster and the network. */

import type { InstanceSetup, Setup } from '../scenario.ts';
import type { InstanceTruth, MemberTruth, Truth } from '../truth.ts';
import { between } from './spans.ts';
import { FRESH_MS, INSTANCE_EVENT_MS, RESUBSCRIBE_MS } from './tolerances.ts';
import type { View } from './views.ts';

/** One tick. `view` is the latest view, or null while Rollcall is not running. */
export type Frame = { atMs: number; truth: Truth; view: View | null };

export const memberIn = ({ truth }: Frame, name: string | undefined): MemberTruth | undefined =>
  truth.members.find((member) => member.name === name);

export const instanceIn = ({ truth }: Frame, id: string): InstanceTruth | undefined =>
  truth.instances.find((instance) => instance.id === id);

/** Returns the ID of the instance that had this name at any time. */
export function idOf(frames: readonly Frame[], name: string): string {
  for (const { truth } of frames) for (const each of truth.instances) if (each.name === name) return each.id;
  return name;
}

export const isInService = (member: MemberTruth): boolean =>
  member.isDaemonUp && !member.isPartitioned && !member.isShuttingDown;

/** Unlike `isHealthy`, this holds during a shutdown, which does not excuse a claim that the member is unreachable. */
export const responds = (member: MemberTruth): boolean =>
  member.isDaemonUp && !member.isPartitioned && !member.isBlocked;

export const isHealthy = (member: MemberTruth): boolean => isInService(member) && !member.isBlocked;

/** An evacuation announces that the member may go down, but not that an upgrade leaves it behind. */
export const mayBeDown = (member: MemberTruth | undefined): boolean =>
  member?.evacuation === 'done' && member.upgrade !== 'left-behind';

export const isHostDown = (frame: Frame, name: string): boolean => memberIn(frame, name)?.isHostUp === false;

export const isVisible = ({ access }: Setup, { project }: { project: string }): boolean =>
  access !== 'restricted' && (access !== 'projects' || project === 'default');

export const isWatched = ({ watch, autostart }: InstanceSetup): boolean => watch ?? autostart === true;

export const canReadCluster = ({ truth, view }: Frame): boolean =>
  view !== null && truth.database === 'ready' && !truth.isCertificateRejected && truth.members.some(responds);

/** Whether Rollcall can read the member's instances and pools. */
export function canReadMember(frame: Frame, name: string | undefined): boolean {
  const member = memberIn(frame, name);
  return member !== undefined && isHealthy(member) && canReadCluster(frame);
}

/** Any member can confirm that an instance was deleted. */
export const canReadInstance = (frame: Frame, id: string): boolean =>
  frame.truth.instanceLists !== 'failing' &&
  canReadMember(frame, instanceIn(frame, id)?.member ?? frame.truth.members.find(isHealthy)?.name);

export const hasPromptLists = ({ truth }: Frame): boolean =>
  truth.instanceLists === 'normal' && truth.instances.every(({ stopped }) => stopped !== 'hung');

/** The subscription can be on any member. A stalled member swallows events without closing it. */
const canDeliverEvents = (frame: Frame): boolean =>
  canReadCluster(frame) &&
  !frame.truth.areEventsLost &&
  !frame.truth.areResponsesSlow &&
  frame.truth.members.every(isHealthy);

function claimsAllEvents({ view }: Frame): boolean {
  const events = view?.snapshot.rings.events;
  return events?.status === 'ok' && events.failure === null;
}

/** Whether an event must have arrived: Rollcall had time to subscribe, or said that it had subscribed. */
export function receivesEvents(frames: readonly Frame[], atMs: number): boolean {
  const since = (ms: number): Frame[] => between(frames, atMs - ms, atMs + INSTANCE_EVENT_MS);
  return (
    since(RESUBSCRIBE_MS).every(canDeliverEvents) ||
    since(FRESH_MS).every((frame) => canDeliverEvents(frame) && claimsAllEvents(frame))
  );
}
