/** Chooses the most detailed member layout that is still readable in the available area. */
import type { Size } from '../../ui/useSize.ts';

type CellLayout = {
  /**
   * How much of a member the cell shows:
   * - `tile`: the name, reported status, probe result and any metrics that fit.
   * - `pair`: the name and reported status.
   * - `line`: only the name.
   * - `heat`: only an icon. Members with problems are listed separately.
   */
  form: 'tile' | 'pair' | 'line' | 'heat';
  /** The maximum number of metrics in a cell. */
  metricCount: number;
  /** The number of metrics per row. If all fit in one row, the status and probe result also share a row. */
  perRow: number;
  /** Whether a cell has room to describe the member's problem. */
  showsProblem: boolean;
  /** The minimum cell width. All `Em` sizes are relative to the font size of the member's name. */
  widthEm: number;
  /** The horizontal space around the member's name. */
  paddingEm: number;
  heightEm: number;
  /** The minimum font size, as a multiple of `unitPx`. */
  minFontUnits: number;
  /** The minimum cell height, as a multiple of `unitPx`. It leaves room for a readable problem label. */
  minHeightUnits?: number;
};

/**
 * The font size of the lines below a member's name, relative to the name. These lines must also be readable
 * from a distance.
 */
export const SECONDARY_EM = { tile: 0.78, pair: 0.9 } as const;

const TILE = {
  form: 'tile',
  showsProblem: true,
  paddingEm: 2.6,
  minFontUnits: 1 / SECONDARY_EM.tile,
} as const;
const PLAIN = { metricCount: 0, perRow: 0 } as const;
const LINE = { form: 'line', ...PLAIN, widthEm: 4, paddingEm: 2.4 } as const;
/** Ordered from most to least detailed. */
const LAYOUTS: readonly CellLayout[] = [
  { ...TILE, metricCount: 4, perRow: 2, widthEm: 10.6, heightEm: 6.8 },
  { ...TILE, metricCount: 4, perRow: 4, widthEm: 20, heightEm: 4.4 },
  { ...TILE, metricCount: 3, perRow: 3, widthEm: 13.8, heightEm: 5.5 },
  { ...TILE, metricCount: 0, perRow: 0, widthEm: 10.6, heightEm: 4.1 },
  {
    form: 'pair',
    ...PLAIN,
    showsProblem: true,
    widthEm: 9.6,
    paddingEm: 2.6,
    heightEm: 2.45,
    minFontUnits: 1 / SECONDARY_EM.pair,
  },
  { ...LINE, showsProblem: true, widthEm: 7.6, heightEm: 1.75, minFontUnits: 1, minHeightUnits: 2.6 },
  // Members with problems are listed separately, so this layout can use a smaller font.
  { ...LINE, showsProblem: false, heightEm: 1.75, minFontUnits: 0.66 },
];
const HEAT: CellLayout = {
  form: 'heat',
  ...PLAIN,
  showsProblem: false,
  widthEm: 1.8,
  paddingEm: 0,
  heightEm: 1.8,
  minFontUnits: 0,
};

export type MemberGrid = CellLayout & {
  columns: number;
  rows: number;
  fontPx: number;
  gapPx: number;
  unitPx: number;
};

/** Maximum font size, as a multiple of `unitPx`. */
const MAX_FONT_UNITS = 3.2;
/**
 * The penalty for empty cells when scoring a grid, because full rows look better than a slightly larger font.
 */
const EMPTY_CELL_PENALTY = 0.5;
/** Longer names are truncated instead of shrinking the whole grid. */
const MAX_NAME_EM = 17;
/** A screen narrower than this multiple of `unitPx` is assumed to be viewed from a shorter distance. */
const NARROW_UNITS = 45;

/** `nameEm` is the width of the longest name, and `metricCount` is the number of metrics per member. */
export function memberGrid(
  count: number,
  nameEm: number,
  area: Size,
  unitPx: number,
  metricCount: number,
): MemberGrid {
  const distanceFactor = Math.min(1, area.widthPx / unitPx / NARROW_UNITS);
  for (const form of LAYOUTS) {
    if (form.metricCount > 0 && metricCount === 0) continue;
    const grid = bestGrid(form, count, nameEm, area, unitPx);
    if (grid.fontPx >= unitPx * form.minFontUnits * (form.showsProblem ? 1 : distanceFactor)) return grid;
  }
  return bestGrid(HEAT, count, 0, area, unitPx);
}

/** Finds the column count that gives the largest font, after the penalty for empty cells. */
function bestGrid(form: CellLayout, count: number, nameEm: number, area: Size, unitPx: number): MemberGrid {
  const widthEm = Math.max(form.widthEm, Math.min(nameEm, MAX_NAME_EM) + form.paddingEm);
  const gapEm = count <= 12 ? 0.4 : count <= 60 ? 0.28 : 0.14;
  const gapPx = form === HEAT ? 2 : Math.max(2, Math.round(unitPx * gapEm));
  let best: MemberGrid = { ...form, columns: 1, rows: count, fontPx: 0, gapPx, unitPx };
  let bestScore = 0;
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    const widthPx = (area.widthPx + gapPx) / columns - gapPx;
    const heightPx = (area.heightPx + gapPx) / rows - gapPx;
    if (heightPx < unitPx * (form.minHeightUnits ?? 0)) continue;
    const fontPx = Math.min(widthPx / widthEm, heightPx / form.heightEm, unitPx * MAX_FONT_UNITS);
    const score = fontPx * (1 - EMPTY_CELL_PENALTY * (1 - count / (columns * rows)));
    if (score > bestScore) [best, bestScore] = [{ ...form, columns, rows, fontPx, gapPx, unitPx }, score];
  }
  return best;
}
