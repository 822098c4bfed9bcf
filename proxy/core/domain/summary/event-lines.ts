/** Summary lines that count events and notes. */

import type { Note } from '#core/wire/history.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { SummaryEntry, SummaryLineKind } from '#core/wire/review.ts';
import { describeAction } from '../activity/action.ts';
import { instancesIn } from '../instances/instance-events.ts';
import { instanceLabel } from '../instances/instance.ts';
import { foldRunActions } from '../maintenance/maintenance-history.ts';
import { type EventCategory, type EventCount, categoryOf } from './event-counts.ts';
import { colon, countLine, counted, formatNameList, uniqueOf } from './phrases.ts';

/** Actions are listed individually up to this limit. The rest are only counted. */
const MAX_ACTIONS = 20;

export function actionLines(occurrences: readonly Occurrence[]): SummaryEntry[] {
  const actions = foldRunActions(occurrences.filter((each) => each.kind === 'action')).toSorted(
    (a, b) => a.atMs - b.atMs,
  );
  const line = (text: string, of: typeof actions): SummaryEntry => ({
    kind: 'actions',
    text,
    members: uniqueOf(of.map(({ member }) => member)),
    count: of.length,
    ms: null,
  });
  const others = actions.slice(MAX_ACTIONS);
  return [
    ...actions.slice(0, MAX_ACTIONS).map((each) => line(describeAction(each.action), [each])),
    ...(others.length === 0 ? [] : [line(counted(others.length, 'more operator action'), others)]),
  ];
}

/** Returns the lines that count events. `unlisted` adds the events that `occurrences` does not include. */
export function eventLines(
  occurrences: readonly Occurrence[],
  unlisted: readonly EventCount[],
): Record<'severeWarnings' | 'failures' | 'moves' | 'operations' | 'warnings' | 'other', SummaryEntry[]> {
  const groups = Map.groupBy(occurrences, (each) =>
    each.kind === 'warning' && each.phase === 'began' && each.warning.severity === 'high'
      ? 'severe-warning'
      : categoryOf(each),
  );
  const instances = instancesIn(occurrences.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])));
  const nameOf = (each: Occurrence): string | null => {
    if (each.kind === 'operation') return each.operation.description;
    if (each.kind === 'warning') return each.warning.type;
    const [instance] = each.kind === 'lifecycle' ? instancesIn([each.event]) : [];
    return instance === undefined ? null : instanceLabel(instance, instances);
  };
  const line = (
    kind: SummaryLineKind,
    category: EventCategory | 'severe-warning',
    label: (count: number) => string,
    isNamed = false,
  ): SummaryEntry[] => {
    const listed = groups.get(category) ?? [];
    const counts = unlisted.filter((each) => each.category === category);
    const more = counts.reduce((sum, each) => sum + each.count, 0);
    const count = listed.length + more;
    if (count === 0) return [];
    const names = isNamed ? formatNameList(uniqueOf(listed.map(nameOf))) : '';
    const details = more > 0 && names !== '' ? `, including ${names}` : colon(names);
    const members = uniqueOf([...listed, ...counts].map(({ member = null }) => member));
    return [{ kind, text: label(count) + details, members, count, ms: null }];
  };
  return {
    moves: line('events', 'move', (count) => counted(count, 'instance move'), true),
    severeWarnings: line(
      'warnings',
      'severe-warning',
      (count) => `${counted(count, 'high-severity warning')} began`,
      true,
    ),
    failures: line(
      'failed-operations',
      'operation-failed',
      (count) => `${counted(count, 'operation')} failed`,
      true,
    ),
    operations: [
      ...line(
        'operations',
        'operation-canceled',
        (count) => `${counted(count, 'operation')} ${count === 1 ? 'was' : 'were'} canceled`,
      ),
      ...line('operations', 'operation-ended', (count) => `${counted(count, 'operation')} ended`),
    ],
    warnings: (['began', 'ended'] as const).flatMap((phase) =>
      line('warnings', `warning-${phase}`, (count) => `${counted(count, 'warning')} ${phase}`, true),
    ),
    other: line('events', 'lifecycle', (count) => counted(count, 'lifecycle event')),
  };
}

/** Returns a summary line with the number of notes that overlap the time range. */
export function noteLines(notes: readonly Note[], fromMs: number, toMs: number): SummaryEntry[] {
  const overlapping = notes.filter(
    (note) =>
      !note.deleted &&
      note.fromMs < toMs &&
      (note.fromMs >= fromMs || (note.toMs !== null && note.toMs > fromMs)),
  );
  return countLine(
    'notes',
    overlapping.map(() => ({ member: null })),
    (count) => counted(count, 'note'),
  );
}
