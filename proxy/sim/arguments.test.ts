import { expect, it } from 'vitest';

import { readArguments } from './arguments.ts';

it.each([
  [['--members', '0'], 'members'],
  [['--guise', 'lxd-4'], 'guise'],
  [['--nonsense'], 'nonsense'],
])('rejects %j with a reason', (args, mentions) => {
  expect(() => readArguments(args)).toThrow(mentions);
});
