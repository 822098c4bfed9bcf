import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod/mini';

/** Returns one line for each field, with what a row may contain there. */
function fieldsOf(schema: z.core.JSONSchema._JSONSchema, path: string): [string, string][] {
  if (typeof schema === 'boolean') return [[path, 'any']];
  const { properties, required = [], items, prefixItems, anyOf, oneOf, additionalProperties, type } = schema;
  const variants = anyOf ?? oneOf;
  const values = schema.enum ?? (schema.const === undefined ? undefined : [schema.const]);
  if (variants) return variants.flatMap((each) => fieldsOf(each, path));
  if (prefixItems)
    return [
      ...prefixItems.flatMap((each, index) => fieldsOf(each, `${path}[${index}]`)),
      ...(items ? [items].flat().flatMap((each) => fieldsOf(each, `${path}[...]`)) : []),
    ];
  if (items) return [items].flat().flatMap((each) => fieldsOf(each, `${path}[]`));
  if (type !== 'object') return [[path, values?.join(' ') ?? String(type ?? 'any')]];
  return [
    ...Object.entries(properties ?? {}).flatMap(([name, field]) =>
      fieldsOf(field, `${path}.${name}${required.includes(name) ? '' : '?'}`),
    ),
    ...(additionalProperties ? fieldsOf(additionalProperties, `${path}.*`) : []),
  ];
}

test('a longer tuple changes the description of a format', () => {
  const describe = (schema: z.ZodMiniType) => fieldsOf(z.toJSONSchema(schema), 'Row');
  expect(describe(z.tuple([z.string(), z.number()]))).toEqual([
    ['Row[0]', 'string'],
    ['Row[1]', 'number'],
  ]);
  expect(describe(z.tuple([z.string()]))).toEqual([['Row[0]', 'string']]);
});

async function storedSchemas(): Promise<[string, z.core.$ZodType][]> {
  const files = readdirSync(import.meta.dirname).filter((file) => /^[a-z-]+\.ts$/.test(file));
  const schemas: [string, z.core.$ZodType][] = [];
  for (const file of files.toSorted())
    for (const [name, schema] of Object.entries(await import(join(import.meta.dirname, file))))
      if (schema instanceof z.core.$ZodType) schemas.push([name, schema]);
  return schemas;
}

// Old rows must stay readable. Update the snapshot only for a new optional field or a new value.
test('the stored format changes only on purpose', async () => {
  const lines = [];
  for (const [name, schema] of await storedSchemas()) {
    const fields = fieldsOf(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }), name);
    for (const [path, types] of Map.groupBy(fields, ([each]) => each))
      lines.push(`${path}: ${[...new Set(types.map(([, type]) => type))].join(' | ')}`);
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('format.txt');
});

function replacesInvalidValues(schema: z.core.$ZodType): boolean {
  let hasCatch = false;
  z.toJSONSchema(schema, {
    io: 'input',
    unrepresentable: 'any',
    override: ({ zodSchema }) => void (hasCatch ||= zodSchema instanceof z.core.$ZodCatch),
  });
  return hasCatch;
}

test('no stored schema hides a damaged row by replacing an invalid value', async () => {
  expect(replacesInvalidValues(z.object({ list: z.array(z.catch(z.string(), '')) }))).toBe(true);
  const replacing = (await storedSchemas()).filter(([, schema]) => replacesInvalidValues(schema));
  expect(replacing.map(([name]) => name)).toEqual([]);
});
