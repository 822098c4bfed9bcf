/** Merges the changes, events, notes and data gaps of a time range into one chronological list. */

import type { RecordedChange } from '#core/wire/change.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { Note } from '#core/wire/history.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { StatusSpan } from '#core/wire/series.ts';
import { describeEdit } from '../edits/differences.ts';
import {
  MIGRATED,
  describeMove,
  foldMoveOccurrences,
  instanceOf,
  instancesIn,
} from '../instances/instance-events.ts';
import { instanceLabel } from '../instances/instance.ts';
import { WAITING_LABEL } from '../members/member-status.ts';
import type { RangeHistory } from '../summary/summary.ts';
import { DATA_GAP_LABELS } from '../text/data-gap.ts';
import { bisect } from '../time-index.ts';
import { isUnrecordedGap } from '../verdict/recording-gap.ts';
import { describeAction } from './action.ts';
import { describeChange } from './change.ts';
import { describeRepeats } from './operation.ts';
import { problemOfChange } from './problem-changes.ts';

export type ChronicleSource =
  | { source: 'change'; item: RecordedChange }
  | { source: 'event'; item: Occurrence }
  | { source: 'note'; item: Note }
  | { source: 'blind'; item: DataGap };

/**
 * One timeline entry. `untilMs` is null if the entry has no duration or is still ongoing. `text` and
 * `evidence` can contain untrusted input.
 */
export type ChronicleEntry = ChronicleSource & {
  atMs: number;
  untilMs: number | null;
  kind: string;
  member: string | null;
  text: string;
  evidence: string | null;
};

type Wording = Pick<ChronicleEntry, 'text' | 'evidence'>;

/**
 * Returns entries oldest first. An entry that starts before the range and overlaps it keeps its original
 * start time.
 */
export function chronicle(
  { statusHistory, changes, occurrences, notes }: RangeHistory,
  fromMs: number,
  toMs: number,
): ChronicleEntry[] {
  const instances = instancesIn(occurrences.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])));
  const problemOf = problemOfChange(statusHistory.problems ?? []);
  const spans = new Map<string | null, StatusSpan[]>(Object.entries(statusHistory.members));
  const entries = [
    ...statusHistory.blind.map(gapEntry),
    ...changes.map((item) =>
      changeEntry(item, problemOf(item)?.end?.atMs ?? null, spans.get(item.member) ?? []),
    ),
    ...foldMoveOccurrences(occurrences).map((item) =>
      eventEntry(item, (event) => rawWording(event, instances)),
    ),
    ...notes.filter((note) => !note.deleted).map(noteEntry),
  ];
  const overlaps = (entry: ChronicleEntry): boolean =>
    entry.atMs < toMs && (entry.atMs >= fromMs || extendsPast(entry, fromMs));
  // The note of an incident can be from any time.
  return entries
    .filter((entry) => overlaps(entry) || (entry.source === 'note' && entry.item.incident !== undefined))
    .toSorted((a, b) => a.atMs - b.atMs);
}

const extendsPast = (entry: ChronicleEntry, atMs: number): boolean =>
  entry.untilMs === null ? entry.source === 'blind' : entry.untilMs > atMs;

const gapEntry = (item: DataGap): ChronicleEntry => ({
  source: 'blind',
  item,
  atMs: item.fromMs,
  untilMs: item.toMs,
  kind: item.cause,
  member: null,
  text: isUnrecordedGap(item) ? 'no data' : 'no status',
  evidence: isUnrecordedGap(item) ? DATA_GAP_LABELS[item.cause] : null,
});

/** A change records only that the probe failed. The member's status history shows whether it was waiting. */
function describeWait({ kind, after, atMs }: RecordedChange, spans: readonly StatusSpan[]): string | null {
  if (kind !== 'answering' || after === 'answering') return null;
  const first = bisect(spans, ({ fromMs }) => fromMs > atMs) - 1;
  for (let index = first; spans[index]?.ours === after; index += 1)
    if (spans[index]?.isWaiting)
      return index === first ? WAITING_LABEL : `stopped responding, then ${WAITING_LABEL}`;
  return null;
}

const changeEntry = (
  item: RecordedChange,
  untilMs: number | null,
  spans: readonly StatusSpan[],
): ChronicleEntry => ({
  source: 'change',
  item,
  atMs: item.atMs,
  untilMs,
  kind: item.kind,
  member: item.member,
  text: describeWait(item, spans) ?? describeChange(item),
  evidence: item.note,
});

/** Keeps the server's event name and requestor, which programs read from exports. */
function rawWording(
  event: LifecycleEvent,
  instances: readonly Pick<Instance, 'project' | 'name'>[],
): Wording {
  const { action, subject, project, requestor, requestorName, edit } = event;
  const where = project === null ? '' : ` in project ${project}`;
  // Show only real clients. Requests from other members use the protocol `cluster`, and evacuations have an
  // empty protocol.
  const requestedBy =
    requestor === null || ['', 'cluster'].includes(requestor.protocol)
      ? null
      : `requested by ${requestor.username} (${requestor.protocol}${requestorName === undefined ? '' : `, ${requestorName}`})`;
  const instance = instanceOf(event);
  const name = instance === null ? `${subject}${where}` : instanceLabel(instance, instances);
  const text = action === MIGRATED ? `${name} ${describeMove(event)}` : `${action} ${name}`;
  return { text, evidence: [requestedBy, describeEdit(edit)].filter(Boolean).join(': ') || null };
}

function eventEntry(item: Occurrence, describe: (event: LifecycleEvent) => Wording): ChronicleEntry {
  const common = {
    source: 'event',
    item,
    atMs: item.atMs,
    untilMs: null,
    kind: item.kind,
    member: item.member,
  } as const;
  if (item.kind === 'lifecycle') return { ...common, ...describe(item.event) };
  if (item.kind === 'operation') {
    const { description, status, err } = item.operation;
    return {
      ...common,
      text: `${description}: ${status}`,
      evidence: err === '' ? describeRepeats(item.operation) : err,
    };
  }
  if (item.kind === 'action')
    return { ...common, text: describeAction(item.action), evidence: item.action.message };
  const { type, severity, last_message } = item.warning;
  return { ...common, text: `warning ${item.phase}: ${type} (${severity})`, evidence: last_message };
}

const noteEntry = (item: Note): ChronicleEntry => ({
  source: 'note',
  item,
  atMs: item.fromMs,
  untilMs: item.toMs,
  kind: 'note',
  member: null,
  text: item.text,
  evidence: item.author,
});
