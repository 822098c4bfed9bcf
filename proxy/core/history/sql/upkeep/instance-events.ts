/** Reads the stored events, operations and changes that concern instances, and tells which instances those are. */

import * as z from 'zod/mini';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { namesOperationProjects } from '#core/domain/server-behavior.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import { FrameFact } from '#core/history/stored/cluster.ts';
import { StoredEvent } from '#core/history/stored/event.ts';
import { parseJson } from '#core/history/stored/read.ts';
import { factsOver } from '../facts.ts';
import type { Sql } from '../tables.ts';
import { EVENT_MARGIN_MS, type TimeRange } from './lifetimes.ts';

export type InstanceEvent = {
  table: 'occurrences' | 'changes';
  id: number;
  atMs: number;
  /** For each instance, its possible names as `PROJECT/NAME`. There are several if the server omitted the project. */
  subjects: string[][];
  /** Such an operation can outlast its instance, if a namesake in another project may have owned it. */
  isSuccessWithoutProject: boolean;
};

const SUCCESS = 200;

const Body = z.object({
  event: z.optional(z.pick(StoredEvent, { source: true, project: true })),
  operation: z.optional(
    z.object({ subjects: z.array(z.string()), project: z.optional(z.string()), status_code: z.number() }),
  ),
});
const ServerOfFrame = z.object({
  cluster: z.pick(FrameFact.shape.cluster, { product: true, serverVersion: true }),
});

/** Omits the last row of each table, which must stay because new IDs continue from it. */
export async function readInstanceEvents(
  db: Sql,
  cluster: string,
  range: TimeRange,
): Promise<InstanceEvent[]> {
  return [...(await readOccurrences(db, cluster, range)), ...(await readChanges(db, cluster, range))];
}

async function readOccurrences(db: Sql, cluster: string, range: TimeRange): Promise<InstanceEvent[]> {
  const rows = await db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'body'])
    .where('cluster', '=', cluster)
    .where('at_ms', '>=', range.fromMs)
    .where('at_ms', '<=', range.toMs)
    .where('id', '<>', await lastId(db, 'occurrences'))
    .execute();
  const events: InstanceEvent[] = [];
  let possibleNames: PossibleNames | undefined;
  for (const { id, at_ms: atMs, body } of rows) {
    const { event, operation } = Body.safeParse(parseJson(body)).data ?? {};
    const names = (event === undefined ? (operation?.subjects ?? []) : [event.source]).flatMap(
      (path) => /^\/1\.0\/(?:instances|containers)\/([^/?]+)/.exec(path)?.[1] ?? [],
    );
    if (names.length === 0) continue;
    const project = event === undefined ? operation?.project : (event.project ?? 'default');
    const namesOf: PossibleNames =
      project === undefined
        ? (possibleNames ??= await readPossibleNames(db, cluster, range))
        : (name) => [instanceName({ project, name })];
    events.push({
      table: 'occurrences',
      id,
      atMs,
      subjects: names.map((name) => namesOf(name, atMs)),
      isSuccessWithoutProject: project === undefined && operation?.status_code === SUCCESS,
    });
  }
  return events;
}

type PossibleNames = (name: string, atMs: number) => string[];

/** An operation without a project is in `default`, or in any project if the server of that time named none. */
async function readPossibleNames(db: Sql, cluster: string, range: TimeRange): Promise<PossibleNames> {
  const frames = await factsOver(db, cluster, ['frame'], range.fromMs, range.toMs + 1);
  const servers = frames.flatMap(({ fromMs, value }) => {
    const server = ServerOfFrame.safeParse(parseJson(value ?? '')).data?.cluster;
    return server?.serverVersion ? { fromMs, namesProjects: namesOperationProjects(server) } : [];
  });
  const instances = await db
    .selectFrom('entities')
    .select('name')
    .distinct()
    .where('cluster', '=', cluster)
    .where('kind', 'like', instanceKind('%'))
    .where('name', 'not like', instanceName({ project: 'default', name: '%' }))
    .where('first_ms', '<=', range.toMs + EVENT_MARGIN_MS)
    .where((eb) => eb.or([eb('gone_ms', 'is', null), eb('gone_ms', '>=', range.fromMs - EVENT_MARGIN_MS)]))
    .execute();
  const namesakes = Map.groupBy(
    instances.map(({ name }) => name),
    (name) => parseQualifiedName(name).name,
  );
  return (name, atMs) => {
    const isInDefault = servers.findLast(({ fromMs }) => fromMs <= atMs)?.namesProjects === true;
    return [instanceName({ project: 'default', name }), ...(isInDefault ? [] : (namesakes.get(name) ?? []))];
  };
}

async function readChanges(db: Sql, cluster: string, range: TimeRange): Promise<InstanceEvent[]> {
  const rows = await db
    .selectFrom('changes')
    .select(['id', 'at_ms', 'before'])
    .where('cluster', '=', cluster)
    .where('at_ms', '>=', range.fromMs)
    .where('at_ms', '<=', range.toMs)
    .where('kind', '=', 'instance-problem')
    .where('id', '<>', await lastId(db, 'changes'))
    .execute();
  return rows.map(({ id, at_ms, before }) => ({
    table: 'changes',
    id,
    atMs: at_ms,
    subjects: [[instanceName(parseQualifiedName(before ?? ''))]],
    isSuccessWithoutProject: false,
  }));
}

async function lastId(db: Sql, table: InstanceEvent['table']): Promise<number> {
  const last = await db
    .selectFrom(table)
    .select((eb) => eb.fn.max('id').as('id'))
    .executeTakeFirst();
  return last?.id ?? 0;
}
