/** Chooses the most detailed member layout that is still readable in the available area. */
import type { Size } from '../../ui/useSize.ts';

/** Metrics are in `rows`, in `columns` with the label above each bar, or all on one `line`. */
export type MetricsLayout = 'rows' | 'columns' | 'line' | 'none';

/** The optional content that at least one member has data for. */
export type CellContent = { metricCount: number; hasInstances: boolean };

type CellLayout = {
  /**
   * How much of a member the cell shows:
   * - `tile`: the name, reported status, probe result, and the instances and metrics that fit.
   * - `pair`: the name and reported status, and the instances if they fit.
   * - `line`: only the name.
   * - `heat`: only an icon. Members with problems are listed separately.
   */
  form: 'tile' | 'pair' | 'line' | 'heat';
  metrics: MetricsLayout;
  instances: 'block' | 'line' | 'none';
  /** Whether the probe result is on its own line instead of beside the status. */
  hasProbeLine: boolean;
  /** The font size of the secondary lines, which must also be readable from a distance. */
  secondaryEm: number;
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

/** The font size of a tile's status. */
export const STATUS_EM = 0.9;
/** These values match the classes in `WallTile`. */
const LINE_HEIGHT = 1.15;
const TILE_PADDING_EM = { x: 1.15, y: 0.65 } as const;
const TILE_GAP_EM = 0.12;

const PLAIN = { metrics: 'none', instances: 'none', hasProbeLine: false, secondaryEm: 1 } as const;

type TileOptions = Pick<CellLayout, 'widthEm' | 'secondaryEm'> &
  Partial<Pick<CellLayout, 'metrics' | 'instances' | 'hasProbeLine'>>;

function tileLayout(options: TileOptions, metricCount: number): CellLayout {
  const layout = { ...PLAIN, ...options };
  const lineCounts = [
    Number(layout.hasProbeLine),
    { block: 3, line: 1, none: 0 }[layout.instances],
    { rows: metricCount, columns: 1.8, line: 1, none: 0 }[layout.metrics],
  ].filter((lines) => lines > 0);
  const heightEm = lineCounts.reduce(
    (sum, lines) => sum + TILE_GAP_EM + lines * layout.secondaryEm * LINE_HEIGHT,
    TILE_PADDING_EM.y + (1 + STATUS_EM) * LINE_HEIGHT + TILE_GAP_EM,
  );
  return {
    ...layout,
    form: 'tile',
    showsProblem: true,
    paddingEm: 2.6,
    heightEm,
    minFontUnits: 1 / layout.secondaryEm,
  };
}

/** Ordered from most to least detailed. Without instances, the name and status grow to fill the tile. */
const TILES_WITH_INSTANCES: readonly TileOptions[] = [
  { instances: 'block', metrics: 'columns', widthEm: 10.6, secondaryEm: 0.52 },
  { instances: 'block', metrics: 'columns', widthEm: 10.6, secondaryEm: 0.62 },
  { instances: 'block', metrics: 'columns', widthEm: 12, secondaryEm: 0.76 },
  { instances: 'line', metrics: 'columns', widthEm: 11, secondaryEm: 0.76 },
  { instances: 'line', metrics: 'line', widthEm: 17, secondaryEm: 0.78 },
  { instances: 'block', widthEm: 10.6, secondaryEm: 0.62 },
  { instances: 'line', widthEm: 10.6, secondaryEm: 0.78 },
];
const TILES_WITHOUT_INSTANCES: readonly TileOptions[] = [
  { hasProbeLine: true, metrics: 'rows', widthEm: 8.6, secondaryEm: 0.62 },
  { metrics: 'columns', widthEm: 10.6, secondaryEm: 0.7 },
  { metrics: 'line', widthEm: 17, secondaryEm: 0.78 },
  { hasProbeLine: true, widthEm: 8.6, secondaryEm: 0.62 },
  { widthEm: 10.6, secondaryEm: 0.78 },
];

const PAIR: CellLayout = {
  ...PLAIN,
  form: 'pair',
  showsProblem: true,
  secondaryEm: 0.9,
  widthEm: 9.6,
  paddingEm: 2.6,
  heightEm: 2.45,
  minFontUnits: 1 / 0.9,
};
const LINE = { form: 'line', ...PLAIN, widthEm: 4, paddingEm: 2.4 } as const;
const LINES: readonly CellLayout[] = [
  { ...LINE, showsProblem: true, widthEm: 7.6, heightEm: 1.75, minFontUnits: 1, minHeightUnits: 2.6 },
  // Members with problems are listed separately, so this layout can use a smaller font.
  { ...LINE, showsProblem: false, heightEm: 1.75, minFontUnits: 0.66 },
];

/** Returns the layouts for this content, from most to least detailed. */
function layoutsFor({ metricCount, hasInstances }: CellContent): CellLayout[] {
  const tiles = (hasInstances ? TILES_WITH_INSTANCES : TILES_WITHOUT_INSTANCES)
    .filter(({ metrics }) => metrics === undefined || metricCount > 0)
    .map((options) => tileLayout(options, metricCount));
  const pairs: CellLayout[] = hasInstances ? [{ ...PAIR, instances: 'line', heightEm: 3.6 }, PAIR] : [PAIR];
  return [...tiles, ...pairs, ...LINES];
}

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
  cell: Size;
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

/** `nameEm` is the width of the longest name. */
export function memberGrid(
  count: number,
  nameEm: number,
  area: Size,
  unitPx: number,
  content: CellContent,
): MemberGrid {
  const distanceFactor = Math.min(1, area.widthPx / unitPx / NARROW_UNITS);
  for (const form of layoutsFor(content)) {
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
  let best: MemberGrid = { ...form, columns: 1, rows: count, cell: area, fontPx: 0, gapPx, unitPx };
  let bestScore = 0;
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    const widthPx = (area.widthPx + gapPx) / columns - gapPx;
    const heightPx = (area.heightPx + gapPx) / rows - gapPx;
    if (heightPx < unitPx * (form.minHeightUnits ?? 0)) continue;
    const fontPx = Math.min(widthPx / widthEm, heightPx / form.heightEm, unitPx * MAX_FONT_UNITS);
    const score = fontPx * (1 - EMPTY_CELL_PENALTY * (1 - count / (columns * rows)));
    const cell = { widthPx, heightPx };
    if (score > bestScore)
      [best, bestScore] = [{ ...form, columns, rows, cell, fontPx, gapPx, unitPx }, score];
  }
  return best;
}

/** The sizes below are relative to the secondary lines. */
export const MARK_EM = 0.85;
/** The width to reserve for the count when it shares a line with the marks. */
const LINE_LABEL_EM = 5.2;
/** An instance's name is truncated if it needs more than `max`. */
const NAME_EM = { letter: 0.54, padding: 1.8, max: 14, sizes: [1.3, 1.15, 1, 0.85, 0] } as const;

/** The space beside the counts in a block: two lines, plus what the cell has beyond the layout's minimum. */
const instanceArea = ({ cell, fontPx, secondaryEm, heightEm }: MemberGrid) => ({
  width: (cell.widthPx / fontPx - TILE_PADDING_EM.x) / secondaryEm,
  height: 2 * LINE_HEIGHT + Math.max(0, cell.heightPx / fontPx - heightEm) / secondaryEm,
});

export function markCapacity(grid: MemberGrid): number {
  const { width, height } = instanceArea(grid);
  if (grid.instances !== 'block') return Math.floor((width - LINE_LABEL_EM) / MARK_EM);
  return Math.floor(width / MARK_EM) * Math.floor((height - LINE_HEIGHT) / MARK_EM);
}

type Names = readonly { name: string; note: string }[];

/** Returns the number of columns that the names need, or 0 if they do not fit. */
export function nameColumns(grid: MemberGrid, names: Names, sizeEm: number): number {
  const { width, height } = instanceArea(grid);
  const columns = Math.ceil(names.length / Math.floor(height / sizeEm / LINE_HEIGHT));
  const letters = Math.max(0, ...names.map(({ name, note }) => name.length + note.length));
  const columnEm = Math.min(NAME_EM.max, letters * NAME_EM.letter + NAME_EM.padding);
  return grid.instances === 'block' && columns * columnEm * sizeEm <= width ? columns : 0;
}

/** Returns one readable size for all tiles: the largest at which the most tiles have names. */
export function nameSize(grid: MemberGrid, tiles: readonly Names[]): number {
  const readableEm = (grid.unitPx + 0.1) / grid.fontPx / grid.secondaryEm;
  const namedAt = (sizeEm: number): number =>
    tiles.filter((names) => nameColumns(grid, names, sizeEm)).length;
  return NAME_EM.sizes
    .map((sizeEm) => Math.max(sizeEm, readableEm))
    .reduce((larger, smaller) => (namedAt(smaller) > namedAt(larger) ? smaller : larger));
}
