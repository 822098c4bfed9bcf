import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { Note } from '~wire/history.ts';
import { deleteNote, editNote } from '#web/core/api/actions.ts';
import { useViewer } from '#web/core/api/live-context.tsx';
import { Button } from '#web/ui/Button.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { readDraft, saveDraft } from './draft.ts';
import { Markdown } from './Markdown.tsx';
import { NoteEditor } from './NoteEditor.tsx';
import type { NotePin, NotePinOptions } from './pins.ts';
import { Revisions } from './Revisions.tsx';
import { useReturnFocus } from './useReturnFocus.ts';

type NoteBodyProps = {
  cluster: string;
  note: Note;
  pins: NotePinOptions;
  nowMs: number;
  /** Called with the note in its deleted state. */
  onRemoved(note: Note): void;
};

/** A note's text, and the controls to edit and delete it. */
export function NoteBody({ cluster, note, pins, nowMs, onRemoved }: NoteBodyProps) {
  const draft = `${cluster} ${note.id}`;
  /** The revision being edited, or null when the editor is closed. It outlasts a reload, like the draft. */
  const [baseRevision, showEditor] = useState(() =>
    readDraft(draft) === null ? null : Number(readDraft(`${draft} revision`)),
  );
  const setBaseRevision = (next: number | null): void => {
    saveDraft(`${draft} revision`, next === null ? null : String(next));
    showEditor(next);
  };
  const editButton = useReturnFocus(baseRevision !== null);
  const [history, setHistory] = useState(false);
  const canWrite = useViewer()?.role !== 'viewer';
  const editing = useMutation(editNote(cluster));
  const deleting = useMutation(deleteNote(cluster));
  const { id, revision, deleted, text } = note;
  const hasConflict = baseRevision !== null && baseRevision < revision;

  const closeEditor = (): void => {
    editing.reset();
    saveDraft(draft, null);
    saveDraft(`${draft} attempt`, null);
    setBaseRevision(null);
  };
  const save = async (newText: string, { fromMs, toMs }: NotePin): Promise<boolean> => {
    const edit = { fromMs, toMs, text: newText, revision: baseRevision ?? revision };
    const saved = await editing.mutateAsync({ id, edit }).catch(() => null);
    if (saved !== null) closeEditor();
    return saved !== null;
  };
  return (
    <>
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
            pins={pins}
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
    </>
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
