/**
 * Arranges the member tiles. A unit is the smallest readable font size, and `Em` sizes are relative to the
 * font size of a member's name.
 */

export type TileForm = {
  /** What a tile has room for besides the name. */
  shows: 'numbers' | 'status' | 'name';
  /** The number of lines for the names of instances. */
  instanceLines?: number;
  hasTrend?: boolean;
  /** Whether the running count is below the name, which then has the whole width. */
  isStacked?: boolean;
  /** Whether the name takes two lines. */
  isWrapped?: boolean;
  /** The font size of everything but the name. */
  secondaryEm: number;
  /** The minimum width, the width needed beside the name, and the height. All include the gap. */
  widthEm: number;
  paddingEm: number;
  heightEm: number;
  minFontUnits: number;
};

export type TileGrid = TileForm & {
  columns: number;
  rows: number;
  fontUnits: number;
  /** The width that a tile has for the name. */
  nameRoomEm: number;
  /** The number of tiles. The remaining members are counted on a line below them. */
  shown: number;
};

/** A width and a height in units. */
export type GridArea = { width: number; height: number };

const LARGE: TileForm = {
  shows: 'numbers',
  secondaryEm: 0.66,
  widthEm: 11,
  paddingEm: 6.4,
  heightEm: 3.2,
  minFontUnits: 1.55,
};
const SMALL: TileForm = {
  shows: 'numbers',
  secondaryEm: 0.85,
  widthEm: 11.5,
  paddingEm: 7,
  heightEm: 2.9,
  minFontUnits: 1.18,
};
const STACKED: TileForm = { ...SMALL, isStacked: true, widthEm: 13.5, paddingEm: 2.4, heightEm: 4.1 };
const STATUS: TileForm = {
  shows: 'status',
  secondaryEm: 0.85,
  widthEm: 10.5,
  paddingEm: 2.4,
  heightEm: 2.9,
  minFontUnits: 1.18,
};
const WRAPPED: TileForm = { ...STATUS, isWrapped: true, heightEm: 4.3 };
/** Members with problems get larger tiles, so these names need not be readable from a distance. */
const NAME: TileForm = { ...STATUS, shows: 'name', widthEm: 4, heightEm: 1.65, minFontUnits: 0.66 };

/** The forms to try, from most to least detailed. */
export const FORMS = {
  withNumbers: [LARGE, STACKED, SMALL, STATUS, WRAPPED, NAME],
  withoutNumbers: [STATUS, WRAPPED, NAME],
  labeled: [STATUS],
  unlabeled: [NAME],
} as const;

const MAX_INSTANCE_LINES = 6;
const INSTANCE_LINE_EM = 0.85;
const TREND_EM = 2.3;

/**
 * Returns the forms for up to `count` instances of each member, from the most lines to the fewest. The trend gives
 * way before the names do.
 */
export function detailedForms(count: number, hasTrends: boolean): TileForm[] {
  const formOf = (instanceLines: number, hasTrend: boolean): TileForm => ({
    shows: 'numbers',
    instanceLines,
    hasTrend,
    secondaryEm: 0.6,
    widthEm: 11,
    paddingEm: 6.4,
    heightEm: 3.4 + instanceLines * INSTANCE_LINE_EM + (hasTrend ? TREND_EM : 0),
    minFontUnits: 1.7,
  });
  const most = Math.min(count, MAX_INSTANCE_LINES);
  const lines = Array.from({ length: most }, (_, fewer) => most - fewer);
  return [
    ...(hasTrends ? lines.filter((each) => 2 * each >= most).map((each) => formOf(each, true)) : []),
    ...lines.map((each) => formOf(each, false)),
    ...(hasTrends ? [formOf(0, true)] : []),
  ];
}

/** Adds a line above the name. */
export const withCaption = (form: TileForm): TileForm => ({
  ...form,
  heightEm: form.heightEm + 1.2 * form.secondaryEm,
});

