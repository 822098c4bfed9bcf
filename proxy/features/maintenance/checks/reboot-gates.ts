/**
 * The gates that must hold while an evacuated member may be rebooted. They use polled data, because requests
 * that need the database hang in the very situations that they must detect.
 */

import { allReportedOffline, quorumWithout, votersOf } from '#core/domain/conditions.ts';
import { assessQuorum, mayBeElecting } from '#core/domain/database/quorum.ts';
import { isLeader, isVoter } from '#core/domain/database/roles.ts';
import { isOutOfService } from '#core/domain/maintenance/maintenance.ts';
import { hasNoRoute, shapeOf } from '#core/domain/members/member-status.ts';
import { ELECTION_LIMIT_MS } from '#core/domain/server-timings.ts';
import type { Gate } from '#core/wire/maintenance-run.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { absenceOf, quorumCauses } from './causes.ts';
import { cephRebootGates } from './ceph-gate.ts';
import { silenceAdvice } from './out-of-service.ts';

type Finding = Omit<Gate, 'id' | 'label'>;

export type RebootSituation = {
  name: string;
  snapshot: ClusterSnapshot;
  /** The members that have just failed a direct request, which polling may not have noticed yet. */
  unresponsive: readonly string[];
  /** Whether the operator has been told to reboot, which explains a short election. */
  isHandedOver: boolean;
  nowMs: number;
};

export const failsProbe = ({ probe }: Member): boolean => probe.state === 'silent' || probe.state === 'wrong';

const isEvacuated = ({ status }: Member): boolean => shapeOf(status) === 'evacuated';

export function rebootGates(situation: RebootSituation): Gate[] {
  const { name, snapshot, unresponsive } = situation;
  const others = snapshot.members.filter(({ server_name }) => server_name !== name);
  const lacksHeartbeats = allReportedOffline(others.filter((member) => !isEvacuated(member)));
  const isSilent = (member: Member): boolean =>
    failsProbe(member) || unresponsive.includes(member.server_name);
  const absent = others.filter(
    (member) => isSilent(member) || isEvacuated(member) || (member.status !== 'Online' && !lacksHeartbeats),
  );
  // An out-of-service member may be down. The quorum gate accounts for its vote.
  const down = absent.filter(
    (member) => !isEvacuated(member) || (isSilent(member) && !isOutOfService(member.server_name, snapshot)),
  );
  const problems = down.map(
    (member) => `${member.server_name} is ${isSilent(member) ? 'not responding' : member.status}.`,
  );
  const health: Finding =
    down.length === 0
      ? { state: 'passed', message: 'No other member has failed.' }
      : {
          state: 'failed',
          message: [...problems, ...silenceAdvice(down)].join(' '),
          causes: down.map(absenceOf),
        };
  return [
    { id: 'incident', label: 'Other members are up', ...health },
    { id: 'quorum', label: 'Quorum survives', ...checkQuorum(situation, absent, lacksHeartbeats) },
    { id: 'operations', label: 'No other operation', ...checkOperations(situation) },
    ...cephRebootGates(snapshot),
  ];
}

function checkQuorum(
  situation: RebootSituation,
  absent: readonly Member[],
  lacksHeartbeats: boolean,
): Finding {
  const { name, snapshot, nowMs } = situation;
  const stopped = [name, ...absent.map(({ server_name }) => server_name)];
  const outlook = quorumWithout(votersOf(snapshot, nowMs), stopped);
  const left = snapshot.members.filter(
    ({ server_name, roles }) => isVoter(roles) && !stopped.includes(server_name),
  );
  const count = outlook.present + outlook.doubtful.length;
  const message = `Without ${name}, ${count} of ${outlook.voters} voters ${count === 1 ? 'is' : 'are'} in service, and quorum needs ${outlook.needed}.`;
  if (outlook.state === 'lost') return { state: 'failed', message, causes: quorumCauses(absent) };
  const { state } = assessQuorum(snapshot, nowMs);
  const isConfirmed =
    (state === 'holds' && outlook.state === 'holds' && !lacksHeartbeats) ||
    isOwnElection(situation, mayBeElecting(snapshot, nowMs));
  return isConfirmed && left.every(({ probe }) => probe.state !== 'pending' || hasNoRoute(probe))
    ? { state: 'passed', message }
    : {
        state: 'unknown',
        message: 'Quorum cannot be confirmed, because the member list is not current.',
        causes: ['quorum-unconfirmed'],
      };
}

function isOwnElection(
  { name, snapshot, isHandedOver, nowMs }: RebootSituation,
  isElecting: boolean,
): boolean {
  const member = snapshot.members.find(({ server_name }) => server_name === name);
  if (!isHandedOver || member === undefined) return false;
  // Requests can stall on a leader that shuts down before its probe fails.
  if (isElecting && isLeader(member.roles)) return true;
  const { witnessed, atMs } = member.probe.since;
  return witnessed && nowMs - atMs < ELECTION_LIMIT_MS;
}

function checkOperations({ name, snapshot }: RebootSituation): Finding {
  const running = snapshot.members.flatMap(({ server_name, maintenance }) => {
    if (maintenance?.state !== 'running') return [];
    const cause = `${maintenance.kind} ${server_name}`;
    if (maintenance.kind === 'restore') return { cause, text: `${server_name} is being restored.` };
    return server_name === name ? [] : { cause, text: `${server_name} is being evacuated.` };
  });
  return running.length === 0
    ? { state: 'passed', message: 'No other evacuation or restore is running.' }
    : {
        state: 'failed',
        message: running.map(({ text }) => text).join(' '),
        causes: running.map(({ cause }) => cause),
      };
}
