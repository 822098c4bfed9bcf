import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useParams } from 'react-router';
import { LEVEL_RANK } from '~domain/problems/record.ts';
import { useConnection, useNow } from '../../../core/api/live-context.tsx';
import { clustersQuery } from '../../../core/api/queries.ts';
import { pageSummary } from '../../../lib/status/page-assessment.ts';
import { type ChimeState, chimeFor } from './chime-for.ts';
import { type ChimePlayer, createChimePlayer } from './chime.ts';

const GESTURES = ['keydown', 'pointerdown'] as const;

/**
 * Plays a chime when the status changes. Follows the cluster in the URL, or the worst status of all clusters.
 */
export function WallSound() {
  const { cluster } = useParams();
  const nowMs = useNow();
  const proxyLost = useConnection().state === 'lost';
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const [worst] = (data?.clusters ?? [])
    .filter(({ key }) => cluster === undefined || key === cluster)
    .map((summary) => pageSummary(summary, data?.nowMs ?? nowMs, nowMs, proxyLost).level)
    .toSorted((a, b) => LEVEL_RANK[b] - LEVEL_RANK[a]);

  const chimes = useRef<ChimePlayer | null>(null);
  const chimeState = useRef<ChimeState | null>(null);
  const [blocked, setBlocked] = useState(false);
  useEffect(() => {
    const player = createChimePlayer();
    chimes.current = player;
    const controller = new AbortController();
    const wake = async (): Promise<void> => {
      // This promise stays pending while the autoplay policy blocks audio, so callers do not await it.
      await player.resume();
      setBlocked(!player.canPlay());
    };
    setBlocked(!player.canPlay());
    void wake();
    for (const gesture of GESTURES) {
      document.addEventListener(gesture, () => void wake(), { signal: controller.signal });
    }
    return () => {
      controller.abort();
      chimes.current = null;
      player.close();
    };
  }, []);
  useEffect(() => {
    if (worst === undefined) return;
    const step = chimeFor(chimeState.current, worst, nowMs);
    chimeState.current = step.state;
    if (step.chime !== null) chimes.current?.play(step.chime);
  }, [worst, nowMs]);

  if (!blocked) return null;
  return (
    <p role="status" className="wall-note border-b border-line text-soft">
      The browser has blocked sound. Press a key or click to enable it.
    </p>
  );
}
