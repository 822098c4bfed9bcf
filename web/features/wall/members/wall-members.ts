/** Builds the content of the member tiles. */

import { isLimitedToProjects } from '~domain/access/grant.ts';
import { isProbeFresh } from '~domain/freshness.ts';
import { unreachableSinceMs } from '~domain/instances/unknown-instances.ts';
import { type MemberConclusion, conclusionOf } from '~domain/members/conclusion.ts';
import { type StatusShapeKind, productName, shapeOf } from '~domain/members/member-status.ts';
import { type MemberReadings, readingsOf, isInstanceListCurrent } from '~domain/members/readings.ts';
import { displayName, isStandalone } from '~domain/members/standalone.ts';
import { UNREACHABLE_KEY } from '~domain/problems/record.ts';
import { loadPerThread, share } from '~domain/resources/usage.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { splitAtNames } from '~domain/text/split-at-names.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { formatCount, formatShare } from '#web/lib/text/units.ts';
import type { LoadTrend } from './useLoadTrends.ts';

/** A status icon. `past` marks a last known status, which is drawn without color. */
export type MemberShape = { shape: StatusShapeKind; past: boolean };

/** Each list has alternative texts, from longest to shortest. */
type TileStatus = {
  icon: MemberShape;
  status: string[];
  /** Whether the member is online and its status has nothing to add. */
  isCalm: boolean;
};

/** `running` and `usage` are empty unless they are current. */
export type WallMember = TileStatus & {
  name: string;
  running: string[];
  usage: string[];
  load: string | null;
  /** The current load, if it exceeds the number of CPU threads. */
  overload: string | null;
  /** Names the cluster on a wall of several. `key` is the cluster's. */
  caption?: { key: string; texts: string[] };
  instances?: readonly string[];
  /** The instances that a member ran before it went down. It then has no `instances`. */
  lastRunning?: readonly string[];
  trend?: LoadTrend | undefined;
};

export type Board = Pick<ClusterDashboard, 'view' | 'briefing' | 'look' | 'stale' | 'nowMs'>;

/** A last known Online status is drawn as unknown. */
const toMemberShape = (shape: StatusShapeKind, past: boolean): MemberShape => ({
  shape: past && shape === 'online' ? 'unknown' : shape,
  past,
});

/** Returns the members by name, without those that the headline already names as down. */
export function wallMembers(board: Board): WallMember[] {
  const { view, briefing, stale, nowMs } = board;
  const { snapshot } = view;
  const isUnreachable = board.look === 'unreachable';
  const { title = '', members = [] } = briefing[0] ?? {};
  const names = members.map((name) => displayName(name, snapshot));
  const stated = new Set(splitAtNames(title, names).flatMap(({ name, text }) => (name ? text : [])));
  return snapshot.members
    .toSorted((a, b) => compareNatural(a.server_name, b.server_name))
    .flatMap((member) => {
      const { server_name: name } = member;
      // A fresh probe decides if there is no member list that could be stale, or an incident confirms the outage.
      const isProbed =
        (isStandalone(snapshot) || isUnreachable) &&
        conclusionOf(member, snapshot, nowMs, isUnreachable).shape === 'offline' &&
        isProbeFresh(member.probe, snapshot, nowMs);
      const status = stale && !isProbed ? lastKnownStatus(member, snapshot) : currentStatus(member, board);
      const { shape, past } = status.icon;
      if (shape === 'offline' && !past && stated.has(displayName(name, snapshot))) return [];
      const isLive = !past && shape !== 'unknown' && unreachableSinceMs(member) === null;
      const readings = readingsOf(member, snapshot, nowMs);
      const load = isLive && readings.load?.isCurrent ? loadPerThread(member.vitals) : null;
      const loadLabel = load === null ? null : `load ${formatShare(load)}`;
      return {
        ...status,
        name,
        running: isLive ? runningLabels(member, snapshot, nowMs) : [],
        usage: isLive ? usageLabels(readings) : [],
        load: loadLabel,
        overload: load !== null && load > 1 ? loadLabel : null,
      };
    });
}

