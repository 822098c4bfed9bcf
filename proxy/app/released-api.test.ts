import { beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { makeApp } from '../testing/app.ts';
import { makeDist } from '../testing/dist.ts';
import { readPinned } from '../testing/released.ts';

const Schema = z.looseObject({
  description: z.string().optional(),
  type: z.union([z.string(), z.array(z.string())]).optional(),
  enum: z.array(z.json()).optional(),
  required: z.array(z.string()).optional(),
  get properties() {
    return z.record(z.string(), Schema).optional();
  },
  get additionalProperties() {
    return Schema.optional();
  },
  get items() {
    return z.union([z.literal(false), Schema]).optional();
  },
  get prefixItems() {
    return z.array(Schema).optional();
  },
  get oneOf() {
    return z.array(Schema).optional();
  },
  get anyOf() {
    return z.array(Schema).optional();
  },
});
type Schema = z.infer<typeof Schema>;

const Content = z.record(z.string(), z.object({ schema: Schema }));
const Parameter = z.object({ in: z.string(), name: z.string(), required: z.boolean(), schema: Schema });
const Operation = z.object({
  parameters: z.array(Parameter).optional(),
  requestBody: z.object({ content: Content }).optional(),
  responses: z.record(z.string(), z.object({ content: Content.optional() })),
});
const Document = z.object({ paths: z.record(z.string(), z.record(z.string(), Operation)) });

/** The constraints on each value, by a path such as `get /api/clusters answers 200 application/json .clusters[].name`. */
type Constraints = Map<string, Set<string>>;

function addConstraints(constraints: Constraints, place: string, ...rules: string[]): void {
  constraints.set(place, new Set([...(constraints.get(place) ?? []), ...rules]));
}

/** Rewording a description is not a breaking change. A property named `description` has an object as its schema, so it is kept. */
const withoutDescriptions = (key: string, value: unknown): unknown =>
  key === 'description' && typeof value === 'string' ? undefined : value;

function addSchema(constraints: Constraints, place: string, schema: Schema): void {
  const { type = [], enum: values, required, properties, additionalProperties, ...rest } = schema;
  const { items, prefixItems, anyOf, oneOf, description: _description, ...limits } = rest;
  addConstraints(constraints, place, ...[type].flat());
  for (const [name, limit] of Object.entries(limits))
    addConstraints(constraints, place, `${name} ${JSON.stringify(limit, withoutDescriptions)}`);
  for (const value of values ?? []) addConstraints(constraints, `${place} = ${JSON.stringify(value)}`);
  for (const [name, property] of Object.entries(properties ?? {})) {
    addSchema(constraints, `${place}.${name}`, property);
    if (required?.includes(name) === true) addConstraints(constraints, `${place}.${name}`, 'required');
  }
  if (additionalProperties !== undefined) addSchema(constraints, `${place}.*`, additionalProperties);
  if (items !== undefined && items !== false) addSchema(constraints, `${place}[]`, items);
  for (const [index, item] of (prefixItems ?? []).entries())
    addSchema(constraints, `${place}[${index}]`, item);
  // Variants of a discriminated union are matched by their `kind`, so that new ones can be added in any position.
  for (const [index, variant] of (oneOf ?? []).entries())
    addSchema(
      constraints,
      `${place}<${JSON.stringify(variant.properties?.['kind']?.enum?.[0] ?? index)}>`,
      variant,
    );
  for (const one of anyOf ?? []) addSchema(constraints, place, one);
}

function constraintsOf(document: unknown): Constraints {
  const constraints: Constraints = new Map();
  const addContent = (place: string, content: z.infer<typeof Content> = {}): void => {
    for (const [type, { schema }] of Object.entries(content))
      addSchema(constraints, `${place} ${type} `, schema);
  };
  for (const [path, methods] of Object.entries(Document.parse(document).paths)) {
    for (const [method, { parameters, requestBody, responses }] of Object.entries(methods)) {
      const operation = `${method} ${path}`;
      addConstraints(constraints, operation);
      for (const { in: where, name, required, schema } of parameters ?? []) {
        addSchema(constraints, `${operation} takes ${where} ${name}`, schema);
        if (required) addConstraints(constraints, `${operation} takes ${where} ${name}`, 'required');
      }
      addContent(`${operation} takes`, requestBody?.content);
      for (const [status, { content }] of Object.entries(responses)) {
        addConstraints(constraints, `${operation} answers ${status}`);
        addContent(`${operation} answers ${status}`, content);
      }
    }
  }
  return constraints;
}

/** Lists the changes that would break a client written for `then`. An addition breaks it only if it is a required input. */
function breakingChanges(then: Constraints, now: Constraints): string[] {
  const changed = [...then].flatMap(([place, rules]) => {
    const currentRules = now.get(place);
    if (currentRules === undefined) return [`${place}: gone`];
    // A client can still send an input that has become optional.
    const isOptionalInput = place.includes(' takes ') && !currentRules.has('required');
    const [was, is] = [rules, currentRules].map((each) =>
      [...each]
        .filter((word) => !(isOptionalInput && word === 'required'))
        .toSorted()
        .join(', '),
    );
    return was === is ? [] : [`${place}: was ${was}; is ${is}`];
  });
  const demanded = [...now].flatMap(([place, currentRules]) => {
    const [operation = '', takes] = place.split(' takes ');
    const isNew = takes !== undefined && then.has(operation) && !then.has(place);
    const variant = /^.*>/.exec(place)?.[0];
    if (variant !== undefined && !then.has(variant)) return [];
    // Old clients do not send a new object at all. If the object is required, it is reported itself.
    const parent = place.replace(/\.\w+$/, '');
    if (parent !== place && !parent.endsWith(' ') && !then.has(parent)) return [];
    return isNew && currentRules.has('required') ? [`${place}: has to be sent now`] : [];
  });
  return [...changed, ...demanded];
}

const released = () => constraintsOf(JSON.parse(readPinned('openapi.json')));

let current: ReturnType<typeof constraintsOf>;
beforeAll(async () => {
  const dist = await makeDist();
  const app = await makeApp({ staticDir: dist.dir });
  current = constraintsOf((await app.inject('/api/openapi.json')).json());
  await app.close();
  await dist.remove();
});

it('the API is compatible with the last release', () => {
  expect(breakingChanges(released(), current)).toEqual([]);
});

it('detects removed, changed and newly required fields', () => {
  const now = released();
  const cluster = 'get /api/clusters/{cluster}';
  now.delete(`${cluster} takes query at`);
  now.set(`${cluster} takes query since`, new Set(['string', 'required']));
  now.set(`${cluster} answers 200 application/json .seq`, new Set(['string', 'required']));
  now.set(`${cluster} answers 200 application/json .more`, new Set(['string', 'required']));
  expect(breakingChanges(released(), now)).toEqual([
    `${cluster} takes query at: gone`,
    `${cluster} answers 200 application/json .seq: was number, required; is required, string`,
    `${cluster} takes query since: has to be sent now`,
  ]);
});
