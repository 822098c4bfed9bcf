import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Note } from '~wire/history.ts';
import { addNote } from '#web/core/api/actions.ts';
import { useViewer } from '#web/core/api/live-context.tsx';
import { notesQuery } from '#web/core/api/notes.ts';
import { DeletedNotice } from '#web/features/notes/DeletedNotice.tsx';
import { readDraft } from '#web/features/notes/draft.ts';
import { NoteEditor } from '#web/features/notes/NoteEditor.tsx';
import { notesRangeOf, notesWithin } from '#web/features/notes/notes-range.ts';
import { pinsOf } from '#web/features/notes/pins.ts';
import { useReturnFocus } from '#web/features/notes/useReturnFocus.ts';
import { keepPreviousForCluster } from '#web/features/review/api/keep-previous.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { NoteItem } from './NoteItem.tsx';

type NotesPanelProps = {
  cluster: string;
  bounds: Bounds;
  selection: Bounds | null;
  selectedMs: number | null;
  nowMs: number;
};

/** Lists the notes in the visible time range. */
export function NotesPanel({ cluster, bounds, selection, selectedMs, nowMs }: NotesPanelProps) {
  const draft = `${cluster} new`;
  const [writing, setWriting] = useState(() => readDraft(draft) !== null);
  const addButton = useReturnFocus(writing);
  const [withDeleted, setWithDeleted] = useState(false);
  const query = useQuery({
    ...notesQuery(cluster, notesRangeOf(bounds), withDeleted),
    // Keep the previous notes while the new range loads, so that an open editor stays mounted.
    placeholderData: keepPreviousForCluster(cluster),
  });
  const canWrite = useViewer()?.role !== 'viewer';
  const adding = useMutation(addNote(cluster));
  const [removed, setRemoved] = useState<Note | null>(null);
  const notes = notesWithin(query.data ?? [], bounds);
  const pinTargets = { selectedMs, selection, bounds };
  return (
    <Panel
      title="Notes"
      {...(notes.length > 0 && { count: String(notes.length) })}
      tools={
        <div className="ml-auto flex flex-wrap gap-2">
          <Button look="tool" aria-pressed={withDeleted} onClick={() => setWithDeleted(!withDeleted)}>
            Show deleted{' '}
          </Button>
          <Button
            look="tool"
            ref={addButton}
            disabled={writing || !canWrite}
            title={canWrite ? undefined : 'Only operators can add notes'}
            onClick={() => setWriting(true)}
          >
            Add note
          </Button>
        </div>
      }
    >
      <div className="flex min-h-0 flex-col">
        {writing && (
          <div className="border-b border-line px-5 py-3">
            <NoteEditor
              draftKey={draft}
              label="New note"
              initial=""
              pins={pinsOf(pinTargets)}
              saving={adding.isPending}
              error={adding.error === null ? null : adding.error.message}
              nowMs={nowMs}
              onSave={async (text, submission) => {
                const added = await adding.mutateAsync({ text, ...submission }).catch(() => null);
                if (added !== null) setWriting(false);
                return added !== null;
              }}
              onCancel={() => {
                adding.reset();
                setWriting(false);
              }}
            />
          </div>
        )}
        {removed !== null && (
          <DeletedNotice cluster={cluster} note={removed} onDone={() => setRemoved(null)} />
        )}
        {query.error !== null && query.data === undefined && (
          <p role="alert" className="px-5 py-3">
            Could not load notes: {query.error.message}
          </p>
        )}
        {notes.length === 0 && !writing && query.data !== undefined && (
          <EmptyState title="No notes in this time range">
            {canWrite ? (
              <>
                <Button look="link" className="underline underline-offset-3" onClick={() => setWriting(true)}>
                  Write a note
                </Button>{' '}
                to record a cause or an action. All users see it, and exports include it.
              </>
            ) : (
              <>
                Only operators can add notes. See <DocLink page="access">roles and access</DocLink>.
              </>
            )}
          </EmptyState>
        )}
        {notes.length > 0 && (
          <ol aria-label="Notes in chronological order" className="max-h-[36rem] overflow-y-auto">
            {notes.map((note) => (
              <NoteItem
                key={note.id}
                cluster={cluster}
                note={note}
                pinTargets={pinTargets}
                nowMs={nowMs}
                onRemoved={setRemoved}
              />
            ))}
          </ol>
        )}
      </div>
    </Panel>
  );
}
