/** Rules for members that are being evacuated, are evacuated, or are being restored. */
import type { MaintenanceProgress } from '../../wire/maintenance.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import { formatDuration } from '../duration.ts';
import { isReadingFresh } from '../freshness.ts';
import {
  evacuationBehind,
  isDownForMaintenance,
  isEvacuationIncomplete,
  runningMaintenance,
} from '../maintenance.ts';
import { type Rule, type Situation, about, membersWhere, together } from './situation.ts';
import { firstOf, theyAre } from './words.ts';

const instances = (count: number): string => `${count} ${count === 1 ? 'instance' : 'instances'}`;

const listedMembers = (scene: Situation): Member[] => membersWhere(scene, (lxd) => !lxd.stale);

function describeProgress(progress: MaintenanceProgress | null, verb: string): string {
  if (progress === null || progress.total === 0) return '';
  const stopped = progress.stopped === 0 ? '' : `, ${progress.stopped} stopped`;
  return `: ${progress.moved} of ${instances(progress.total)} ${verb}${stopped}`;
}

export const maintenanceRunning: Rule = (scene) =>
  listedMembers(scene).flatMap((member) => {
    const kind = runningMaintenance(member);
    if (kind === null) return [];
    const { server_name: name, maintenance, statusSince } = member;
    const record = maintenance?.state === 'running' ? maintenance : null;
    const [progress, since] = [record?.progress ?? null, record?.startedAtMs ?? statusSince];
    if (kind === 'restore') {
      const text = `Restoring ${name}${describeProgress(progress, 'moved back')}.`;
      return about('restoring', 'notice', [member], text, since);
    }
    const text = `Evacuating ${name}${describeProgress(progress, 'moved')}. Do not power it off yet.`;
    return about('evacuating', 'notice', [member], text, since);
  });

/** Evacuations belong to no project, so a certificate that is restricted to projects may not see them. */
const seesAllOperations = ({ rings, trust }: ClusterSnapshot): boolean =>
  rings.operations.status === 'ok' && trust.grant?.kind !== 'restricted';

function describeIncomplete(member: Member, { snapshot, nowMs }: Situation): string {
  const { server_name: name, maintenance, leftRunning, probe } = member;
  if (leftRunning === undefined) {
    const result = maintenance?.state === 'failed' ? 'failed' : 'ended with an unknown result';
    return `The evacuation of ${name} ${result}: instances may still run there. Do not power it off.`;
  }
  const { instances: ring } = snapshot.rings;
  const isCurrent = probe.state !== 'silent' && isReadingFresh(ring.observedAtMs, ring, nowMs);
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

export const evacuationIncomplete: Rule = (scene) =>
  listedMembers(scene)
    .filter(isEvacuationIncomplete)
    .map((member) => {
      const since = member.maintenance?.endedAtMs ?? member.statusSince;
      return about('evacuation-incomplete', 'degraded', [member], describeIncomplete(member, scene), since);
    });

function describeStart(member: Member, nowMs: number): string {
  const { statusSince } = member;
  const maintenance = evacuationBehind(member);
  if (maintenance === null) {
    const age = formatDuration(nowMs - statusSince.atMs);
    return `Evacuated ${statusSince.witnessed ? '' : 'at least '}${age} ago.`;
  }
  const by = maintenance.by === null ? '' : ` by ${maintenance.by}`;
  return `Evacuated${by} ${formatDuration(nowMs - maintenance.startedAtMs)} ago.`;
}

export const downForMaintenance: Rule = (scene) => {
  const down = membersWhere(scene, (lxd, ours) => !lxd.stale && ours.state === 'silent');
  return together(down.filter(isDownForMaintenance), (members) => {
    const [only, ...others] = members;
    const start = only === undefined || others.length > 0 ? '' : ` ${describeStart(only, scene.nowMs)}`;
    const since = firstOf(members, ({ probe }) => probe.since);
    return about(
      'down-for-maintenance',
      'notice',
      members,
      `${theyAre(members)} down for maintenance.${start}`,
      since,
    );
  });
};
