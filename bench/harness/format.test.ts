import { describe, expect, it } from 'vitest';
import { figure, markdownTable } from './format.ts';

describe('figure', () => {
  it.each([
    [0, '0'],
    [0.031_24, '0.0312'],
    [2.345_67, '2.35'],
    [41_337, '41,300'],
    [Number.NaN, '–'],
    [Number.POSITIVE_INFINITY, '–'],
  ])('%d is %s', (value, text) => {
    expect(figure(value)).toBe(text);
  });
});

describe('markdownTable', () => {
  it('aligns its columns', () => {
    expect(
      markdownTable(
        ['what', 'req/s'],
        [
          ['nginx', '40,000'],
          ['us', '20,000'],
        ],
      ),
    ).toBe(
      ['| what  | req/s  |', '| ----- | ------ |', '| nginx | 40,000 |', '| us    | 20,000 |'].join('\n'),
    );
  });

  it('escapes pipes in cells and pads short rows', () => {
    expect(markdownTable(['abc', 'def'], [['a|b']])).toBe(
      ['| abc  | def |', '| ---- | --- |', '| a\\|b |     |'].join('\n'),
    );
  });
});
