import type { Note } from '~wire/history.ts';
import { RelativeTime } from '#web/core/components/time/RelativeTime.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { NoteBody } from '#web/features/notes/NoteBody.tsx';
import { PinnedTo } from '#web/features/notes/PinnedTo.tsx';
import { pinsOf } from '#web/features/notes/pins.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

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
  const { revision, deleted, author, editedAtMs } = note;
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
      <NoteBody {...{ cluster, note, nowMs, onRemoved }} pins={pinsOf({ current: note, ...pinTargets })} />
    </li>
  );
}
