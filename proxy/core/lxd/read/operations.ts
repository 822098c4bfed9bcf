/** Reads `GET /1.0/operations`. Events of type `operation` use the same schema. */

import { z } from 'zod';
import { isFinal } from '#core/domain/activity/operation.ts';
import { abridge } from '#core/domain/text/abridge.ts';
import { ok } from '#core/util/result.ts';
import type { Operation } from '#core/wire/operation.ts';
import { errorOfOperation } from '#core/wire/rejected-values.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { withoutGoValues } from '../go-values.ts';
import { progressOf } from './progress.ts';
import { inProject, readAllProjects } from './projects.ts';
import { type ReadResult, instant, listOf, read, text } from './read.ts';

/** Limits the stored resource paths, because an operation can affect hundreds of instances. */
const MAX_SUBJECTS = 20;
/** A bulk change of state is the only evidence that it was requested for each of its instances. */
const MAX_BULK_SUBJECTS = 1000;
/** Limit for free-text fields. */
const MAX_CHARS = 500;

const Requestor = z.object({ username: text(), protocol: text() });

/** The entity that an LXD 6 operation acts on. For an evacuation, it is the instance being moved. */
const ActsOn = z.object({ entity_url: z.string(), original_entity_url: z.string().optional() });
function actsOn(metadata: unknown, { description, err }: Pick<Operation, 'description' | 'err'>): string[] {
  const { entity_url: url = '', original_entity_url: original = url } = ActsOn.safeParse(metadata).data ?? {};
  // The URL of a rename has the new name, which nothing has if that fails.
  const subject = description.startsWith('Renaming ') && err !== '' ? original : url;
  return subject.startsWith('/1.0/') ? [subject] : [];
}

function instanceProject(urls: readonly string[]): Pick<Operation, 'project'> {
  const [, query] = urls.find((url) => url.startsWith('/1.0/instances/'))?.split('?') ?? [];
  const project = new URLSearchParams(query).get('project');
  return project === null ? {} : { project: project.slice(0, MAX_CHARS) };
}

/** Copies only known fields. From `metadata`, only the progress and the entity URL are used. */
export const OperationSchema = z
  .object({
    id: z.string(),
    class: text('task'),
    description: text(),
    status: text(),
    status_code: z.number(),
    location: text(),
    may_cancel: z.boolean().catch(false),
    err: text(),
    created_at: instant,
    updated_at: instant,
    metadata: z.unknown(),
    resources: z
      .record(z.string(), z.array(z.string().catch('')).nullable().catch(null))
      .nullish()
      .catch(null)
      .transform((resources) => {
        // Instances are also listed under the legacy key `containers`.
        const { containers, ...others } = resources ?? {};
        const lists = 'instances' in others ? Object.values(others) : [containers, ...Object.values(others)];
        return lists.flatMap((urls) => urls ?? []).filter((url) => url !== '');
      }),
    requestor: Requestor.nullish().catch(null),
  })
  .transform(({ created_at, updated_at, metadata, resources, requestor, ...operation }): Operation => ({
    ...operation,
    description: operation.description.slice(0, MAX_CHARS),
    err: abridge(withoutGoValues(errorOfOperation(operation)), MAX_CHARS),
    createdAtMs: created_at,
    updatedAtMs: updated_at,
    progress: progressOf(metadata),
    subjects: [
      ...new Set([...resources, ...actsOn(metadata, operation)].map((url) => url.split('?', 1)[0] ?? '')),
    ].slice(
      0,
      /^(?:Starting|Stopping|Restarting|Freezing) /.test(operation.description)
        ? MAX_BULK_SUBJECTS
        : MAX_SUBJECTS,
    ),
    ...instanceProject([...actsOn(metadata, operation), ...resources]),
    requestor:
      requestor === null || requestor === undefined || requestor.username === '' ? null : requestor.username,
  }));

const OperationListSchema = z
  .record(z.string(), z.array(OperationSchema.and(z.object({ child_count: z.number().catch(0) }))))
  .nullable()
  .transform((byStatus) => Object.values(byStatus ?? {}).flat());

const Children = z.object({ children: listOf(OperationSchema) });
const PENDING = 105;

/**
 * Fetches the operations of all members, which the server collects from the other online members.
 * `parameters` is the query string from `inProject`, or empty if the server lacks the API extension
 * `operations_get_query_all_projects`.
 *
 * LXD lists the steps of a replicator's run or a bulk change only inside their parent. They are read for each running
 * parent, because `recursion=2` would also return those of all parents that ended in the last day.
 */
async function fetchOperations(
  client: LxdClient,
  origin: string,
  parameters: string,
  options: GetOptions,
): ReadResult<Operation[]> {
  const path = `/1.0/operations?recursion=1${parameters === '' ? '' : `&${parameters}`}`;
  const list = await read(client, origin, path, OperationListSchema, options);
  if (!list.ok) return list;
  const operations: Operation[] = [];
  for (const { child_count: childCount, ...operation } of list.value.value) {
    operations.push(operation);
    if (childCount === 0 || isFinal(operation)) continue;
    const parent = await read(
      client,
      origin,
      `${operationPath(operation.id)}?recursion=1`,
      Children,
      options,
    );
    if (parent.ok)
      operations.push(...parent.value.value.children.filter(({ status_code }) => status_code !== PENDING));
    else if (parent.error.kind !== 'not-found') return parent;
  }
  return ok({ ...list.value, value: operations });
}

const operationPath = (id: string): string => `/1.0/operations/${encodeURIComponent(id)}`;

/**
 * Fetches the operations of all projects that the certificate can access. Set `byProject` if the server has
 * `operations_get_query_all_projects`. An empty list is normal and does not indicate missing access.
 */
export async function fetchAllOperations(
  client: LxdClient,
  origin: string,
  byProject: boolean,
  options: GetOptions,
): ReadResult<Operation[]> {
  const fetchIn = (parameters: string) => fetchOperations(client, origin, parameters, options);
  if (!byProject) return fetchIn('');
  const all = await fetchIn(inProject(null));
  if (all.ok) return all;
  return readAllProjects(client, origin, options, (project) => fetchIn(inProject(project)));
}

/** Fails with kind `not-found` a few seconds after the operation has ended. */
export const fetchOperation = (
  client: LxdClient,
  origin: string,
  id: string,
  options: GetOptions,
): ReadResult<Operation> => read(client, origin, operationPath(id), OperationSchema, options);
