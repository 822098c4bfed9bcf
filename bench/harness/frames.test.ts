import { expect, it } from 'vitest';
import { frameFigures } from './frames.ts';

it('counts no dropped frames at a steady rate', () => {
  expect(frameFigures([16.6, 16.7, 16.7]).dropped).toBe(0);
});

it('does not count clock jitter as a dropped frame', () => {
  expect(frameFigures([12, 21, 5]).dropped).toBe(0);
});

it('counts the frames dropped in a gap', () => {
  // Three frames were shown in the time of six.
  expect(frameFigures([16.7, 50, 33.3]).dropped).toBeCloseTo(0.5);
});

it('reports the typical and the longest frame time', () => {
  const frames = [...Array.from({ length: 19 }, () => 16), 100];
  expect(frameFigures(frames)).toMatchObject({ p50: 16, max: 100 });
});

it('reports zero dropped frames for empty input', () => {
  expect(frameFigures([]).dropped).toBe(0);
});
