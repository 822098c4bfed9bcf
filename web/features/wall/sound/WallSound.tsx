import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useParams } from 'react-router';
import { isFresh } from '~domain/freshness.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import { type ChimeState, chimeFor } from './chime-for.ts';
import { type ChimePlayer, createChimePlayer } from './chime.ts';

const GESTURES = ['keydown', 'pointerdown'] as const;

/** Plays a chime for each new problem and each recovery, in the cluster of the URL or in all clusters. */
export function WallSound() {
  const { cluster } = useParams();
  const nowMs = useNow();
  const { data } = useQuery({ ...clustersQuery(), enabled: false });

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
    if (data === undefined) return;
    const clusters = data.clusters.filter(({ key }) => cluster === undefined || key === cluster);
    const isCurrent = clusters.every((each) => isFresh({ observedAtMs: data.nowMs }, each, nowMs));
    const step = chimeFor(chimeState.current, isCurrent ? clusters : null, nowMs);
    chimeState.current = step.state;
    if (step.chime !== null) chimes.current?.play(step.chime);
  }, [data, cluster, nowMs]);

  if (!blocked) return null;
  return (
    <p role="status" className="wall-note border-b border-line text-soft">
      The browser has blocked sound. Press a key or click to enable it.
    </p>
  );
}
