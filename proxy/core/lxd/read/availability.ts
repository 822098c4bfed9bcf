/** Reads whether a storage pool or network is available on one member. */

import { z } from 'zod';
import type { UnavailableResource } from '#core/wire/unavailable.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, read, responseListOf, text } from './read.ts';

export type ResourceRef = Pick<UnavailableResource, 'kind' | 'name' | 'project'>;

const COLLECTIONS = { pool: 'storage-pools', network: 'networks' } as const;

export const networkPath = (name: string): string => `/1.0/networks/${encodeURIComponent(name)}`;

const IsUnavailableSchema = z.object({ status: text() }).transform(({ status }) => status === 'Unavailable');

/**
 * A cluster reports a member's own status only for a single object and with `target`. Lists show Created.
 * `target` is null for a standalone server.
 */
export function fetchIsUnavailable(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { kind, name, project }: ResourceRef,
  target: string | null,
  options: GetOptions,
): ReadResult<boolean> {
  const query = new URLSearchParams({ ...(project && { project }), ...(target && { target }) });
  const path = `/1.0/${COLLECTIONS[kind]}/${encodeURIComponent(name)}`;
  return read(
    client,
    origin,
    query.size === 0 ? path : `${path}?${query.toString()}`,
    IsUnavailableSchema,
    options,
  );
}

const ManagedNetworksSchema = responseListOf(
  z.object({ name: z.string(), managed: z.boolean().catch(false) }),
).transform((networks) => networks.filter(({ managed }) => managed).map(({ name }) => name));

/** Returns the names of the managed networks in one project. */
export function fetchManagedNetworks(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
  project = 'default',
): ReadResult<string[]> {
  const scope = project === 'default' ? '' : `&project=${encodeURIComponent(project)}`;
  return read(client, origin, `/1.0/networks?recursion=1${scope}`, ManagedNetworksSchema, options);
}
