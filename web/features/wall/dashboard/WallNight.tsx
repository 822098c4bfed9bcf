import type { Level } from '~wire/verdict.ts';
import { useWallDisplay } from '../wall-display.ts';
import { isDimmed } from './night.ts';

type WallNightProps = { levels: readonly Level[]; changedAtMs: number | null; nowMs: number };

/** Dims the whole screen during the configured night hours. */
export function WallNight(props: WallNightProps) {
  const { night, zone } = useWallDisplay();
  if (!isDimmed({ night, zone, ...props })) return null;
  // The overlay extends past the screen edges, because burn-in protection shifts the page by a few pixels.
  return (
    <div aria-hidden="true" data-dimmed className="wall-night pointer-events-none fixed -inset-2 z-20" />
  );
}
