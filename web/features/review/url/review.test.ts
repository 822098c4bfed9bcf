import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withParam } from '#web/core/url/param.ts';
import { AVAILABILITY_COLUMNS, AVAILABILITY_FORM, AVAILABILITY_FORMS, AVAILABILITY_SORT } from './review.ts';

const columns = fc.constantFrom(...AVAILABILITY_COLUMNS);
const orders = fc.oneof(
  fc.constant({ column: null, descending: false }),
  fc.record({ column: columns, descending: fc.boolean() }),
);

test('round-trips the availability form and sort through the URL', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...AVAILABILITY_FORMS), orders, (form, order) => {
      const formed = withParam(new URLSearchParams('zone=local'), AVAILABILITY_FORM, form);
      const params = withParam(formed, AVAILABILITY_SORT, order);
      expect(AVAILABILITY_FORM.read(params)).toBe(form);
      expect(AVAILABILITY_SORT.read(params)).toEqual(order);
      expect(params.get('zone')).toBe('local');
    }),
  );
});

test('falls back to the defaults for invalid values', () => {
  const params = new URLSearchParams('availability=pie&by=-mood');
  expect(AVAILABILITY_FORM.read(params)).toBe('table');
  expect(AVAILABILITY_SORT.read(params)).toEqual({ column: null, descending: false });
});

test('three clicks on a column header restore the default sort', async () => {
  await fc.assert(
    fc.property(columns, (column) => {
      const start = { column: null, descending: false };
      const first = AVAILABILITY_SORT.next(start, column);
      const second = AVAILABILITY_SORT.next(first, column);
      expect(second).toEqual({ column, descending: !first.descending });
      expect(AVAILABILITY_SORT.next(second, column)).toEqual(start);
    }),
  );
});
