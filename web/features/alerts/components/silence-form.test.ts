import { expect, it } from 'vitest';
import { type SilenceForm, nightlyIn, readSilenceForm } from './silence-form.ts';

const NOW_MS = Date.parse('2026-03-01T12:00:00Z');

const read = (fields: Partial<SilenceForm>, zone = 'Europe/Berlin') =>
  readSilenceForm(
    { cluster: 'prod', member: '', start: null, hours: 1, end: '', why: '', ...fields },
    undefined,
    zone,
    NOW_MS,
  );

it('starts now and trims the member and the reason', () => {
  expect(read({ member: ' node-2 ', why: 'new disk ' }).draft).toEqual({
    cluster: 'prod',
    member: 'node-2',
    fromMs: NOW_MS,
    toMs: NOW_MS + 3_600_000,
    why: 'new disk',
  });
});

it.each([
  ['utc', '2026-07-01T22:00:00Z'],
  ['Europe/Berlin', '2026-07-01T20:00:00Z'],
  ['Asia/Kolkata', '2026-07-01T16:30:00Z'],
])('interprets the start in %s', (zone, expected) => {
  expect(read({ start: '2026-07-01T22:00' }, zone).draft?.fromMs).toBe(Date.parse(expected));
});

it('covers both occurrences of a time that a clock change repeats', () => {
  expect(read({ start: '2026-10-25T02:15', hours: null, end: '2026-10-25T02:45' }).draft).toMatchObject({
    fromMs: Date.parse('2026-10-25T00:15:00Z'),
    toMs: Date.parse('2026-10-25T01:45:00Z'),
  });
});

it.each<[Partial<SilenceForm>, 'start' | 'end', RegExp]>([
  [{ start: '' }, 'start', /complete/],
  [{ start: '2026-03-29T02:30' }, 'start', /clock change/],
  [{ start: '2026-02-01T00:00' }, 'start', /past/],
  [{ hours: null, end: '275760-09-13T00:00' }, 'end', /complete/],
  [{ hours: null, end: '2026-03-01T12:30' }, 'end', /after the start/],
])('rejects %j', (fields, field, message) => {
  expect(read(fields)).toEqual({ draft: null, errors: { [field]: expect.stringMatching(message) } });
});

it('ignores the one-time fields of a recurring silence', () => {
  expect(read({ repeat: nightlyIn('utc'), hours: null }).draft).toEqual({
    cluster: 'prod',
    member: null,
    why: '',
    repeat: expect.objectContaining({ timeZone: 'UTC' }),
  });
});
