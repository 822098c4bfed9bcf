import { useQueries } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { isMemberListCurrent } from '~domain/database/reachability.ts';
import { lookOfCluster } from '~domain/verdict/look.ts';
import type { ClusterResponse } from '~wire/api.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { clusterQuery } from '#web/core/api/queries.ts';
import { pageAssessment } from '#web/lib/status/page-assessment.ts';
import { PreloadCluster } from '../clusters/LiveCluster.tsx';
import { MemberTiles } from '../members/MemberTiles.tsx';
import { useWallMembers } from '../members/useWallMembers.ts';
import type { Board } from '../members/wall-members.ts';
import { FittingText } from '../text/FittingText.tsx';
import type { WallSummary } from '../wall-summary.ts';
import type { Room } from './map-layout.ts';
import type { MapCluster } from './site-clusters.ts';
import { FONT_EM } from './site-rooms.ts';
import { siteTilesOf, totalsOf } from './small-site.ts';

type SiteTilesProps = {
  clusters: readonly WallSummary[];
  mapped: readonly MapCluster[];
  room: Room;
  emPx: number;
  isBesideProblems: boolean;
  /** Shown until the stream has delivered every cluster. */
  placeholder: ReactNode;
};

function boardOf(view: ClusterResponse, nowMs: number): Board {
  const { verdict, briefing } = pageAssessment(view, nowMs, false);
  const look = lookOfCluster({ level: verdict.level, problems: briefing });
  const stale = verdict.level === 'unknown' && !isMemberListCurrent(view.snapshot, nowMs);
  // Without a briefing, a member keeps its tile even if the panel names it.
  return { view, briefing: [], look, stale, nowMs };
}

/** Shows each server of a small site as a tile. */
export function SiteTiles({ clusters, mapped, room, emPx, isBesideProblems, placeholder }: SiteTilesProps) {
  const nowMs = useNow();
  const views = useQueries({
    queries: clusters.map(({ key }) => ({ ...clusterQuery(key), enabled: false })),
  });
  const boards = views.flatMap(({ data }) => (data === undefined ? [] : boardOf(data, nowMs)));
  const members = useWallMembers(boards, nowMs, isBesideProblems);
  const tiles =
    boards.length === clusters.length
      ? clusters.flatMap((each, index) => siteTilesOf(each, members[index] ?? []))
      : null;
  return (
    <>
      {clusters.map(({ key }) => (
        <PreloadCluster key={key} cluster={key} />
      ))}
      {tiles === null ? (
        placeholder
      ) : (
        <div style={{ fontSize: `${1 / FONT_EM}em` }} className="flex size-full flex-col gap-[0.3em]">
          <MemberTiles
            members={tiles}
            names={[...new Set(tiles.map(({ name }) => name))]}
            noun="server"
            unitPx={emPx / FONT_EM}
            estimate={{ widthPx: room.widthEm * emPx, heightPx: room.heightEm * emPx }}
          />
          {mapped.map((cluster) => (
            <ClusterTotals key={cluster.key} cluster={cluster} />
          ))}
        </div>
      )}
    </>
  );
}

function ClusterTotals({ cluster }: { cluster: MapCluster }) {
  const texts = totalsOf(cluster);
  if (texts.length === 0) return null;
  return (
    <p className="wall-small flex shrink-0 gap-[0.6em] text-soft">
      <FittingText texts={[cluster.name]} className="max-w-1/4 font-semibold" />{' '}
      <FittingText plain texts={texts} className="w-0 flex-1" />
    </p>
  );
}
