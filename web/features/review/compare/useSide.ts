import { useSuspenseQuery } from '@tanstack/react-query';
import { clusterQuery } from '#web/core/api/queries.ts';
import type { At } from '#web/core/url/at.tsx';
import { useDisplay } from '#web/core/url/display.tsx';
import { type PagePaths, pagePaths } from '#web/core/url/paths.ts';
import type { SnapshotAtTime } from './compare.ts';

/** One of the two times, with the cluster's state and the links that open pages at that time. */
type ComparedSide = { at: At; view: SnapshotAtTime; paths: PagePaths };

export type ComparedSides = { cluster: string; before: ComparedSide; after: ComparedSide };

export function useSide(cluster: string, at: At): ComparedSide {
  const { data: view } = useSuspenseQuery(clusterQuery(cluster, at));
  return { at, view, paths: pagePaths(useDisplay(), at) };
}
