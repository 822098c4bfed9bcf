import { expect, it } from 'vitest';
import { z } from 'zod';
import { parseLenient } from './parse-lenient.ts';

const Member = z.object({
  name: z.string(),
  status: z.string().nullish(),
  pools: z.record(z.string(), z.object({ used: z.number(), total: z.number() })).nullish(),
  loads: z.tuple([z.number(), z.number()]).nullish(),
});
const Members = z.array(Member);

const good = { name: 'a', status: 'Online' };

it.each<[string, unknown, unknown, string | null]>([
  ['nothing from valid input', [good], [good], null],
  ['an invalid optional field', [{ name: 'a', status: 5 }], [{ name: 'a' }], 'metadata.0.status: '],
  ['an entry without its name', [good, { status: 'Online' }], [good], 'metadata.1.name: '],
  ['an entry that is not an object', [null, good, 'b'], [good], 'metadata.0: '],
  [
    'only the pool that has no total size',
    [{ name: 'a', pools: { odd: { used: 1 }, well: { used: 1, total: 2 } } }],
    [{ name: 'a', pools: { well: { used: 1, total: 2 } } }],
    'metadata.0.pools.odd.total: ',
  ],
  ['a whole tuple if one element is invalid', [{ name: 'a', loads: [1, 'x'] }], [{ name: 'a' }], 'loads.1'],
  [
    'several invalid values, and reports the first',
    [{ name: 1 }, { name: 'a', status: 1 }, good, { name: 2 }],
    [{ name: 'a' }, good],
    'metadata.0.name: ',
  ],
])('leaves out %s', (_what, input, value, leftOut) => {
  const parsed = parseLenient(Members, input);
  expect(parsed).toMatchObject({ ok: true, value: { value } });
  expect(parsed.ok ? parsed.value.leftOut : '').toEqual(
    leftOut === null ? null : expect.stringContaining(leftOut),
  );
});

it.each([
  ['not a list', {}],
  ['null', null],
])('fails if the top-level value is %s', (_what, input) => {
  expect(parseLenient(Members, input)).toMatchObject({ ok: false });
});

it('does not mutate its input', () => {
  const input = [{ name: 'a', status: 5 }];
  parseLenient(Members, input);
  expect(input).toEqual([{ name: 'a', status: 5 }]);
});
