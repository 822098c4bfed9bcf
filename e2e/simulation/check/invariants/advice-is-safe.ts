import type { MemberTruth } from '#e2e/simulation/truth.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { framesShowing } from '../lapse.ts';
import { type Frame, isInService, memberIn } from '../observability.ts';
import { between } from '../spans.ts';
import { FRESH_MS, SERVER_STATUS_MS, TICK_MS } from '../tolerances.ts';

/** A run neither evacuates a member nor calls it ready while its loss would break quorum, unless overridden. */
export function adviceIsSafe({ frames, views, log }: Evidence, assert: Assert): void {
  /** The voters that were absent when the quorum gate of a member was overridden. */
  const accepted = new Map<string, string[]>();
  const check = (tag: string, name: string, atMs: number, misled?: () => Frame[]): void => {
    const now = frames.findLast((frame) => frame.atMs <= atMs);
    // Advice to reboot has no effect on a member that is already down.
    if (now === undefined || !memberIn(now, name)?.isDaemonUp) return;
    const absent = absentVoters(now);
    const lagMs = absent.some(({ isDaemonUp }) => isDaemonUp) ? SERVER_STATUS_MS : FRESH_MS;
    // The truth at `atMs` lies between two frames.
    const wasSafe = between(frames, now.atMs - lagMs, atMs + TICK_MS).some((frame) => survives(frame, name));
    const isAccepted =
      accepted.has(name) && absent.every((voter) => accepted.get(name)?.includes(voter.name));
    assert(wasSafe || isAccepted, tag, atMs, `quorum would not survive the loss of ${name}`, misled);
  };
  for (const view of views) {
    const { atMs, snapshot, run } = view;
    if (snapshot.maintenanceRun === undefined) continue;
    const { member, step, stepSinceMs, pause } = snapshot.maintenanceRun;
    const gates = run?.members.find(({ name }) => name === member)?.gates ?? [];
    if (gates.some(({ id, state }) => id === 'quorum' && state === 'overridden') && !accepted.has(member))
      accepted.set(
        member,
        between(frames, atMs, atMs + TICK_MS)
          .flatMap(absentVoters)
          .map(({ name }) => name),
      );
    if (step === 'evacuating' && run !== undefined) check('unsafe-evacuation', member, stepSinceMs);
    if (step === 'ready' && pause === null)
      check('unsafe-ready', member, atMs, () => framesShowing(frames, [view]));
  }
  for (const { receivedAtMs, message } of log.messages)
    if (message.maintenance?.event === 'ready')
      check('unsafe-message', message.maintenance.member ?? '', receivedAtMs);
}

const absentVoters = ({ truth }: Frame): MemberTruth[] =>
  truth.members.filter((member) => member.isVoter && !isInService(member));

function survives({ truth }: Frame, name: string): boolean {
  const voters = truth.members.filter(({ isVoter }) => isVoter);
  return voters.filter((voter) => voter.name !== name && isInService(voter)).length > voters.length / 2;
}
