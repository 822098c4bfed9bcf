import { expect, it } from 'vitest';
import { mostNotable } from './notable.ts';

const chart = (peaks: Record<string, number>, highestTotal: number) => ({
  peaks: new Map(Object.entries(peaks)),
  highestTotal,
});

it('names the largest user of every chart before the second of any', () => {
  const charts = [chart({ db: 50, web: 45 }, 100), chart({ backup: 20, web: 10 }, 100)];
  expect(mostNotable(charts, 2)).toEqual(['db', 'backup']);
  expect(mostNotable(charts, 6)).toEqual(['db', 'backup', 'web']);
});

it('ranks the users of a chart that has only noise after all others', () => {
  const charts = [{ ...chart({ job: 2 }, 2), noise: 5 }, chart({ db: 90, web: 1 }, 100)];
  expect(mostNotable(charts, 3)).toEqual(['db', 'web', 'job']);
});

it('gives no place to the first of an idle chart, but names idle instances if there is room', () => {
  const charts = [chart({ idle: 0 }, 0), chart({ db: 9, web: 1 }, 10)];
  expect(mostNotable(charts, 2)).toEqual(['db', 'web']);
  expect(mostNotable(charts, 6)).toEqual(['db', 'web', 'idle']);
});
