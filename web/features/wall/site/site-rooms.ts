/** Divides the screen among the parts of a site's wall. All lengths are in em of its smallest text. */

import { type WallDisplay, isPortrait } from '../wall-display.ts';
import type { Room } from './map-layout.ts';

/** These match `site.css`. */
export const LENGTHS = {
  margin: 0.8,
  gap: 0.55,
  headline: 6.4,
  line: 2.7,
  run: 2.1,
  footer: 2.9,
  panelShare: 0.6,
} as const;

/** A site's wall has less text than a cluster's, so its smallest is larger: 30 px on a screen of 1920x1080. */
export const FONT_EM = 1.25;
/** The lines may take this share of the height. */
const LINES_SHARE = 0.3;
const MAX_RUNS = 2;
/** The layout needs this many em on the shorter side. A larger `scale` cannot enlarge the text further. */
const MIN_SIDE_EM = 22;

type Content = { hasPanel: boolean; problems: number; runs: number };

export type SiteRooms = {
  /** The font size, in em of the wall's unit and in pixels. */
  fontEm: number;
  emPx: number;
  /** The number of problems and of maintenance runs that get a line. */
  lineCount: number;
  runCount: number;
  panel: Room;
  map: Room;
};

export function shareScreen(display: WallDisplay, { hasPanel, problems, runs }: Content): SiteRooms {
  const { area, unitPx } = display;
  const { margin, gap, headline, line, run, footer, panelShare } = LENGTHS;
  // The unit follows the height, but a screen's pixels keep their size when it is turned.
  const shorterPx = Math.min(area.widthPx, area.heightPx);
  const emPx = Math.min((FONT_EM * unitPx * shorterPx) / area.heightPx, shorterPx / MIN_SIDE_EM);
  const [widthEm, screenEm] = [area.widthPx / emPx - 2 * margin, area.heightPx / emPx - 2 * margin];
  const runCount = Math.min(runs, MAX_RUNS);
  const maxLines = Math.max(1, Math.floor((screenEm * LINES_SHARE) / (line + gap)));
  const lines = Math.min(problems, maxLines);
  const heightEm =
    screenEm -
    (footer + gap) -
    lines * (line + gap) -
    runCount * (run + gap) -
    (hasPanel ? 0 : headline + gap);
  const partOf = (share: number): Room =>
    isPortrait(display)
      ? { widthEm, heightEm: (heightEm - gap) * share }
      : { widthEm: (widthEm - gap) * share, heightEm };
  return {
    fontEm: emPx / unitPx,
    emPx,
    // The last line counts the rest.
    lineCount: problems > maxLines ? maxLines - 1 : problems,
    runCount,
    panel: partOf(panelShare),
    map: hasPanel ? partOf(1 - panelShare) : { widthEm, heightEm },
  };
}
