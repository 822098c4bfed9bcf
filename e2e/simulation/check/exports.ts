/** Reads the exports of each incident, and of ranges that cut through outages. All times are those of Rollcall's clock. */

import { hash } from 'node:crypto';
import type { ActivityRow } from '#core/wire/activity.ts';
import type { Digest } from '#core/wire/digest.ts';
import type { Incident } from '#core/wire/incident.ts';
import type { InstanceSpans } from '#core/wire/instance-history.ts';
import type { ReviewResponse } from '#core/wire/review.ts';
import type { ExportResponse } from '#features/review/wire/export.ts';
import { type Api, CLUSTER } from '../checker.ts';
import type { Span } from './spans.ts';
import { CLUSTER_PATH, readAsStated } from './views.ts';

/** `page` is what an incident's page shows. */
export type Exports = { json: ExportResponse; markdown: string; csv: string; page: ReviewResponse };

/** A count of the digest, with the rows that its link opens and their entries. */
export type DigestCount = { text: string; rows: ActivityRow[]; entries: ActivityRow[] };

export type AllExports = {
  timeline: InstanceSpans;
  whole: Exports;
  /** The ranges before and after each cut. */
  halves: [Exports, Exports][];
  incidents: Exports[];
  /** The digests at the end of the run and at each cut, with the exports of the run until then. */
  digests: { digest: Digest; counts: DigestCount[]; range: Exports }[];
};

const MAX_CUT_OUTAGES = 2;

const queryOf = ({ fromMs, toMs }: Span): string =>
  `from=${new Date(fromMs).toISOString()}&to=${new Date(toMs).toISOString()}`;

async function readExports(api: Api, query: string): Promise<Exports> {
  const file = (format: string): Promise<string> =>
    readAsStated(api, `${CLUSTER_PATH}/export?format=${format}&${query}`);
  return {
    json: JSON.parse(await file('json')),
    markdown: await file('md'),
    csv: await file('csv'),
    page: JSON.parse(await readAsStated(api, `${CLUSTER_PATH}/review?${query}`)),
  };
}

async function readCounts(api: Api, { happened }: Digest): Promise<DigestCount[]> {
  const counts: DigestCount[] = [];
  for (const { text, path = '' } of happened.notes.flat()) {
    const [page = '', query = ''] = path.split('?');
    if (!page.endsWith('/activity') || query.includes('kind=routine')) continue;
    const read = async (unfold: string): Promise<ActivityRow[]> =>
      JSON.parse(
        await readAsStated(api, `/api/activity?cluster=${CLUSTER}&limit=all&unfold=${unfold}&${query}`),
      ).rows;
    counts.push({ text, rows: await read('none'), entries: await read('groups') });
  }
  return counts;
}

/** The same seed has the same spans, so it gets the same cuts. */
function randomTimeIn({ fromMs, toMs }: Span): number {
  const share = hash('sha256', String(toMs - fromMs), 'buffer').readUInt16BE() / 2 ** 16;
  return Math.floor(fromMs + 1 + share * (toMs - fromMs - 2));
}

export async function readAllExports(
  api: Api,
  run: Span,
  incidents: readonly Incident[],
): Promise<AllExports> {
  const timeline: InstanceSpans = JSON.parse(
    await readAsStated(api, `${CLUSTER_PATH}/instance-spans?${queryOf(run)}`),
  );
  const down = timeline.instances.flatMap(({ spans }) =>
    spans.filter(({ condition }) => condition === 'down'),
  );
  const long = down.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs)).slice(0, MAX_CUT_OUTAGES);
  const all: AllExports = {
    timeline,
    whole: await readExports(api, queryOf(run)),
    halves: [],
    incidents: [],
    digests: [],
  };
  for (const atMs of new Set([run, ...long].map(randomTimeIn)))
    all.halves.push([
      await readExports(api, queryOf({ ...run, toMs: atMs })),
      await readExports(api, queryOf({ ...run, fromMs: atMs })),
    ]);
  for (const { id } of incidents) all.incidents.push(await readExports(api, `incident=${id}`));
  for (const range of [all.whole, ...all.halves.map(([before]) => before)]) {
    const path = `/api/digest?cluster=${CLUSTER}&days=1&at=${new Date(range.json.toMs).toISOString()}`;
    const digest: Digest = JSON.parse(await readAsStated(api, path));
    all.digests.push({ digest, counts: await readCounts(api, digest), range });
  }
  return all;
}
