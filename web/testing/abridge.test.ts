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
