/** Recognizes the side effects of a rolling maintenance run, which must not open an incident. */
import { allowsDowntime, isWorkingOnMember } from '../../../domain/maintenance-run.ts';
import { MINUTE_MS } from '../../../domain/time.ts';
import type { ClusterSnapshot } from '../../../wire/snapshot.ts';
import type { Finding } from './findings.ts';

/** After a member leaves or returns, the cluster needs up to this long to elect a leader and assign roles. */
const HANDOVER_MS = MINUTE_MS;
const HANDOVER_CAUSES: ReadonlySet<string> = new Set(['electing', 'all-offline', 'no-leader', 'few-voters']);

export function isExpectedByRun(
  { cause, subject }: Finding,
  snapshot: ClusterSnapshot,
  nowMs: number,
): boolean {
  const { maintenanceRun: run, members, leadership } = snapshot;
  if (run === undefined || !isWorkingOnMember(run)) return false;
  const member = members.find(({ server_name }) => server_name === run.member);
  if (member === undefined || (subject.member !== null && subject.member !== run.member)) return false;
  if (cause === 'evacuation-incomplete') {
    // The run checks the result itself and pauses if it is bad. After a restart, it knows more than polling.
    if (run.pause?.kind === 'failure') return false;
    return !allowsDowntime(run) || member.leftRunning === undefined;
  }
  // Requests can stall on a leader that shuts down before its probe fails.
  if (cause === 'electing' && allowsDowntime(run) && leadership?.member === run.member) return true;
  const changedAtMs = Math.max(run.stepSinceMs, member.probe.since.atMs, member.statusSince.atMs);
  return HANDOVER_CAUSES.has(cause) && nowMs - changedAtMs < HANDOVER_MS;
}
