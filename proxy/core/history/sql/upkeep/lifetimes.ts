/** Groups the stored records of instances into lifetimes, because a name can be reused and an instance can move. */

import { sql } from 'kysely';
import * as z from 'zod/mini';
import { MINUTE_MS } from '#core/domain/time.ts';
import { instanceName, memberOfInstanceKind } from '#core/history/facts.ts';
import { InstanceProblemFact } from '#core/history/stored/instance-problem.ts';
import { InstanceFact } from '#core/history/stored/instance.ts';
import { ProblemFact } from '#core/history/stored/problem.ts';
import { parseJson } from '#core/history/stored/read.ts';
import { Since } from '#core/wire/since.ts';
import { slices } from '../slices.ts';
import type { Sql } from '../tables.ts';

/** Events can precede the first reading of an instance, or follow its last one, by this much. */
export const EVENT_MARGIN_MS = 5 * MINUTE_MS;

export type TimeRange = { fromMs: number; toMs: number };

/**
 * The records of one entity up to and including a deletion, or up to the next episode, which can belong to a new
 * instance with the same name. Without either, `toMs` is Infinity.
 */
export type RecordRun = {
  entity: number;
  kind: string;
  name: string;
  fromMs: number;
  toMs: number;
  ids: number[];
  values: unknown[];
  /** The run that has no deletion of its own, because this one took its place. */
  replaces: RecordRun | undefined;
};

/** One instance from its creation to its deletion. `name` is `PROJECT/NAME`. */
export type Lifetime = { name: string; fromMs: number; toMs: number; runs: RecordRun[] };

export const Identity = z.pick(InstanceFact, { createdAtMs: true, formerly: true });

const Episode = z.partial(
  z.object({
    noticedAtMs: z.number(),
    seenAtMs: z.number(),
    since: Since,
    createdAtMs: z.nullable(z.number()),
  }),
);

/** Returns the time that identifies a stop or a problem. Their records outlast the instance by up to several minutes. */
function episodeOf(kind: string, value: unknown): number | null | undefined {
  if (memberOfInstanceKind(kind) !== null) return undefined;
  const { noticedAtMs, seenAtMs, since, createdAtMs } = Episode.safeParse(value).data ?? {};
  return noticedAtMs ?? seenAtMs ?? since?.atMs ?? createdAtMs;
}

const ProblemSubject = z.pick(ProblemFact, { subject: true });

/** Returns the `PROJECT/NAME` of the instance that a version of a problem is about, or null for another subject. */
export function instanceOfProblem(value: unknown): string | null {
  const { kind, name, project = 'default' } = ProblemSubject.safeParse(value).data?.subject ?? {};
  return kind === 'instance' && name ? instanceName({ project, name }) : null;
}

/** Whether the records describe a problem that changed the verdict, unlike a notice. */
export const isFault = ({ kind, values }: RecordRun): boolean =>
  values.some((value) =>
    kind === 'problem'
      ? ProblemFact.safeParse(value).data?.level !== 'notice'
      : kind === 'instance-problem' && InstanceProblemFact.safeParse(value).data?.watched !== false,
  );

type FactRow = {
  id: number;
  entity: number;
  kind: string;
  name: string;
  from_ms: number;
  value: string | null;
};

/** Returns the lifetimes of each name, as far as the range shows them. */
export async function readLifetimes(
  db: Sql,
  cluster: string,
  names: readonly string[],
  { fromMs, toMs }: TimeRange,
): Promise<Map<string, Lifetime[]>> {
  if (names.length === 0) return new Map();
  const facts = db
    .selectFrom('entities')
    .innerJoin('facts', 'facts.entity', 'entities.id')
    .select(['facts.id', 'entity', 'kind', 'name', 'from_ms', 'value'])
    .where('cluster', '=', cluster)
    .where('from_ms', '<=', toMs)
    .where(
      'from_ms',
      '>=',
      sql<number>`coalesce((select max(holding.from_ms) from facts as holding
        where holding.entity = entities.id and holding.from_ms <= ${fromMs}), 0)`,
    )
    .orderBy('from_ms');
  // A problem is stored under its key, so only its value names the instance.
  const problemRows = await facts
    .where('kind', '=', 'problem')
    .where('first_ms', '<=', toMs)
    .where('last_ms', '>=', fromMs)
    .execute();
  const problems = Map.groupBy(runsOf(problemRows), ({ values }) => instanceOfProblem(values[0]));
  const lifetimes = new Map<string, Lifetime[]>();
  for (const some of slices(names)) {
    const rows = await facts.where('name', 'in', some).where('kind', '<>', 'problem').execute();
    for (const [name, own] of Map.groupBy(runsOf(rows), (run) => run.name))
      lifetimes.set(name, lifetimesOf(name, [...own, ...(problems.get(name) ?? [])]));
  }
  return lifetimes;
}

function runsOf(rows: readonly FactRow[]): RecordRun[] {
  const runs: RecordRun[] = [];
  const open = new Map<number, RecordRun>();
  for (const { id, entity, kind, name, from_ms: atMs, value: text } of rows) {
    const current = open.get(entity);
    const value = text === null ? null : parseJson(text);
    if (text === null) {
      current?.ids.push(id);
      open.delete(entity);
    } else if (current !== undefined && episodeOf(kind, current.values[0]) === episodeOf(kind, value)) {
      current.ids.push(id);
      current.values.push(value);
      continue;
    } else {
      const run = {
        entity,
        kind,
        name,
        fromMs: atMs,
        toMs: Infinity,
        ids: [id],
        values: [value],
        replaces: current,
      };
      runs.push(run);
      open.set(entity, run);
    }
    if (current !== undefined) current.toMs = atMs;
  }
  return runs;
}

const isListing = ({ kind }: RecordRun): boolean => memberOfInstanceKind(kind) !== null;

function lifetimesOf(name: string, runs: readonly RecordRun[]): Lifetime[] {
  const lifetimes: Lifetime[] = [];
  for (const run of runs.filter(isListing)) {
    // The creation time tells an old instance that was recorded only briefly, and one that returned to the list.
    const createdAtMs = Identity.safeParse(run.values[0]).data?.createdAtMs ?? run.fromMs;
    const fromMs = Math.min(run.fromMs, createdAtMs);
    const previous = lifetimes.at(-1);
    if (previous === undefined || fromMs > previous.toMs) {
      lifetimes.push({ name, fromMs, toMs: run.toMs, runs: [run] });
      continue;
    }
    previous.fromMs = Math.min(previous.fromMs, fromMs);
    previous.toMs = Math.max(previous.toMs, run.toMs);
    previous.runs.push(run);
  }
  for (const run of runs) if (!isListing(run)) lifetimeAt(lifetimes, run.fromMs)?.runs.push(run);
  return lifetimes;
}

/** Returns the lifetime to which something that happened at `atMs` belongs. */
export function lifetimeAt(lifetimes: readonly Lifetime[], atMs: number): Lifetime | undefined {
  const distance = ({ fromMs, toMs }: Lifetime): number => Math.max(0, fromMs - atMs, atMs - toMs);
  return lifetimes
    .filter((each) => distance(each) <= EVENT_MARGIN_MS)
    .toSorted((a, b) => distance(a) - distance(b))[0];
}
