/** The Zod schemas from which options are declared. Every scalar arrives as a string. */

import { z } from 'zod';
import { DURATION, type Parser, oneOf, parseBoolean, parseDuration, parseString } from '../values.ts';

/** A form of a value that editors accept: a pattern without flags, or a JSON Schema. */
type EditorForm = RegExp | object;

export const scalar = z.string().trim().min(1, { abort: true });
export const optionalScalar = scalar.optional();

/** Reports an invalid value. `path` is relative to the schema that is being checked. */
export function reject(
  context: z.RefinementCtx,
  what: string,
  remedy: string,
  ...path: PropertyKey[]
): never {
  context.addIssue({ code: 'custom', message: what, params: { remedy }, path, continue: true });
  return z.NEVER;
}

/** A single value. Without `forms`, editors accept any text. They always accept a `${VARIABLE}`. */
export function scalarOf<T>(parse: Parser<T>, ...forms: EditorForm[]): z.ZodType<T, string> {
  const schema = scalar.transform((text, context) => {
    const parsed = parse(text);
    return parsed.ok ? parsed.value : reject(context, parsed.what, parsed.remedy);
  });
  if (forms.length === 0) return schema;
  // Editors show this instead of the pattern.
  const empty = parse('');
  const patternErrorMessage = empty.ok ? undefined : `Invalid value: ${empty.remedy}.`;
  const anyOf = [...forms, /\$\{\w+\}/].map((form) =>
    form instanceof RegExp ? { type: 'string', pattern: form.source, patternErrorMessage } : form,
  );
  return schema.meta({ anyOf });
}

/** `ifEmpty` is the remedy for an empty list. An item may end in a comma, a habit from other formats. */
export function listOf<T>(
  parse: Parser<T>,
  ifEmpty: string,
  choices?: readonly string[],
): z.ZodType<T[], string[]> {
  const forms = choices === undefined ? [] : [{ enum: choices }, anyCase(...choices), /,$/];
  return z.array(scalarOf((text) => parse(text.replace(/,$/, '')), ...forms)).min(1, ifEmpty);
}

/** Accepts a single value in place of a list with one item. */
export const orSingle = <T>(list: z.ZodType<T>): z.ZodType<T> =>
  z
    .preprocess((value) => (typeof value === 'string' ? [value] : value), list)
    .meta({ type: ['array', 'string', 'number'] });

export const choice = <T extends string>(known: readonly T[], what: string): z.ZodType<T, string> =>
  scalarOf(oneOf(known, what), { enum: known }, anyCase(...known));

export const duration = (minMs: number, maxMs: number): z.ZodType<number, string> =>
  scalarOf((text) => parseDuration(text, minMs, maxMs), DURATION);

/** JSON Schema has no flag for ignoring case. */
export const anyCase = (...words: string[]): RegExp =>
  new RegExp(`^(${words.join('|').replaceAll(/\w/g, (letter) => `[${letter}${letter.toUpperCase()}]`)})$`);

export const flag = scalarOf(parseBoolean, { enum: [true, false] }, anyCase('true', 'false'))
  .default(false)
  .meta({ default: false });

export const NO_NAME = 'list a name, or remove the line';
export const names = listOf(parseString, NO_NAME);
