/** Reads and changes the authorization scriptlet of an Incus server through the administrator's client. */

import { z } from 'zod';
import { type Result, ok } from '#core/util/result.ts';
import type { EnrollFailure } from '../failure.ts';
import { rowOf, scriptletOwner } from '../scriptlet-source.ts';
import { type AdminClient, type AdminRequest, listOf, query } from './client.ts';

export const ROUTING_EXTENSION = 'authorization_client_routing';
const SCRIPTLET_KEY = 'authorization.scriptlet';

/** `source` is empty if there is no scriptlet. `routes` are the configuration keys that send clients to it. */
export type InstalledScriptlet = { source: string; hasRouting: boolean; routes: string[] };

const Server = z
  .object({ api_extensions: listOf(z.string()), config: z.record(z.string(), z.unknown()).nullish() })
  .transform(({ api_extensions: extensions, config }): InstalledScriptlet => ({
    source: z.string().catch('').parse(config?.[SCRIPTLET_KEY]),
    hasRouting: extensions.includes(ROUTING_EXTENSION),
    routes: Object.keys(config ?? {}).filter(
      (key) => key.startsWith('authorization.client.') && config?.[key] === 'scriptlet',
    ),
  }));

export const readScriptlet = (client: AdminClient): Promise<Result<InstalledScriptlet, EnrollFailure>> =>
  query(client, { method: 'GET', path: '/1.0' }, Server);

/** An empty value unsets the key. */
export const configRequest = (key: string, value: string): AdminRequest => ({
  method: 'PATCH',
  path: '/1.0',
  body: { config: { [key]: value } },
});

/**
 * Without routing, Rollcall's scriptlet denies every certificate that it does not list. This adds one unrestricted
 * certificate, and returns whether the scriptlet changed.
 */
export async function admitToScriptlet(
  client: AdminClient,
  fingerprint: string,
): Promise<Result<boolean, EnrollFailure>> {
  const installed = await readScriptlet(client);
  if (!installed.ok) return installed;
  const { source, hasRouting } = installed.value;
  if (hasRouting || scriptletOwner(source) === null) return ok(false);
  const row = rowOf({ fingerprint, type: 'client', restricted: false, projects: [] });
  if (source.includes(row)) return ok(true);
  const updated = source.replace(/^TRUSTED = \{\n/m, (start) => start + row);
  const saved = await query(client, configRequest(SCRIPTLET_KEY, updated), z.unknown());
  return saved.ok ? ok(true) : saved;
}