/** The tiles are spread evenly over the rows, and those of a shorter row are wider, so that no cell stays empty. */
export function tilesInRow(index: number, { shown, rows }: TileGrid): number {
  const fewest = Math.floor(shown / rows);
  return index < (shown % rows) * (fewest + 1) ? fewest + 1 : fewest;
}

export const MAX_FONT_UNITS = 3.4;
/** The height of the line that counts the members without a tile. */
export const REST_UNITS = 1.5;
/** A longer name is shortened before the tiles lose details. */
export const MAX_NAME_EM = 9;
/** Rows of equal length look better than a slightly larger font. */
const EMPTY_CELL_PENALTY = 0.5;

/** The share of a name's width that its longest line takes. Two lines are rarely equal. */
export const lineShareOf = ({ isWrapped }: TileForm): number => (isWrapped ? 0.6 : 1);

const widthFor = (form: TileForm, nameEm: number): number => nameEm * lineShareOf(form) + form.paddingEm;

/** Returns the most detailed grid that is readable. `nameEm` is the width of the longest name. */
export function tileGrid(
  count: number,
  nameEm: number,
  area: GridArea,
  forms: readonly TileForm[],
  maxFontUnits = MAX_FONT_UNITS,
): TileGrid {
  // A name is shortened only if no form with the same content has room for it.
  const byContent = Map.groupBy(forms, ({ shows, instanceLines, hasTrend }) =>
    [shows, instanceLines, hasTrend].join(),
  );
  const candidates = [...byContent.values()].flatMap((alike) =>
    [nameEm, Math.min(nameEm, MAX_NAME_EM)].flatMap((em) =>
      alike.map((form) => ({ ...form, widthEm: Math.max(form.widthEm, widthFor(form, em)) })),
    ),
  );
  for (const form of candidates) {
    const grid = bestGrid(form, count, area, maxFontUnits);
    if (grid === null) continue;
    // A line that reads Online is not worth shortening the names, if they would be as readable without it.
    const prefersNames =
      form.shows === 'status' && form.widthEm < widthFor(form, nameEm) && forms.includes(NAME);
    const wholeNames = { ...NAME, widthEm: widthFor(NAME, nameEm), minFontUnits: form.minFontUnits };
    return (prefersNames && bestGrid(wholeNames, count, area, maxFontUnits)) || grid;
  }
  return partialGrid(candidates.at(-1) ?? NAME, count, area);
}

/** Finds the number of columns that gives the largest font. Returns null if none is readable. */
function bestGrid(form: TileForm, count: number, area: GridArea, maxFontUnits: number): TileGrid | null {
  let best: TileGrid | null = null;
  let bestScore = 0;
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    const fontUnits = Math.min(
      area.width / columns / form.widthEm,
      area.height / rows / form.heightEm,
      maxFontUnits,
    );
    const score = fontUnits * (1 - EMPTY_CELL_PENALTY * (1 - count / (columns * rows)));
    if (fontUnits >= form.minFontUnits && score >= bestScore)
      [best, bestScore] = [gridOf(form, count, columns, fontUnits, area.width), score];
  }
  return best;
}

/** Fills the area with tiles at a readable size. Names can be left out entirely, but a problem cannot. */
function partialGrid(form: TileForm, count: number, { width, height }: GridArea): TileGrid {
  const fontUnits = Math.max(1, form.minFontUnits);
  const columns = Math.max(1, Math.floor(width / fontUnits / form.widthEm));
  const minRows = form.shows === 'name' ? 0 : 1;
  const rows = Math.max(minRows, Math.floor((height - REST_UNITS) / fontUnits / form.heightEm));
  return gridOf(form, Math.min(count, columns * rows), columns, fontUnits, width);
}

function gridOf(form: TileForm, shown: number, columns: number, fontUnits: number, width: number): TileGrid {
  const nameRoomEm = (width / columns / fontUnits - form.paddingEm) / lineShareOf(form);
  return { ...form, columns, rows: Math.ceil(shown / columns), fontUnits, nameRoomEm, shown };
}
