/** Summary lines that count recorded changes. */

import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { SummaryEntry } from '#core/wire/review.ts';
import { describeChange } from '../activity/change.ts';
import { MAINTENANCE_PHASES } from '../maintenance/maintenance.ts';
import { shapeOf } from '../members/member-status.ts';
import { colon, countLine, counted, times } from './phrases.ts';

export function evacuationLines(changes: readonly RecordedChange[]): SummaryEntry[] {
  const phases = new Map<string | null, string | null>();
  const transitions = changes.flatMap(({ kind, member, before, after }) => {
    if (kind === 'maintenance') phases.set(member, after);
    if (kind !== 'status' || before === null || after === null) return [];
    // A failed evacuation sets the member back to Online. Do not count that as a restore.
    if (after === 'Online' && phases.get(member) === MAINTENANCE_PHASES.evacuate.running) return [];
    return [{ member, was: shapeOf(before), is: shapeOf(after) }];
  });
  const evacuations = transitions.filter(({ was, is }) => was !== 'evacuated' && is === 'evacuated');
  const restores = transitions.filter(({ was, is }) => was === 'evacuated' && is === 'online');
  return [
    ...countLine('evacuations', evacuations, (count, names) => counted(count, 'evacuation') + colon(names)),
    ...countLine('restores', restores, (count, names) => counted(count, 'restore') + colon(names)),
  ];
}

export function restartLines(changes: readonly RecordedChange[]): SummaryEntry[] {
  const of = (wanted: ChangeKind, noun: string): SummaryEntry[] =>
    countLine(
      'restarts',
      changes.filter(({ kind }) => kind === wanted),
      (count, names) => counted(count, noun) + colon(names),
    );
  return [...of('reboot', 'reboot'), ...of('daemon-restart', 'daemon restart')];
}

export function membershipLines(changes: readonly RecordedChange[]): SummaryEntry[] {
  const of = (wanted: ChangeKind): RecordedChange[] => changes.filter(({ kind }) => kind === wanted);
  return [
    ...countLine('joined', of('member-added'), (_count, names) => `${names} joined the cluster`),
    ...countLine('left', of('member-removed'), (_count, names) => `${names} left the cluster`),
    ...of('member-renamed').flatMap((change) =>
      countLine('renamed', [change], (_count, name) => `${change.before ?? '?'} renamed to ${name}`),
    ),
  ];
}

/**
 * The kinds of change that have no summary line of their own, most important first. `part` and `message` are
 * omitted, because they only repeat a status change or a data gap.
 */
const OTHER_KINDS: readonly (readonly [kind: ChangeKind, words: string])[] = [
  ['roles', 'roles'],
  ['version', 'version'],
  ['kernel', 'kernel'],
  ['failure-domain', 'failure domain'],
  ['groups', 'groups'],
  ['cluster-groups', 'cluster groups'],
  ['config', 'config'],
  ['url', 'address'],
  ['architecture', 'architecture'],
  ['description', 'description'],
  ['certificate', 'server certificate'],
  ['pin', 'pinned certificate'],
];

export const changeLines = (changes: readonly RecordedChange[]): SummaryEntry[] =>
  OTHER_KINDS.flatMap(([kind, label]) => {
    const matching = changes.filter((change) => change.kind === kind);
    const [only, ...more] = matching;
    return countLine('changed', matching, (count, names) => {
      if (only === undefined || more.length > 0) return `${label} changed ${times(count)}${colon(names)}`;
      return only.member === null ? describeChange(only) : `${only.member}: ${describeChange(only)}`;
    });
  });
