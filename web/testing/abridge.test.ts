import { expect, test } from 'vitest';
import { abridge } from './abridge.ts';

const link = (id: string, button = '') => `[View incident](/incidents/0000000000${id})${button}`;
const earlier = [
  { title: 'first', lines: ['Heading', link('a', ' {Acknowledge}'), 'Footer'] },
  { title: 'second', lines: ['Heading', link('b', ' {Acknowledge}'), 'Footer'] },
  { title: 'third', lines: ['Heading', link('a'), 'Footer'] },
];

test('different pages never have the same abridged text', () => {
  const pages = [
    ...earlier.map(({ lines }) => ['New', ...lines.slice(1, 2)]),
    ...earlier.map(({ lines }) => [...lines.slice(1, 2), 'New']),
    ...earlier.map(({ lines }) => ['New', ...lines]),
  ];
  const texts = pages.map((lines) => abridge([...earlier, { title: 'last', lines }]));
  expect(new Set(texts).size).toBe(pages.length);
});

const long = Array.from({ length: 12 }, (_, index) => (index % 4 === 0 ? 'Repeated' : `Line ${index}`));
const after = (lines: string[]): string =>
  abridge([
    { title: 'first', lines: long },
    { title: 'second', lines },
  ]);

test('refers to the earlier view by its title, and prints what differs', () => {
  expect(after(long.with(5, 'Changed')).split('## second\n')[1]).toBe(
    'Like "first", except:\nAfter "Repeated", occurrence 2:\n- Line 5\n+ Changed\n',
  );
});

test('every changed, missing, added or moved line changes the text', () => {
  const pages = long.flatMap((line, index) => [
    long.with(index, 'Changed'),
    long.toSpliced(index, 1),
    long.toSpliced(index, 0, 'Added'),
    [line, ...long.toSpliced(index, 1)],
  ]);
  expect(new Set(pages.map(after)).size).toBe(new Set(pages.map(String)).size);
});
