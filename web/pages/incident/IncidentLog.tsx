import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';
import type { IncidentResponse } from '~wire/incident.ts';
import { addNote } from '../../api/actions.ts';
import { notesQuery } from '../../api/notes.ts';
import { Timestamp } from '../../components/Timestamp.tsx';
import { useIsOperator } from '../../components/incidents/useIsOperator.ts';
import { Button } from '../../ui/Button.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { useAt } from '../../url/at.tsx';
import { useDisplay } from '../../url/display.tsx';
import { pagePaths } from '../../url/paths.ts';
import { reviewPaths } from '../../url/review-paths.ts';
import { NoteEditor } from '../../components/notes/NoteEditor.tsx';
import { readDraft } from '../../components/notes/draft.ts';
import { notesRangeOf, notesWithin } from '../../components/notes/notes-range.ts';
import { pinsOf } from '../../components/notes/pins.ts';
import { Rows } from './Rows.tsx';
import { rangeOf, withMargin } from './incident-range.ts';
import {
  actionEntry,
  historyEntry,
  noteEntry,
  notificationEntries,
  transitionEntry,
} from './log-entries.tsx';
import type { LoadedReview } from './useReview.ts';

const MAX_ENTRIES = 100;

type IncidentLogProps = { incident: IncidentResponse; review: LoadedReview; nowMs: number };

export function IncidentLog({ incident, review: { data, error }, nowMs }: IncidentLogProps) {
  const { id, cluster, history, deliveries } = incident;
  const [display, at, isOperator] = [useDisplay(), useAt(), useIsOperator()];
  const range = rangeOf(incident, nowMs);
  const bounds = withMargin(range, nowMs);
  const notes = useQuery(notesQuery(cluster, notesRangeOf(bounds), false));
  const adding = useMutation(addNote(cluster));
  const [isWriting, setWriting] = useState(() => readDraft(id) !== null);
  // An open incident's own history is available even if the store is not.
  const transitions = error === null ? data?.transitions : [];
  const entries = [
    ...(transitions ?? []).map(transitionEntry),
    ...history
      .filter(({ kind }) => transitions?.length === 0 || kind === 'acknowledged' || kind === 'flapping')
      .map(historyEntry),
    ...(data?.actions ?? []).map(actionEntry),
    ...notificationEntries(deliveries),
    ...notesWithin(notes.data ?? [], bounds).map((note) =>
      noteEntry(note, reviewPaths.timelineOf(cluster, bounds)),
    ),
  ].toSorted((a, b) => a.atMs - b.atMs);
  const tools = (
    <p className="ml-auto flex items-center gap-4 text-sm text-soft">
      {deliveries.length === 0 && 'No notifications were sent'}
      <Button
        look="tool"
        disabled={isWriting || !isOperator}
        title={isOperator ? undefined : 'Only operators can add notes'}
        onClick={() => setWriting(true)}
      >
        Add note
      </Button>
    </p>
  );
  return (
    <Panel title="Log" tools={tools}>
      {isWriting && (
        <div className="border-b border-line px-5 py-3">
          <NoteEditor
            draftKey={id}
            label="New note"
            initial=""
            pins={pinsOf({
              selectedMs: at === 'live' ? Math.floor(range.toMs) : at,
              selection: null,
              bounds: range,
            })}
            saving={adding.isPending}
            error={adding.error?.message ?? null}
            nowMs={nowMs}
            onSave={async (text, pin) => {
              const added = await adding.mutateAsync({ text, ...pin }).catch(() => null);
              setWriting(added === null);
              return added !== null;
            }}
            onCancel={() => {
              adding.reset();
              setWriting(false);
            }}
          />
        </div>
      )}
      {notes.error !== null && <p className="px-5 pt-3">Could not load notes: {notes.error.message}</p>}
      <Rows items={entries} preview={entries.slice(0, MAX_ENTRIES)}>
        {({ atMs, visibleAtMs = atMs, label, body }, index) => (
          <li key={index} className="flex flex-wrap items-baseline gap-x-4 py-1">
            <Link
              to={pagePaths(display, Math.ceil(visibleAtMs)).cluster(cluster)}
              className="min-w-22 text-sm leading-6 text-accent hover:underline"
            >
              <span className="sr-only">Dashboard at </span>
              <Timestamp atMs={atMs} nowMs={nowMs} />
            </Link>
            <span className="w-22 text-sm text-faint">{label}</span>
            <div className="min-w-0 basis-full wrap-anywhere sm:flex-1">{body}</div>
          </li>
        )}
      </Rows>
    </Panel>
  );
}
