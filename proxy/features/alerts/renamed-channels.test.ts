import { expect, it } from 'vitest';
import type { AlertChannel } from '#core/config/config.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { fingerprintOf } from './renamed-channels.ts';

const fingerprintWith = (overrides: Partial<AlertChannel>): string =>
  fingerprintOf(testChannel('telegram', 'https://telegram.example', { to: ['-100'], ...overrides }));

it('keeps the stored fingerprint of a channel without projects or a topic', () => {
  expect(fingerprintWith({})).toBe('i16huxbOTDDPw9gEinP4G0kEO6sy9sXR7CHkIl9mkTs');
});

it('distinguishes channels by their projects and their topic', () => {
  const variants = [
    {},
    { projects: ['shop'] },
    { projects: ['ci'] },
    { members: ['shop'] },
    { topic: 7 },
    { topic: 8 },
  ];
  expect(new Set(variants.map(fingerprintWith)).size).toBe(variants.length);
});
