import { expect, it } from 'vitest';
import { snapshotOf } from '~domain/testing/snapshots.ts';
import type { CurrentSettings } from '~wire/action.ts';
import type { Offer } from '../offers/offer.ts';
import { editFields } from './edit-fields.ts';
import { initialValues, rebaseValues, toAction } from './form-values.ts';

const snapshot = snapshotOf({
  groups: ['default', 'gpu', 'ssd'].map((name) => ({ name, description: '', members: [] })),
});

const editOf = (overrides: Partial<CurrentSettings> = {}): Offer => ({
  label: 'Edit',
  name: 'node-3',
  disabledReason: null,
  preset: { kind: 'edit-member', member: 'node-3' },
  fields: editFields(
    {
      etag: 'a',
      description: '',
      failure_domain: 'default',
      groups: ['default'],
      roles: ['database', 'database-leader'],
      assignableRoles: ['control-plane', 'ovn-chassis'],
      config: { a: '1', b: '2' },
      ...overrides,
    },
    snapshot,
  ),
});

it('sends only the changed fields of an edit', () => {
  const edit = editOf();
  const values = initialValues(edit.fields);
  expect(toAction(edit, values)).toBeNull();
  expect(toAction(edit, { ...values, description: 'Rack 7' })).toEqual({
    ...edit.preset,
    description: 'Rack 7',
  });
  expect(toAction(edit, { ...values, config: 'a=1\nc=x=y' })).toEqual({
    ...edit.preset,
    config: { b: null, c: 'x=y' },
  });
});

it('offers the assignable roles and no database role', () => {
  expect(editOf().fields.find(({ name }) => name === 'roles')).toMatchObject({
    initial: [],
    options: ['control-plane', 'ovn-chassis'],
  });
});

it('has no config field for a group', () => {
  const fields = editFields({ etag: 'a', description: '', members: [], config: { a: '1' } }, snapshot);
  expect(fields.map(({ name }) => name)).toEqual(['description', 'members']);
});

it('preserves both the user’s changes and a concurrent edit after a reload', () => {
  const before = editOf();
  const after = editOf({
    description: 'Theirs',
    groups: ['default', 'ssd'],
    config: { a: '1', b: '2', theirs: '3' },
  });
  const mine = { ...initialValues(before.fields), failure_domain: 'mine', groups: ['gpu'], config: 'a=9' };
  expect(toAction(after, rebaseValues(mine, before.fields, after.fields))).toEqual({
    ...after.preset,
    failure_domain: 'mine',
    groups: ['gpu', 'ssd'],
    config: { a: '9', b: null },
  });
});
