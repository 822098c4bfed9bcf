/** A list that is filtered by permission can be incomplete although it succeeds. A request for one object cannot. */

import { z } from 'zod';
import { PERMISSION_LOOKUP_MS } from '#core/domain/server-timings.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { read } from './read.ts';

/** Whether the server may have given up on finding the objects that the client can view. */
export const mayBeCutShort = ({ ms }: { ms: number }): boolean => ms >= PERMISSION_LOOKUP_MS;

/** Whether the object was deleted, or the certificate has lost access. LXD responds to both with 404. */
export const isGone = ({ kind }: Failure): boolean => kind === 'not-found' || kind === 'forbidden';

/** After a network is deleted, a host interface with the same name responds in its place. */
const Unmanaged = z.object({ managed: z.literal(false) });

type Listing<T> = { listed: readonly T[]; known: readonly T[]; pathOf(item: NoInfer<T>): string };

/**
 * Adds the known objects that a list omits, unless the server confirms that they are gone. The requests end with the
 * first object that may still exist, because the rest of the list is then in doubt too.
 */
export async function withOmitted<T>(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { listed, known, pathOf }: Listing<T>,
  options: GetOptions,
): Promise<T[]> {
  const paths = new Set(listed.map(pathOf));
  const omitted = known.filter((each) => !paths.has(pathOf(each)));
  for (const [index, item] of omitted.entries()) {
    const response = await read(client, origin, pathOf(item), z.unknown(), options);
    const hasLeft = response.ok ? Unmanaged.safeParse(response.value.value).success : isGone(response.error);
    if (!hasLeft) return [...listed, ...omitted.slice(index)];
  }
  return [...listed];
}
