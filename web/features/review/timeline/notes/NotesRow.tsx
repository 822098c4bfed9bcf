import { useQuery } from '@tanstack/react-query';
import { notesQuery } from '#web/core/api/notes.ts';
import { notesRangeOf, notesWithin } from '#web/features/notes/notes-range.ts';
import { type Bounds, toPx } from '#web/lib/time/intervals.ts';
import { HEAD_ROW_PX } from '../lanes/geometry.ts';

type NotesRowProps = {
  cluster: string;
  /** The range in the URL. Notes are fetched for this range, so a pan in progress sends no requests. */
  committedBounds: Bounds;
  bounds: Bounds;
  widthPx: number;
};

const MIDDLE_PX = HEAD_ROW_PX / 2;

/**
 * Draws a flag at the start of each note, and a bar if the note covers a range. `NotesPanel` shows the text.
 */
export function NotesRow({ cluster, committedBounds, bounds, widthPx }: NotesRowProps) {
  const { data: notes = [] } = useQuery(notesQuery(cluster, notesRangeOf(committedBounds), false));
  return (
    <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
      {notesWithin(notes, bounds).map(({ id, fromMs, toMs }) => {
        const x = Math.round(toPx(fromMs, bounds, widthPx));
        const end = toMs === null ? x : Math.round(toPx(toMs, bounds, widthPx));
        return (
          <g key={id}>
            {toMs !== null && (
              <path
                d={`M${Math.max(x, -4)} ${MIDDLE_PX}H${Math.min(Math.max(end, x + 2), widthPx + 4)}`}
                strokeWidth="6"
                className="stroke-accent opacity-45"
              />
            )}
            <path d={`M${x} ${HEAD_ROW_PX - 4}V5h8l-2.5 3.5L${x + 8} 12h-7z`} className="fill-accent" />
          </g>
        );
      })}
    </svg>
  );
}
