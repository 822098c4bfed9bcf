/** Requests every GET route of the OpenAPI document: with its defaults, with its longest range and at a past time. */

import { get } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import { SECOND_MS } from '#core/domain/time.ts';
import { CLUSTER_KEY, type RollcallActor } from '../actors/rollcall.ts';
import { SITE_MEMBER } from '../actors/simulated-site.ts';
import { MONTH_MS, SHARING_MEMBER } from '../actors/usage-history.ts';
import type { Omission, Part, Visit } from './part.ts';
import { fillPath } from './paths.ts';
import { type Target, readJson } from './target.ts';

const Choices = z.object({ enum: z.optional(z.array(z.unknown())) });
const Parameter = z.object({
  name: z.string(),
  required: z.optional(z.boolean()),
  schema: z.extend(Choices, { anyOf: z.optional(z.array(Choices)) }),
});
type Parameter = z.infer<typeof Parameter>;
const Operation = z.object({ parameters: z._default(z.array(Parameter), []) });
const OpenApi = z.object({ paths: z.record(z.string(), z.object({ get: z.optional(Operation) })) });

type Query = Record<string, string>;
type Variant = { label: string; query: Query; names?: Query };

/** What these routes need for a useful response, although their schemas do not require it. */
const QUERIES: Readonly<Record<string, Query>> = {
  '/api/stream': { cluster: CLUSTER_KEY, once: '1' },
  '/api/search': { text: 'server' },
  '/api/clusters/{cluster}/instance-matches': { filter: 'user.team=billing' },
  '/api/clusters/{cluster}/resilience/scenario': { member: SITE_MEMBER },
};

const PROBE_INTERVAL_MS = 100;
/** Repeats continue up to this time and count, because the kernel counts CPU time in steps of 10 ms. */
const REPEAT_MS = 300;
const MAX_REPEATS = 5;
/** Repeating slower requests would nearly double the length of a run. */
const MAX_REPEATED_S = 3;

function variantsOf(
  pattern: string,
  parameters: readonly Parameter[],
  { names, pastMs, monthEndMs }: Target,
): Variant[] {
  const find = (name: string): Parameter | undefined => parameters.find((each) => each.name === name);
  const incident = { incident: names['incidents/id'] ?? '' };
  const [from = '', to = '', at = ''] = [Date.now() - MONTH_MS, Date.now(), pastMs].map((ms) =>
    new Date(ms).toISOString(),
  );
  const range = find('range')?.schema;
  const longest = String((range?.enum ?? range?.anyOf?.[0]?.enum)?.at(-1));
  const month = { range: 'month', at: new Date(monthEndMs).toISOString() };
  const poolVariants = [
    { label: 'local pool, range=month', query: month },
    { label: 'shared pool, range=month', query: month, names: { member: SHARING_MEMBER } },
  ];
  const variants: (Variant | false | undefined)[] = [
    { label: '', query: {} },
    range && { label: `range=${longest}`, query: { range: longest } },
    find('all') && { label: 'all instances, range=month', query: { range: 'month', all: 'true' } },
    find('from') && { label: '30 days', query: { from, to } },
    find('days') && { label: '30 days', query: { days: '30' } },
    find('at') && { label: 'past', query: { at } },
    find('incident')?.required === false && { label: 'incident', query: incident },
    ...(pattern.endsWith('{member}/storage') ? poolVariants : []),
  ];
  const always = { ...QUERIES[pattern], ...(find('incident')?.required && incident) };
  return variants.flatMap((each) => (each ? { ...each, query: { ...always, ...each.query } } : []));
}

/** `fetch` would decompress the body, which hides its size on the wire. */
const request = (url: string): Promise<{ status: number; body: Buffer }> =>
  new Promise((resolve, reject) => {
    get(url, { headers: { 'accept-encoding': 'gzip, br' } }, (response) =>
      resolve(buffer(response).then((body) => ({ status: response.statusCode ?? 0, body }))),
    ).on('error', reject);
  });

/** Notes come from the store, so such a request waits for both threads. */
async function longestWaitDuring({ url }: RollcallActor, work: Promise<unknown>): Promise<number> {
  const done = work.then(() => true);
  let longestMs = 0;
  while (!(await Promise.race([done, sleep(PROBE_INTERVAL_MS, false)]))) {
    const startMs = performance.now();
    await request(`${url}/api/clusters/${CLUSTER_KEY}/notes`);
    longestMs = Math.max(longestMs, performance.now() - startMs);
  }
  return longestMs / SECOND_MS;
}

async function repeatedCpuS({ cpuSeconds }: RollcallActor, url: string): Promise<number> {
  const [startMs, startS] = [performance.now(), cpuSeconds()];
  let count = 0;
  for (; count < MAX_REPEATS && performance.now() - startMs < REPEAT_MS; count += 1) await request(url);
  return (cpuSeconds() - startS) / count;
}

async function visit(rollcall: RollcallActor, name: string, url: string): Promise<Visit | Omission> {
  const [startMs, startS] = [performance.now(), rollcall.cpuSeconds()];
  const first = request(url);
  const waitS = await longestWaitDuring(rollcall, first);
  const { status, body } = await first;
  if (status >= 400)
    return { name, reason: `HTTP ${status}: ${body.toString().slice(0, 200)}`, isFailure: status >= 500 };
  const [firstEndMs, firstS] = [performance.now(), rollcall.cpuSeconds() - startS];
  const costs = {
    'CPU s': firstS,
    'CPU s, repeated': firstS > MAX_REPEATED_S ? NaN : await repeatedCpuS(rollcall, url),
    'elapsed s': (firstEndMs - startMs) / SECOND_MS,
    'others wait s': waitS,
    kB: body.length / 1000,
  };
  return { name, costs };
}

export const routes: Part = {
  sortedBy: 'CPU s',
  async *visitAll({ target, isSelected }) {
    const { rollcall } = target;
    const { paths } = OpenApi.parse(await readJson(`${rollcall.url}/api/openapi.json`));
    for (const [pattern, { get: operation }] of Object.entries(paths)) {
      if (operation === undefined) continue;
      for (const { label, query, names } of variantsOf(pattern, operation.parameters, target)) {
        const name = label === '' ? pattern : `${pattern} (${label})`;
        if (!isSelected(name)) continue;
        const filled = fillPath(pattern, { ...target.names, ...names });
        yield 'reason' in filled
          ? { name, ...filled }
          : await visit(
              rollcall,
              name,
              `${rollcall.url}${filled.path}?${new URLSearchParams(query).toString()}`,
            );
      }
    }
  },
};
