/** Reads the custom volumes of a pool. A recursive list would load every instance for each volume. */

import { unescape } from 'node:querystring';
import { z } from 'zod';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { inProject, readAllProjects } from './projects.ts';
import { type ReadResult, orNull, read, responseListOf } from './read.ts';

/** The list has an entry for each volume, and one for each of its snapshots. `member` is null in a shared pool. */
export type VolumeEntry = InstanceRef & { member: string | null; snapshot: string | null };

const ENTRY = /\/volumes\/custom\/([^/?]+)(?:\/(?:snapshots\/)?([^?]+))?(?:\?(.*))?$/;

const Entries = responseListOf(z.string()).transform((urls) =>
  urls.flatMap((url): VolumeEntry[] => {
    const [, name, snapshot = null, search] = ENTRY.exec(url) ?? [];
    const query = new URLSearchParams(search);
    if (name === undefined) return [];
    return [
      {
        project: query.get('project') ?? 'default',
        name: unescape(name),
        member: query.get('target'),
        snapshot,
      },
    ];
  }),
);

/** A pool that does not measure its volumes reports 0, or nothing. */
const Size = z
  .object({ usage: orNull(z.object({ used: z.number() })) })
  .transform(({ usage }) => (usage !== null && usage.used > 0 ? usage.used : null));

const pathOf = (pool: string): string => `/1.0/storage-pools/${encodeURIComponent(pool)}/volumes/custom`;

export const fetchVolumes = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  pool: string,
  options: GetOptions,
): ReadResult<VolumeEntry[]> =>
  readAllProjects(client, origin, options, (project) =>
    read(client, origin, `${pathOf(pool)}?${inProject(project)}`, Entries, options),
  );

/** The server measures the volume for this request. `target` is null in a shared pool and on a standalone server. */
export function fetchVolumeSize(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { pool, project, name, target }: InstanceRef & { pool: string; target: string | null },
  options: GetOptions,
): ReadResult<number | null> {
  const query = new URLSearchParams({ project, ...(target !== null && { target }) });
  return read(
    client,
    origin,
    `${pathOf(pool)}/${encodeURIComponent(name)}/state?${query.toString()}`,
    Size,
    options,
  );
}
