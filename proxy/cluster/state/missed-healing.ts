/** Recognizes the healing of Rollcall's own host, which Rollcall is never there to see. */
import { bootedAtMs } from '../../domain/instances/instance-expectation.ts';
import { MAX_REBOOT_MS } from '../../domain/maintenance/maintenance-run.ts';
import { runningMaintenance } from '../../domain/maintenance/maintenance.ts';
import { shapeOf } from '../../domain/members/member-status.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { machineBootAtMs } from './host-tracker.ts';
import { withHealed } from './snapshot.ts';

/** `first` is the state from history. `wasKilled` means that the process that wrote it did not shut down. */
export function detectMissedHealing(
  first: ClusterSnapshot,
  wasKilled: boolean,
): (snapshot: ClusterSnapshot) => ClusterSnapshot {
  const { ownHost } = first.cluster;
  const before = first.members.find(({ server_name }) => server_name === ownHost?.member);
  // An operator's evacuation also stops an instance that runs Rollcall, but cleanly.
  let isPossible =
    before?.status === 'Online' &&
    runningMaintenance(before) === null &&
    (wasKilled || ownHost?.instance === undefined);

  return (snapshot) => {
    if (!isPossible || snapshot.parts.members.status !== 'ok') return snapshot;
    const member = snapshot.members.find(({ url }) => url === before?.url);
    isPossible = member !== undefined && shapeOf(member.status) === 'evacuated';
    if (member === undefined || !isPossible) return snapshot;
    const bootAtMs = bootedAtMs(member) ?? machineBootAtMs(member, snapshot);
    const downMs = (bootAtMs ?? 0) - first.observedAtMs;
    // If Rollcall was stopped long before the boot, an operator had time to evacuate the member.
    const hasFailed = wasKilled
      ? downMs > 0 || member.probe.state === 'silent'
      : downMs > 0 && downMs < MAX_REBOOT_MS;
    isPossible = !hasFailed && bootedAtMs(member) === null;
    return hasFailed ? withHealed(snapshot, member.server_name) : snapshot;
  };
}