function currentStatus(member: Member, { view: { snapshot, flapping }, look, nowMs }: Board): TileStatus {
  const conclusion = conclusionOf(member, snapshot, nowMs, look === 'unreachable');
  const { word, shape, note } = conclusion;
  const flaps = flapping.find((each) => each.member === member.server_name);
  if (flaps === undefined) {
    const isCalm = shape === 'online' && note === null;
    const status = isCalm ? [word] : statusLabels(conclusion, snapshot, nowMs);
    return { icon: { shape, past: false }, status, isCalm };
  }
  const count = `flapped ${flaps.times}x`;
  return {
    icon: { shape: shape === 'online' ? 'attention' : shape, past: false },
    status: [`${word}, ${count}`, shape === 'online' ? count : word],
    isCalm: false,
  };
}

function statusLabels(
  { word, since, note }: MemberConclusion,
  { cluster }: ClusterSnapshot,
  nowMs: number,
): string[] {
  // From a distance, "LXD reports Online" on a dead member's tile would be read as its status.
  if (note !== null && !note.startsWith(productName(cluster))) return [`${word} ${note}`, word];
  return since?.witnessed ? [`${word} for ${formatDuration(nowMs - since.atMs)}`, word] : [word];
}

function lastKnownStatus(member: Member, snapshot: ClusterSnapshot): TileStatus {
  // After a restart, a failed probe comes from history, and is older than the snapshot.
  const failedAtMs = member.probe.state === 'silent' ? member.probe.observedAtMs : null;
  const wasUnreachable = snapshot.incident?.openProblems?.includes(UNREACHABLE_KEY);
  const last = conclusionOf(member, snapshot, failedAtMs ?? snapshot.observedAtMs, wasUnreachable);
  // Until an incident confirms that the whole cluster stopped responding, only its last member list counts.
  const { word, shape } =
    last.shape === 'unknown' ? { word: member.status, shape: shapeOf(member.status) } : last;
  return { icon: toMemberShape(shape, true), status: [`was ${word}`], isCalm: false };
}

function runningLabels({ vitals: { instances } }: Member, frame: ClusterSnapshot, nowMs: number): string[] {
  if (instances === null || instances.unknown !== undefined) return [];
  if (!isInstanceListCurrent(frame, nowMs)) return [];
  const { running, error } = instances;
  const label = `${formatCount(running)} running`;
  if (error > 0) return [`${label}, ${formatCount(error)} in error`, `${formatCount(error)} in error`];
  // Instances may be running in projects that Rollcall cannot read.
  return running === 0 && isLimitedToProjects(frame.trust.grant) ? [] : [label];
}

const currentShare = (reading: MemberReadings['memory' | 'pool']): number | null =>
  reading?.isCurrent ? share(reading.value.usedBytes, reading.value.totalBytes) : null;

function usageLabels(readings: MemberReadings): string[] {
  const [memory, storage] = [currentShare(readings.memory), currentShare(readings.pool)];
  if (memory === null && storage === null) return [];
  const labelWith = (memoryName: string, storageName: string): string =>
    [
      ...(memory === null ? [] : [`${memoryName} ${formatShare(memory)}`]),
      ...(storage === null ? [] : [`${storageName} ${formatShare(storage)}`]),
    ].join(' · ');
  return [labelWith('memory', 'storage'), labelWith('mem', 'disk')];
}

/** Worst first. The other shapes can be read without a label. */
const LABELED_SHAPES: readonly StatusShapeKind[] = ['offline', 'attention', 'evacuated'];

/** Returns the members that have or had a problem, worst first. */
export const membersWithProblems = (members: readonly WallMember[]): WallMember[] =>
  LABELED_SHAPES.flatMap((shape) => members.filter(({ icon }) => icon.shape === shape));
