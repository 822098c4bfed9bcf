/** Converts between form values and actions. */

import * as z from 'zod/mini';
import { Action } from '~wire/action.ts';
import type { Field, Offer } from '../offers/offer.ts';
import { diffConfig, patchConfig } from './config-lines.ts';

export type FieldValue = Field['initial'];
export type FormValues = Readonly<Record<string, FieldValue>>;

export const isEdit = ({ preset }: Offer): boolean =>
  preset.kind === 'edit-member' || preset.kind === 'edit-group';

export const initialValues = (fields: readonly Field[]): FormValues =>
  Object.fromEntries(fields.map(({ name, initial }) => [name, initial]));

export const asNames = (value: FieldValue | undefined): readonly string[] =>
  typeof value === 'object' ? value : [];

function isChanged(field: Field, values: FormValues): boolean {
  const value = values[field.name];
  if (field.type !== 'names') return value !== field.initial;
  const names = asNames(value);
  return names.length !== field.initial.length || names.some((name) => !field.initial.includes(name));
}

/**
 * Builds the action from the form values. An edit includes only the changed fields. Returns null if the form
 * is incomplete or an edit has no changes.
 */
export function toAction(offer: Offer, values: FormValues): Action | null {
  const fields = isEdit(offer) ? offer.fields.filter((field) => isChanged(field, values)) : offer.fields;
  if (isEdit(offer) && fields.length === 0) return null;
  const entries = fields.map(({ type, name, initial }) => [
    name,
    type === 'config' ? diffConfig(initial, String(values[name])) : values[name],
  ]);
  const parsed = z.safeParse(Action, { ...offer.preset, ...Object.fromEntries(entries) });
  return parsed.success ? parsed.data : null;
}

/** Reapplies the user's changes on top of reloaded settings, so that saving does not undo a concurrent edit. */
export function rebaseValues(
  values: FormValues,
  oldFields: readonly Field[],
  newFields: readonly Field[],
): FormValues {
  const rebase = (field: Field): FieldValue => {
    const old = oldFields.find(({ name }) => name === field.name);
    const value = values[field.name];
    if (old === undefined || value === undefined || !isChanged(old, values)) return field.initial;
    if (field.type === 'config')
      return patchConfig(field.initial, diffConfig(String(old.initial), String(value)));
    if (field.type !== 'names') return value;
    const [before, after] = [asNames(old.initial), asNames(value)];
    return field.options.filter((name) =>
      before.includes(name) === after.includes(name) ? field.initial.includes(name) : after.includes(name),
    );
  };
  return Object.fromEntries(newFields.map((field) => [field.name, rebase(field)]));
}
