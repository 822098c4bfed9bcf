/** Turns the records of an incident into the entries of its log. */

import type { ReactNode } from 'react';
import { type Reportable, deliveriesByEntry } from '~domain/account/deliveries.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { Note } from '~wire/history.ts';
import type { Delivery, IncidentEntry } from '~wire/incident.ts';
import type { ReviewLogEntry } from '~wire/review.ts';
import { TextLink } from '../../../ui/TextLink.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { Markdown } from '../../notes/Markdown.tsx';

/** The entry links to the dashboard at `visibleAtMs`, which defaults to `atMs`. */
export type LogEntry = Reportable & { visibleAtMs?: number; body: ReactNode; deliveries?: Delivery[] };

const entryOf = (atMs: number, body: ReactNode): LogEntry => ({ atMs, level: null, problems: [], body });

export const changeEntry = ({ text, witnessed, error, ...change }: ReviewLogEntry): LogEntry => ({
  ...change,
  body: (
    <>
      <UntrustedText text={text} full />
      <span className="font-normal text-soft">
        {!witnessed && ' (at this time or earlier)'}
        <UntrustedText prefix=" · " text={error ?? null} full />
      </span>
    </>
  ),
});

/** A change from before the incident. It has no mark, because it is not known to be a cause. */
export const earlierEntry = (change: ReviewLogEntry, startedAtMs: number): LogEntry => ({
  ...change,
  level: null,
  body: (
    <span className="text-soft">
      {changeEntry(change).body}
      <span className="text-faint"> · {formatDuration(startedAtMs - change.atMs)} before</span>
    </span>
  ),
});

export const historyEntry = ({ atMs, kind, text }: IncidentEntry): LogEntry => ({
  ...entryOf(atMs, <UntrustedText text={text} full />),
  kind,
});

export const noteEntry = ({ fromMs, text, author }: Note, path: string): LogEntry =>
  entryOf(
    fromMs,
    <>
      <Markdown text={text} />
      <TextLink to={path} look="subtle" className="text-faint">
        Note
        <UntrustedText prefix=" by " text={author} />
      </TextLink>
    </>,
  );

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
