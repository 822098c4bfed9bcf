import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { Level } from '~wire/verdict.ts';
import { useConnection, useNow, useUpdates } from '#web/core/api/live-context.tsx';
import { cachedView, clustersQuery } from '#web/core/api/queries.ts';
import { shouldReload } from './should-reload.ts';

/**
 * Defers the reload for a new build until no cluster has changed recently, so that viewers do not miss a
 * change. It stays mounted for the lifetime of the wall, across rotations.
 */
export function WallUpdate() {
  const updates = useUpdates();
  useEffect(() => updates.hold(), [updates]);
  const client = useQueryClient();
  const nowMs = useNow();
  const live = useConnection().state !== 'lost';
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const lastLevelChange = useRef({ levels: new Map<string, Level>(), atMs: -Infinity });
  useEffect(() => {
    const clusters = data?.clusters ?? [];
    const { levels } = lastLevelChange.current;
    // For clusters whose dashboard has not been shown, a change in health level is the only available sign of
    // activity. Every level is unknown just after the restart that brings a new build.
    for (const { key, level } of clusters.filter((each) => each.level !== 'unknown')) {
      if ((levels.get(key) ?? level) !== level) lastLevelChange.current.atMs = nowMs;
      levels.set(key, level);
    }
    const sinceMs = updates.waitingSinceMs();
    if (sinceMs === null || !live) return;
    const changes = clusters.map(({ key }) => cachedView(client, key)?.changes[0]?.atMs ?? -Infinity);
    const changedAtMs = Math.max(lastLevelChange.current.atMs, ...changes);
    if (shouldReload({ nowMs, changedAtMs, sinceMs })) updates.apply();
  }, [updates, client, live, nowMs, data]);
  return null;
}
