/** Turns the records of an incident into the entries of its log. */
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { Note } from '~wire/history.ts';
import type { Delivery, IncidentEntry } from '~wire/incident.ts';
import type { ProblemTransition, ReviewResponse } from '~wire/review.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Markdown } from '../../components/notes/Markdown.tsx';

/** The entry links to the dashboard at `visibleAtMs`, which defaults to `atMs`. */
export type LogEntry = { atMs: number; visibleAtMs?: number; label: string; body: ReactNode };

export const transitionEntry = ({ level, text, witnessed, ...times }: ProblemTransition): LogEntry => ({
  ...times,
  label: level === null ? 'Ended' : level === 'ok' ? 'Recovery' : 'Problem',
  body: (
    <>
      {level !== null && (
        <StatusShape shape={LEVEL_STYLES[level].shape} className="mr-1.5 inline size-3.5 align-[-0.15em]" />
      )}
      <UntrustedText text={text} className="font-medium" />
      {!witnessed && <span className="text-soft"> (at this time or earlier)</span>}
    </>
  ),
});

export const historyEntry = ({ atMs, kind, text }: IncidentEntry): LogEntry => ({
  atMs,
  label: kind === 'acknowledged' ? 'Action' : 'Update',
  body: <UntrustedText text={text} full />,
});

export const actionEntry = ({ startedAtMs, text, error }: ReviewResponse['actions'][number]): LogEntry => ({
  atMs: startedAtMs,
  label: 'Action',
  body: (
    <>
      <UntrustedText text={text} full />
      <UntrustedText text={error} className="block text-sm text-soft" full />
    </>
  ),
});

export const noteEntry = ({ fromMs, text, author }: Note, path: string): LogEntry => ({
  atMs: fromMs,
  label: 'Note',
  body: (
    <>
      <Markdown text={text} />
      <p className="flex gap-x-3 text-sm text-soft">
        <UntrustedText text={author} />
        <Link to={path} className="underline decoration-edge">
          Open in timeline
        </Link>
      </p>
    </>
  ),
});

const DELIVERY_LABELS = {
  delivered: 'Delivered to',
  queued: 'Queued for',
  failed: 'Not delivered to',
} as const;

/** Deliveries of the same text share an entry. The text is collapsed, because it repeats other entries. */
export const notificationEntries = (deliveries: readonly Delivery[]): LogEntry[] =>
  [...Map.groupBy(deliveries, ({ atMs, title, text }) => `${atMs} ${title} ${text}`).values()].flatMap(
    (copies) =>
      copies.slice(0, 1).map(({ atMs, title, text }) => ({
        atMs,
        label: 'Notification',
        body: (
          <details className="text-soft">
            <summary className="cursor-pointer marker:text-faint">
              {copies.map(({ channel, state, error }, index) => (
                <span key={index} className={state === 'delivered' ? '' : 'font-medium text-ink'}>
                  {index > 0 && ' · '}
                  {DELIVERY_LABELS[state]} <UntrustedText text={channel ?? 'a channel'} />
                  <UntrustedText prefix=": " text={error} full />
                </span>
              ))}
            </summary>
            <UntrustedText
              text={`${title}\n${text}`}
              className="block py-1 text-sm whitespace-pre-line"
              full
            />
          </details>
        ),
      })),
  );
