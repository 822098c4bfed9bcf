/** Health rules for members that are being evacuated, are evacuated, or are being restored. */
import type { MaintenanceProgress } from '../../wire/maintenance.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import { DEFAULT_THRESHOLDS } from '../../wire/thresholds.ts';
import { formatDuration } from '../duration.ts';
import { isReadingFresh } from '../freshness.ts';
import {
  evacuationBehind,
  isDownForMaintenance,
  isEvacuationIncomplete,
  runningMaintenance,
} from '../maintenance.ts';
import { type VerdictRule, type Situation, createReason, membersWhere, reasonForAll } from './situation.ts';
import {
  durationSuffix,
  earliestSince,
  namesOf,
  namesWithBe,
  namesWithHave,
  singularOrPlural,
} from './phrases.ts';

const instances = (count: number): string => `${count} ${count === 1 ? 'instance' : 'instances'}`;

const listedMembers = (situation: Situation): Member[] => membersWhere(situation, (lxd) => !lxd.stale);

function describeProgress(progress: MaintenanceProgress | null, verb: string): string {
  if (progress === null || progress.total === 0) return '';
  const stopped = progress.stopped === 0 ? '' : `, ${progress.stopped} stopped`;
  return `: ${progress.moved} of ${instances(progress.total)} ${verb}${stopped}`;
}

export const maintenanceRunning: VerdictRule = (situation) =>
  listedMembers(situation).flatMap((member) => {
    const kind = runningMaintenance(member);
    if (kind === null) return [];
    const { server_name: name, maintenance, statusSince } = member;
    const record = maintenance?.state === 'running' ? maintenance : null;
    const [progress, since] = [record?.progress ?? null, record?.startedAtMs ?? statusSince];
    if (kind === 'restore') {
      const text = `Restoring ${name}${describeProgress(progress, 'moved back')}.`;
      return createReason('restoring', 'notice', [member], text, since);
    }
    const text = `Evacuating ${name}${describeProgress(progress, 'moved')}. Do not power it off yet.`;
    return createReason('evacuating', 'notice', [member], text, since);
  });

/** Evacuations belong to no project, so a certificate that is restricted to projects may not see them. */
const seesAllOperations = ({ rings, trust }: ClusterSnapshot): boolean =>
  rings.operations.status === 'ok' && (trust.grant?.kind !== 'restricted' || trust.grant.scriptlet === true);

function describeIncomplete(member: Member, { snapshot, nowMs }: Situation): string {
  const { server_name: name, maintenance, leftRunning, probe } = member;
  if (leftRunning === undefined) {
    const result = maintenance?.state === 'failed' ? 'failed' : 'ended with an unknown result';
    return `The evacuation of ${name} ${result}: instances may still run there. Do not power it off.`;
  }
  const { instances: poll } = snapshot.rings;
  const isCurrent = probe.state !== 'silent' && isReadingFresh(poll.observedAtMs, poll, nowMs);
  const verb = !isCurrent
    ? 'ran there when last checked'
    : leftRunning === 1
      ? 'still runs there'
      : 'still run there';
  const count = `${instances(leftRunning)} ${verb}`;
  if (maintenance?.kind === 'restore')
    return `${name} is still evacuated after a restore: ${count}. Do not power it off.`;
  const state =
    maintenance === undefined && !seesAllOperations(snapshot) ? 'incomplete or still running' : 'incomplete';
  return `The evacuation of ${name} is ${state}: ${count}. Do not power it off.`;
}

export const evacuationIncomplete: VerdictRule = (situation) =>
  listedMembers(situation)
    .filter(isEvacuationIncomplete)
    .map((member) => {
      const since = member.maintenance?.endedAtMs ?? member.statusSince;
      return createReason(
        'evacuation-incomplete',
        'degraded',
        [member],
        describeIncomplete(member, situation),
        since,
      );
    });

function describeStart(member: Member, { snapshot, nowMs }: Situation): string {
  const { statusSince } = member;
  const maintenance = evacuationBehind(member);
  if (maintenance === null) {
    const age = formatDuration(nowMs - statusSince.atMs);
    return `Evacuated ${statusSince.witnessed ? '' : 'at least '}${age} ago.`;
  }
  // For the run of an anonymous user, `by` is the fingerprint of Rollcall's own certificate.
  const isByRun = snapshot.maintenanceRun?.member === member.server_name;
  const by = maintenance.by === null || isByRun ? '' : ` by ${maintenance.by}`;
  return `Evacuated${by} ${formatDuration(nowMs - maintenance.startedAtMs)} ago.`;
}

export const downForMaintenance: VerdictRule = (situation) => {
  const down = membersWhere(situation, (lxd, probeStatus) => !lxd.stale && probeStatus.state === 'silent');
  const planned = down.filter((member) => isDownForMaintenance(member, situation.snapshot, situation.nowMs));
  return reasonForAll(planned, (members) => {
    const [only, ...others] = members;
    const start = only === undefined || others.length > 0 ? '' : ` ${describeStart(only, situation)}`;
    const since = earliestSince(members, ({ probe }) => probe.since);
    return createReason(
      'down-for-maintenance',
      'notice',
      members,
      `${namesWithBe(members)} down for maintenance.${start}`,
      since,
    );
  });
};

/** Instances that an evacuation stopped have no problem of their own, so only the run knows that they are missing. */
export const runFailedToRestore: VerdictRule = (situation) => {
  const { maintenanceRun: run } = situation.snapshot;
  if (run?.pause?.kind !== 'failure' || !['returning', 'restoring', 'verifying'].includes(run.step))
    return [];
  const { message, atMs } = run.pause;
  return reasonForAll(
    membersWhere(situation, () => true).filter(({ server_name }) => server_name === run.member),
    (members) => {
      const text = `${run.member} did not recover from maintenance. ${message}`;
      return createReason('maintenance-failed', 'degraded', members, text, atMs);
    },
  );
};

const evacuatedMembers = (situation: Situation): Member[] =>
  listedMembers(situation).filter(
    (member) => member.status === 'Evacuated' && runningMaintenance(member) === null,
  );

/** The problem starts when the limit is reached, not when the member was evacuated. */
export const evacuatedTooLong: VerdictRule = (situation) => {
  const { snapshot, nowMs } = situation;
  const { evacuatedMs } = snapshot.thresholds ?? DEFAULT_THRESHOLDS;
  const overdue = evacuatedMembers(situation).filter(
    ({ statusSince }) => nowMs - statusSince.atMs > evacuatedMs,
  );
  return reasonForAll(overdue, (members) => {
    const duration = durationSuffix(members, ({ statusSince }) => statusSince, nowMs);
    const text = `${namesWithHave(members)} been evacuated${duration}. The limit is ${formatDuration(evacuatedMs)}.`;
    const since = earliestSince(members, ({ statusSince }) => ({
      ...statusSince,
      atMs: statusSince.atMs + evacuatedMs,
    }));
    return createReason('evacuated-too-long', 'degraded', members, text, since);
  });
};

export const evacuatedAtShutdown: VerdictRule = (situation) =>
  reasonForAll(
    evacuatedMembers(situation).filter((member) => member.evacuatedAtShutdown),
    (members) => {
      const itself = singularOrPlural(members, 'itself', 'themselves');
      const stays = singularOrPlural(members, 'stays evacuated until it is', 'stay evacuated until they are');
      const text = `${namesOf(members)} evacuated ${itself} at shutdown and ${stays} restored.`;
      const since = earliestSince(members, ({ statusSince }) => statusSince);
      return createReason('evacuated-at-shutdown', 'degraded', members, text, since);
    },
  );
