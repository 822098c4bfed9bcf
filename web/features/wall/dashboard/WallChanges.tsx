import { MINUTE_MS } from '~domain/time.ts';
import type { ClusterView } from '~wire/delta.ts';
import { useZone } from '../../../core/url/display.tsx';
import { FittingText } from '../text/FittingText.tsx';
import { subjectsOf, formatChangeTime, recentChanges } from './recent-changes.ts';

const MAX_LINES = 2;
/** Older changes are dimmed. */
const RECENT_MS = 10 * MINUTE_MS;

type WallChangesProps = { view: Pick<ClusterView, 'changes' | 'flapping'>; nowMs: number };

/** Lists the most recent changes, with older ones dimmed. */
export function WallChanges({ view, nowMs }: WallChangesProps) {
  const zone = useZone();
  const lines = recentChanges(view, nowMs, MAX_LINES);
  return (
    <ol aria-label="Recent changes" className="wall-changes min-w-0 flex-[1_1_20em]">
      {lines.length === 0 && <li className="text-soft">No changes yet.</li>}
      {lines.map((each) => {
        const { key, atMs, text, shortText, member } = each;
        return (
          <li key={key} className={`flex gap-[0.3em] ${nowMs - atMs > RECENT_MS ? 'text-soft' : ''}`}>
            <span className="shrink-0 whitespace-nowrap text-soft">
              {formatChangeTime(atMs, zone, nowMs)}
            </span>{' '}
            {member !== null && (
              <FittingText texts={subjectsOf(each)} className="max-w-[40%] shrink-0 font-semibold" />
            )}{' '}
            {/* If the text is too long, show only its first clause. Truncating the middle could make the
                previous state look like the new one. */}
            <FittingText texts={[text, shortText ?? text]} />
          </li>
        );
      })}
    </ol>
  );
}
