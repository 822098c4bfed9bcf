import { expect, it } from 'vitest';
import { csvOf } from './csv.ts';

it('writes CSV with spreadsheet formulas escaped', () => {
  const rows = [
    ['=1+1', '@SUM(A1)'],
    ["'quoted'", 'a "word", and\nanother line'],
    ['-x', null],
    [-1, ''],
  ];
  expect(csvOf({ header: ['name', 'detail'], rows })).toBe(
    `name,detail\r\n'=1+1,'@SUM(A1)\r\n''quoted',"a ""word"", and\nanother line"\r\n'-x,\r\n-1,\r\n`,
  );
});
