import { expect, it } from 'vitest';
import { z } from 'zod';
import { makeApp } from '../testing/app.ts';
import { makeDist } from '../testing/dist.ts';
import { readReleased } from '../testing/released.ts';

const Schema = z.looseObject({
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

/** By place, such as `get /api/clusters answers 200 application/json .clusters[].name`: what is said of the value there. */
type Places = Map<string, Set<string>>;

function say(places: Places, place: string, ...said: string[]): void {
  places.set(place, new Set([...(places.get(place) ?? []), ...said]));
}

function addSchema(places: Places, place: string, schema: Schema): void {
  const { type = [], enum: values, required, properties, additionalProperties, ...rest } = schema;
  const { items, prefixItems, anyOf, ...limits } = rest;
  say(places, place, ...[type].flat());
  for (const [name, limit] of Object.entries(limits)) say(places, place, `${name} ${JSON.stringify(limit)}`);
  for (const value of values ?? []) say(places, `${place} = ${JSON.stringify(value)}`);
  for (const [name, property] of Object.entries(properties ?? {})) {
    addSchema(places, `${place}.${name}`, property);
    if (required?.includes(name) === true) say(places, `${place}.${name}`, 'required');
  }
  if (additionalProperties !== undefined) addSchema(places, `${place}.*`, additionalProperties);
  if (items !== undefined && items !== false) addSchema(places, `${place}[]`, items);
  for (const [index, item] of (prefixItems ?? []).entries()) addSchema(places, `${place}[${index}]`, item);
  for (const one of anyOf ?? []) addSchema(places, place, one);
}

function placesOf(document: unknown): Places {
  const places: Places = new Map();
  const addContent = (place: string, content: z.infer<typeof Content> = {}): void => {
    for (const [type, { schema }] of Object.entries(content)) addSchema(places, `${place} ${type} `, schema);
  };
  for (const [path, methods] of Object.entries(Document.parse(document).paths)) {
    for (const [method, { parameters, requestBody, responses }] of Object.entries(methods)) {
      const operation = `${method} ${path}`;
      say(places, operation);
      for (const { in: where, name, required, schema } of parameters ?? []) {
        addSchema(places, `${operation} takes ${where} ${name}`, schema);
        if (required) say(places, `${operation} takes ${where} ${name}`, 'required');
      }
      addContent(`${operation} takes`, requestBody?.content);
      for (const [status, { content }] of Object.entries(responses)) {
        say(places, `${operation} answers ${status}`);
        addContent(`${operation} answers ${status}`, content);
      }
    }
  }
  return places;
}

/** Null where the cluster gives an impossible number: the released version then gave nothing of the member's state. */
const UNKNOWN_SINCE = /\.state\.value\.sysinfo\.\w+$/;

/** What would break a program that was written for `then`. Something new does only where it has to be sent. */
function brokenPromises(then: Places, now: Places): string[] {
  const changed = [...then].flatMap(([place, said]) => {
    const says = now.get(place);
    if (says === undefined) return [`${place}: gone`];
    const unknown = UNKNOWN_SINCE.test(place) ? 'null' : undefined;
    const [was, is] = [said, says].map((each) =>
      [...each]
        .filter((word) => word !== unknown)
        .toSorted()
        .join(', '),
    );
    return was === is ? [] : [`${place}: was ${was}; is ${is}`];
  });
  const demanded = [...now].flatMap(([place, says]) => {
    const [operation = '', takes] = place.split(' takes ');
    const isNew = takes !== undefined && then.has(operation) && !then.has(place);
    return isNew && says.has('required') ? [`${place}: has to be sent now`] : [];
  });
  return [...changed, ...demanded];
}

const released = () => placesOf(JSON.parse(readReleased('openapi.json').toString()));

it('the API keeps all that the released version had', async () => {
  const dist = await makeDist();
  const app = await makeApp({ staticDir: dist.dir });
  const now = placesOf((await app.inject('/api/openapi.json')).json());
  await app.close();
  await dist.remove();
  expect(brokenPromises(released(), now)).toEqual([]);
});

it('what is gone, changed or demanded would be told', () => {
  const now = released();
  const cluster = 'get /api/clusters/{cluster}';
  now.delete(`${cluster} takes query at`);
  now.set(`${cluster} takes query since`, new Set(['string', 'required']));
  now.set(`${cluster} answers 200 application/json .seq`, new Set(['string', 'required']));
  now.set(`${cluster} answers 200 application/json .more`, new Set(['string', 'required']));
  expect(brokenPromises(released(), now)).toEqual([
    `${cluster} takes query at: gone`,
    `${cluster} answers 200 application/json .seq: was number, required; is required, string`,
    `${cluster} takes query since: has to be sent now`,
  ]);
});
