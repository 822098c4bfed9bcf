import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useConnection, useNow, useUpdates } from '../../api/live-context.tsx';
import { cachedView, clustersQuery } from '../../api/queries.ts';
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
  const lastLevelChange = useRef({ levels: '', atMs: -Infinity });
  useEffect(() => {
    const clusters = data?.clusters ?? [];
    const levels = clusters.map(({ key, level }) => `${key} ${level}`).join('\n');
    const { levels: before } = lastLevelChange.current;
    // For clusters whose dashboard has not been shown, a change in health level is the only available sign of
    // activity.
    if (levels !== before) lastLevelChange.current = { levels, atMs: before === '' ? -Infinity : nowMs };
    const sinceMs = updates.waitingSinceMs();
    if (sinceMs === null || !live) return;
    const changes = clusters.map(({ key }) => cachedView(client, key)?.changes[0]?.atMs ?? -Infinity);
    const changedAtMs = Math.max(lastLevelChange.current.atMs, ...changes);
    if (shouldReload({ nowMs, changedAtMs, sinceMs })) updates.apply();
  }, [updates, client, live, nowMs, data]);
  return null;
}
