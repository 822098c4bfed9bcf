import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useNow } from '#web/core/api/live-context.tsx';
import type { WallSettings } from '#web/core/url/wall-settings.ts';
import { useHydrating } from '#web/ui/Suspense.tsx';
import { useSize } from '#web/ui/useSize.ts';
import { WallDisplayContext, readablePx, estimateDisplay } from '../wall-display.ts';
import { shiftAt } from './pixel-shift.ts';
import { useIdle } from './useIdle.ts';
import { useWakeLock } from './useWakeLock.ts';

type WallScreenProps = { settings: WallSettings; notes: ReactNode; children: ReactNode };

/**
 * Fills the window, keeps the screen awake, hides the idle cursor and shifts pixels to prevent burn-in.
 * Notices in `notes` take space from the content but do not reduce its font size, because the viewing
 * distance stays the same.
 */
export function WallScreen({ settings, notes, children }: WallScreenProps) {
  useWakeLock();
  const idle = useIdle();
  const { ref: screenRef, size: screenSize } = useSize();
  const { ref: roomRef, size: area } = useSize();
  const fonts = useFontLoadCount();
  const [serverRendered] = useState(useHydrating());
  // Descendants measure themselves again whenever this object changes.
  const display = useMemo(
    () =>
      area !== null && screenSize !== null
        ? { ...settings, area, unitPx: readablePx(screenSize, settings), fonts }
        : serverRendered
          ? estimateDisplay(settings)
          : null,
    [settings, area, screenSize, fonts, serverRendered],
  );
  const nowMs = useNow();
  const { xPx, yPx } = settings.shift ? shiftAt(nowMs) : { xPx: 0, yPx: 0 };
  return (
    <div className={`fixed inset-0 overflow-hidden bg-page ${idle ? 'cursor-none' : ''}`}>
      <div
        ref={screenRef}
        data-shifted={`${xPx} ${yPx}`}
        style={{ transform: `translate(${xPx}px, ${yPx}px)` }}
        className="absolute inset-0 flex flex-col"
      >
        {notes}
        <div
          ref={roomRef}
          style={{ fontSize: display?.unit ?? display?.unitPx }}
          className="relative min-h-0 flex-1 leading-[1.2]"
        >
          {display !== null && <WallDisplayContext value={display}>{children}</WallDisplayContext>}
        </div>
      </div>
    </div>
  );
}

/** Counts font loads. Each load invalidates earlier text measurements. */
function useFontLoadCount(): number {
  const [fonts, setFonts] = useState(0);
  useEffect(() => {
    const count = (): void => setFonts((before) => before + 1);
    document.fonts.addEventListener('loadingdone', count);
    return () => document.fonts.removeEventListener('loadingdone', count);
  }, []);
  return fonts;
}
