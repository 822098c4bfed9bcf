/** Turns the records of an incident into the entries of its log. */

import type { ReactNode } from 'react';
import { type Reportable, deliveriesByEntry } from '~domain/account/deliveries.ts';
import { describeLead } from '~domain/summary/lead-up.ts';
import { capitalize } from '~domain/text/clause.ts';
import { reformatTimestamps } from '~domain/text/utc.ts';
import type { Note } from '~wire/history.ts';
import type { Delivery, IncidentEntry, IncidentSummary } from '~wire/incident.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { OtherChanges, ReviewLogEntry } from '~wire/review.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ChangeText } from './ChangeText.tsx';

/** The entry links to the dashboard at `visibleAtMs`, which defaults to `atMs`. */
export type LogEntry = Reportable & {
  /** Keeps a note's editor mounted when an earlier entry arrives. */
  key?: string;
  visibleAtMs?: number;
  isUntimed?: boolean;
  body: ReactNode;
  deliveries?: Delivery[];
};

const entryOf = (atMs: number, body: ReactNode): LogEntry => ({ atMs, level: null, problems: [], body });

/** How the page writes a time, and where it shows an instance at a time. */
export type LogLinks = { time(atMs: number): string; pathOf(instance: InstanceRef, atMs: number): string };

function bodyOf(change: ReviewLogEntry, { time, pathOf }: LogLinks): ReactNode {
  const { text, parts = [{ text }], witnessed, afterMs, visibleAtMs, error } = change;
  const bounds = afterMs === undefined ? 'at this time or earlier' : `between ${time(afterMs)} and this time`;
  return (
    <>
      <ChangeText parts={parts} pathOf={(instance) => pathOf(instance, Math.ceil(visibleAtMs))} />
      <span className="font-normal text-soft">
        {!witnessed && ` (${bounds})`}
        <UntrustedText prefix=" · " text={error ?? null} full />
      </span>
    </>
  );
}

export const changeEntry = (change: ReviewLogEntry, links: LogLinks): LogEntry => ({
  ...change,
  body: bodyOf(change, links),
});

/** A change from before the incident. It has no mark, because it is not known to be a cause. */
export function earlierEntry(change: ReviewLogEntry, incident: IncidentSummary, links: LogLinks): LogEntry {
  const lead = describeLead(change, incident);
  return {
    ...change,
    level: null,
    body: (
      <>
        {bodyOf(change, links)}
        {lead !== null && <span className="text-faint"> · {lead}</span>}
      </>
    ),
  };
}

/** It follows the last of the changes in its range. */
export const otherChangesEntry = ({ toMs, label, detail }: OtherChanges, path: string): LogEntry => ({
  ...entryOf(
    toMs - 1,
    <>
      <TextLink to={path} look="inline">
        {capitalize(label)}
      </TextLink>
      <span className="text-faint">
        <UntrustedText prefix=" · " text={detail} />
      </span>
    </>,
  ),
  isUntimed: true,
});

export const historyEntry = ({ atMs, kind, text }: IncidentEntry, { time }: LogLinks): LogEntry => ({
  // The comment of an acknowledgment is not quoted, and must stay as it was written.
  ...entryOf(
    atMs,
    <UntrustedText text={kind === 'silenced' ? reformatTimestamps(text, atMs, time) : text} full />,
  ),
  kind,
});

export const noteEntry = (
  { id, revision, fromMs, author }: Note,
  path: string,
  body: ReactNode,
): LogEntry => ({
  ...entryOf(
    fromMs,
    <>
      <TextLink to={path} look="subtle" className="text-faint">
        Note
        <UntrustedText prefix={revision === 1 ? ' by ' : ', last edited by '} text={author} />
      </TextLink>
      {body}
    </>,
  ),
  key: `note ${id}`,
});

/** Sorts the entries and attaches the deliveries. A message that reported none of them gets an entry of its own. */
export function withDeliveries(unsorted: readonly LogEntry[], deliveries: readonly Delivery[]): LogEntry[] {
  const entries = unsorted.toSorted((a, b) => a.atMs - b.atMs);
  const byEntry = deliveriesByEntry(deliveries, entries);
  const messages = Map.groupBy(byEntry.get(undefined) ?? [], ({ atMs, title }) => `${atMs} ${title}`);
  return [
    ...entries.map((entry) => ({ ...entry, deliveries: byEntry.get(entry) ?? [] })),
    ...[...messages.values()].flatMap((copies) =>
      copies.slice(0, 1).map(({ atMs, title }) => ({
        ...entryOf(atMs, <UntrustedText prefix="Message: " text={title} />),
        deliveries: copies,
      })),
    ),
  ].toSorted((a, b) => a.atMs - b.atMs);
}
