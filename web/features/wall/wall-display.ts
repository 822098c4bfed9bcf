import { createContext, use } from 'react';
import { WALL_DEFAULTS, type WallSettings } from '#web/core/url/wall-settings.ts';
import type { Size } from '#web/ui/useSize.ts';

export type WallDisplay = WallSettings & {
  /** The space available for dashboards. */
  area: Size;
  /** The smallest readable font size. All dashboard sizes are multiples of it. */
  unitPx: number;
  /** The smallest readable font size as a CSS length. */
  unit?: string;
  /** Increases whenever a font loads, so that text is measured again. */
  fonts?: number;
};

/** Describes the screen being rendered: either the real wall or the preview on the setup page. */
export const WallDisplayContext = createContext<WallDisplay>({
  ...WALL_DEFAULTS,
  area: { widthPx: 0, heightPx: 0 },
  unitPx: 0,
});

export const useWallDisplay = (): WallDisplay => use(WallDisplayContext);

export const isPortrait = ({ area }: WallDisplay): boolean => area.heightPx > area.widthPx;

/** The smallest font size that is readable from five meters, as a fraction of the screen height. */
const READABLE_FRACTION = 1 / 45;

/**
 * Assumed until the screen is measured. The unit is in `vh`, so the layout fits any screen with this aspect
 * ratio.
 */
const DEFAULT_SCREEN: Size = { widthPx: 1920, heightPx: 1080 };

export const estimateDisplay = (settings: WallSettings): WallDisplay => ({
  ...settings,
  area: DEFAULT_SCREEN,
  unitPx: readablePx(DEFAULT_SCREEN, settings),
  unit: `calc(100vh * ${READABLE_FRACTION * settings.scale})`,
});

/** Returns the smallest readable font size for a screen. */
export const readablePx = ({ heightPx }: Size, { scale }: WallSettings): number =>
  Math.ceil(heightPx * READABLE_FRACTION * scale);
