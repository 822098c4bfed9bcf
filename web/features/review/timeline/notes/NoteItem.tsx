import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { Note } from '~wire/history.ts';
import { deleteNote, editNote } from '#web/core/api/actions.ts';
import { useViewer } from '#web/core/api/live-context.tsx';
import { RelativeTime } from '#web/core/components/time/RelativeTime.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { readDraft } from '#web/features/notes/draft.ts';
import { Markdown } from '#web/features/notes/Markdown.tsx';
import { NoteEditor } from '#web/features/notes/NoteEditor.tsx';
import { PinnedTo } from '#web/features/notes/PinnedTo.tsx';
import { type NotePin, pinsOf } from '#web/features/notes/pins.ts';
import { useReturnFocus } from '#web/features/notes/useReturnFocus.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Revisions } from './Revisions.tsx';

type NoteItemProps = {
  cluster: string;
  note: Note;
  pinTargets: { selectedMs: number | null; selection: Bounds | null; bounds: Bounds };
  nowMs: number;
  /** Called with the note in its deleted state. */
  onRemoved(note: Note): void;
};

export function NoteItem({ cluster, note, pinTargets, nowMs, onRemoved }: NoteItemProps) {
  const paths = usePaths();
  const draft = `${cluster} ${note.id}`;
  /** The revision being edited, or null when the editor is closed. */
  const [baseRevision, setBaseRevision] = useState(() => (readDraft(draft) === null ? null : note.revision));
  const editButton = useReturnFocus(baseRevision !== null);
  const [history, setHistory] = useState(false);
  const canWrite = useViewer()?.role !== 'viewer';
  const editing = useMutation(editNote(cluster));
  const deleting = useMutation(deleteNote(cluster));
  const { id, revision, deleted, author, editedAtMs, text } = note;
  const hasConflict = baseRevision !== null && baseRevision < revision;

  const closeEditor = (): void => {
    editing.reset();
    setBaseRevision(null);
  };
  const save = async (newText: string, pin: NotePin): Promise<boolean> => {
    const edit = { ...pin, text: newText, revision: baseRevision ?? revision };
    const saved = await editing.mutateAsync({ id, edit }).catch(() => null);
    if (saved !== null) closeEditor();
    return saved !== null;
  };
  const { bounds } = pinTargets;
  const pinned = { fromMs: note.fromMs, toMs: note.toMs ?? note.fromMs };
  const pinPath =
    pinned.fromMs === pinned.toMs
      ? paths.at(pinned.fromMs).timeline(cluster, { period: bounds })
      : paths.timeline(cluster, { period: bounds, selection: pinned });
  return (
    <li className="flex flex-col gap-1.5 border-t border-line px-5 py-3 first:border-t-0">
      <p className="flex flex-wrap items-baseline gap-x-3 text-sm text-soft">
        <TextLink to={pinPath} preventScrollReset look="inline" className="font-medium">
          <PinnedTo pin={note} nowMs={nowMs} />
        </TextLink>
        {author !== null && <UntrustedText text={author} />}
        <span className="text-faint">
          {deleted ? 'deleted' : revision === 1 ? 'created' : 'edited'}{' '}
          {/* `nowMs` advances in steps of several seconds. Clamp it so that a new edit does not appear to
              be in the future. */}
          <RelativeTime atMs={editedAtMs} nowMs={Math.max(nowMs, editedAtMs)} focusable={false} />
        </span>
      </p>
      {baseRevision === null ? (
        <div className={deleted ? 'text-faint line-through' : undefined}>
          <Markdown text={text} />
        </div>
      ) : (
        <>
          {hasConflict && (
            <EditConflict
              note={note}
              onKeepMine={() => setBaseRevision(revision)}
              onTakeTheirs={closeEditor}
            />
          )}
          <NoteEditor
            draftKey={draft}
            label="Edit note"
            initial={text}
            pins={pinsOf({ current: note, ...pinTargets })}
            saving={editing.isPending}
            error={editing.error === null || hasConflict ? null : editing.error.message}
            nowMs={nowMs}
            onSave={save}
            onCancel={closeEditor}
          />
        </>
      )}
      {baseRevision === null && (
        <p className="-ml-1.5 flex flex-wrap items-center gap-x-1 text-sm text-soft">
          {canWrite && (
            <Button look="ghost" ref={editButton} onClick={() => setBaseRevision(revision)}>
              {deleted ? 'Restore' : 'Edit'}
            </Button>
          )}
          {canWrite && !deleted && (
            <Button
              look="ghost"
              disabled={deleting.isPending}
              onClick={() => deleting.mutate({ id, revision }, { onSuccess: onRemoved })}
            >
              Delete
            </Button>
          )}
          {revision > 1 && (
            <Button look="ghost" aria-expanded={history} onClick={() => setHistory(!history)}>
              {history ? 'Hide earlier versions' : `Earlier versions (${revision - 1})`}
            </Button>
          )}
          {deleting.error !== null && (
            <span role="alert" className="text-sm">
              {deleting.error.message}
            </span>
          )}
        </p>
      )}
      {history && <Revisions cluster={cluster} id={id} nowMs={nowMs} />}
    </li>
  );
}

type EditConflictProps = { note: Note; onKeepMine(): void; onTakeTheirs(): void };

/** Shown on an edit conflict, so that the user can compare both versions before discarding one. */
function EditConflict({ note: { text, deleted, author }, onKeepMine, onTakeTheirs }: EditConflictProps) {
  const authorName = author ?? 'Another user';
  return (
    <div
      role="alert"
      className="flex flex-col gap-2 rounded-sm border border-accent bg-accent-tint px-3 py-2"
    >
      <p className="font-medium">
        <UntrustedText text={authorName} /> {deleted ? 'deleted' : 'changed'} this note while you were editing
        it
        {deleted ? '.' : '. Current version:'}
      </p>
      {!deleted && <Markdown text={text} />}
      <p className="flex gap-4">
        <Button look="link" onClick={onKeepMine} className="text-sm">
          Keep mine
        </Button>
        <Button look="link" onClick={onTakeTheirs} className="text-sm">
          Keep theirs
        </Button>
      </p>
    </div>
  );
}
