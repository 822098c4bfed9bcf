import { expect, it } from 'vitest';
import { readArguments } from './arguments.ts';

it.each([
  [['--members', '0'], 'members'],
  [['--server', 'lxd-4'], 'server'],
  [['--nonsense'], 'nonsense'],
])('rejects %j with a reason', (args, mentions) => {
  expect(() => readArguments(args)).toThrow(mentions);
});

it('accepts the former name of --server', () => {
  expect(readArguments(['--guise', 'incus-6'])).toMatchObject({ server: 'incus-6' });
});
