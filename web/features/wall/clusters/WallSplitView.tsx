import { StatusShape } from '../../../core/components/StatusShape.tsx';
import { FittingList } from '../text/FittingList.tsx';
import { isPortrait, useWallDisplay } from '../wall-display.ts';
import { type WallSummary, sidebarSummary, countByStatus } from '../wall-summary.ts';
import { LiveCluster } from './LiveCluster.tsx';
import { WallCluster } from './WallCluster.tsx';

type WallSplitViewProps = { worst: WallSummary; others: readonly WallSummary[] };

/**
 * The sidebar renders at most this many clusters, which is more than can fit. The rest appear only as a
 * count.
 */
const MAX_LISTED = 12;

/** With more cards than this, member names would take the space of other clusters. */
const MAX_WITH_NAMES = 4;

const statusCountsText = (clusters: readonly WallSummary[]): string =>
  countByStatus(clusters)
    .map(({ count, word }) => `${count} ${word}`)
    .join(', ');

/** Shows the dashboard of the worst cluster, with the other clusters in a sidebar. */
export function WallSplitView({ worst, others }: WallSplitViewProps) {
  const display = useWallDisplay();
  const portrait = isPortrait(display);
  const namesMembers = !portrait && display.scale <= 1 && others.length <= MAX_WITH_NAMES;
  return (
    <div className={`absolute inset-0 flex ${portrait ? 'flex-col' : ''}`}>
      <div className="relative min-h-0 min-w-0 flex-1">
        <LiveCluster summary={worst} />
      </div>
      {others.length > 0 && (
        <aside
          aria-label="Other clusters"
          style={{ flexBasis: portrait ? '28%' : '30%', padding: '0.4em' }}
          className="flex min-h-0 min-w-0 shrink-0 flex-col gap-[0.4em] bg-sunken"
        >
          <FittingList
            overflowSuffix={(shown) => `: ${statusCountsText(others.slice(shown))}`}
            maxFontPercent={160}
            className="flex min-h-0 flex-1 flex-col gap-[0.4em]"
            count={others.length}
            entries={others.slice(0, MAX_LISTED).map((summary) => (
              <li key={summary.key} className="flex shrink-0 grow">
                <WallCluster summary={sidebarSummary(summary)} namesMembers={namesMembers} />
              </li>
            ))}
          />
          {others.length > MAX_LISTED && <StatusCounts clusters={[worst, ...others]} />}
        </aside>
      )}
    </div>
  );
}

function StatusCounts({ clusters }: { clusters: readonly WallSummary[] }) {
  return (
    <ul aria-label="All clusters" className="flex shrink-0 flex-wrap gap-x-[0.8em]">
      {countByStatus(clusters).map(({ count, word, shape, past }) => (
        <li key={word} className="flex items-center gap-[0.3em] whitespace-nowrap">
          <StatusShape shape={shape} past={past} className="size-[0.8em]" />
          <span>
            <span className="font-semibold">{count}</span> {word}
          </span>
        </li>
      ))}
    </ul>
  );
}
