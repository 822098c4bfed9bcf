import { useMutation } from '@tanstack/react-query';
import type { Note } from '~wire/history.ts';
import { editNote } from '#web/core/api/actions.ts';
import { Button } from '#web/ui/Button.tsx';

type DeletedNoticeProps = { cluster: string; note: Note; onDone(): void };

/** Offers to undo a deletion. `note` is the deleted revision. */
export function DeletedNotice({ cluster, note, onDone }: DeletedNoticeProps) {
  const restoring = useMutation(editNote(cluster));
  const { id, revision, fromMs, toMs, text } = note;
  return (
    <p role="status" className="flex items-center gap-3 border-b border-line bg-sunken px-5 py-2 text-sm">
      Note deleted. You can restore it.
      <Button
        look="link"
        disabled={restoring.isPending}
        onClick={() =>
          restoring.mutate({ id, edit: { revision, fromMs, toMs, text } }, { onSuccess: onDone })
        }
      >
        Undo
      </Button>
      <Button look="ghost" onClick={onDone} className="ml-auto text-soft">
        Close
      </Button>
      {restoring.error !== null && <span role="alert">{restoring.error.message}</span>}
    </p>
  );
}
