import { expect, it } from 'vitest';
import { incidentPins, pinsOf } from './pins.ts';

const bounds = { fromMs: 100, toMs: 200 };

it('offers a selected time or range only while the timeline shows it', () => {
  const kinds = (atMs: number) => [
    ...pinsOf({ bounds, selectedMs: atMs, selection: { fromMs: atMs, toMs: atMs + 10 } }).keys(),
  ];
  expect(kinds(150)).toEqual(['selection', 'moment', 'view']);
  expect(kinds(95)).toEqual(['selection', 'view']);
  expect(kinds(201)).toEqual(['view']);
});

it('offers the end, the start and the whole of a resolved incident', () => {
  expect([...incidentPins(bounds, false)]).toEqual([
    ['end', { fromMs: 200, toMs: null }],
    ['start', { fromMs: 100, toMs: null }],
    ['incident', bounds],
  ]);
});

it('offers no end for an open incident', () => {
  expect([...incidentPins(bounds, true).keys()]).toEqual(['now', 'start']);
});
