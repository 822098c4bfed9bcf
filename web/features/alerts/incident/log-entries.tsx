/** Turns the records of an incident into the entries of its log. */

import type { ReactNode } from 'react';
import { type Reportable, deliveriesByEntry } from '~domain/account/deliveries.ts';
import { capitalize } from '~domain/text/clause.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { Note } from '~wire/history.ts';
import type { Delivery, IncidentEntry } from '~wire/incident.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { EarlierChange, OtherChanges, ReviewLogEntry } from '~wire/review.ts';
import { Markdown } from '#web/features/notes/Markdown.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** The entry links to the dashboard at `visibleAtMs`, which defaults to `atMs`. */
export type LogEntry = Reportable & {
  visibleAtMs?: number;
  isUntimed?: boolean;
  body: ReactNode;
  deliveries?: Delivery[];
};

const entryOf = (atMs: number, body: ReactNode): LogEntry => ({ atMs, level: null, problems: [], body });

const qualifiersOf = ({ witnessed, error }: ReviewLogEntry): ReactNode => (
  <span className="font-normal text-soft">
    {!witnessed && ' (at this time or earlier)'}
    <UntrustedText prefix=" · " text={error ?? null} full />
  </span>
);

export const changeEntry = (change: ReviewLogEntry): LogEntry => ({
  ...change,
  body: (
    <>
      <UntrustedText text={change.text} full />
      {qualifiersOf(change)}
    </>
  ),
});

/** A change from before the incident. It has no mark, because it is not known to be a cause. */
export const earlierEntry = (
  change: EarlierChange,
  startedAtMs: number,
  pathOf: (instance: InstanceRef, atMs: number) => string,
): LogEntry => ({
  ...change,
  level: null,
  body: (
    <>
      {(change.parts ?? [{ text: change.text }]).map(({ text, instance, difference }, index) =>
        instance === undefined ? (
          <UntrustedText key={index} text={text} className={difference ? 'font-semibold' : ''} full />
        ) : (
          <TextLink key={index} to={pathOf(instance, Math.ceil(change.visibleAtMs))} look="inline">
            <UntrustedText text={text} />
          </TextLink>
        ),
      )}
      {qualifiersOf(change)}
      <span className="text-faint"> · {formatDuration(startedAtMs - change.atMs)} before</span>
    </>
  ),
});

/** It follows the last of the earlier changes. */
export const otherChangesEntry = ({ toMs, label, detail }: OtherChanges, path: string): LogEntry => ({
  ...entryOf(
    toMs - 1,
    <>
      <TextLink to={path}>{capitalize(label)}</TextLink>
      <span className="text-faint">
        <UntrustedText prefix=" · " text={detail} />
      </span>
    </>,
  ),
  isUntimed: true,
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
