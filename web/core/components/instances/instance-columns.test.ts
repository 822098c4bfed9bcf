import { expect, it } from 'vitest';
import { FIGURE_NAMES, FIGURE_SERIES, seriesOfFigure } from '~wire/usage-series.ts';

it.each(FIGURE_NAMES)('can add up the series of %s, which have one unit', (figure) => {
  expect(new Set(seriesOfFigure(figure).map((name) => FIGURE_SERIES[name].unit)).size).toBe(1);
});
