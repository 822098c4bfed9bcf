/** Checks through the administrator's client that a server can be enrolled. */

import { z } from 'zod';
import { SCRIPTLET_EXTENSION } from '#core/domain/access/grant.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { IDENTITIES_EXTENSION } from '#core/lxd/read/grant.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type EnrollFailure, serverFailure } from '../failure.ts';
import { type AdminClient, listOf, query } from './client.ts';

export type AdminServer = {
  fingerprint: string;
  hasIdentities: boolean;
  hasScriptlets: boolean;
  /** Null for a cluster, which has no name of its own. */
  standaloneName: string | null;
  /** Addresses (`host:port`) to try before those in the token. */
  preferredAddresses: string[];
};

const Server = z.object({
  auth: z.string(),
  api_extensions: listOf(z.string()),
  config: z.record(z.string(), z.unknown()).nullish(),
  environment: z
    .object({
      certificate_fingerprint: z.string().default(''),
      server_clustered: z.boolean().default(false),
      server_name: z.string().default(''),
    })
    .nullish(),
});

const WILDCARD_ADDRESS = /^(?:0\.0\.0\.0|\[::\])?(?::(\d+))?$/;
const DEFAULT_PORT = '8443';

export async function inspectServer(client: AdminClient): Promise<Result<AdminServer, EnrollFailure>> {
  const response = await query(client, { method: 'GET', path: '/1.0' }, Server);
  if (!response.ok) return response;
  const { auth, api_extensions: extensions, config, environment } = response.value;
  if (auth !== 'trusted' || !environment) {
    const remedy = 'add the remote again with an administrator token, or use --local on a member';
    return err(serverFailure(`the server does not trust this ${client.name} client`, remedy));
  }
  const server = {
    fingerprint: environment.certificate_fingerprint,
    hasIdentities: extensions.includes(IDENTITIES_EXTENSION),
    hasScriptlets: extensions.includes(SCRIPTLET_EXTENSION),
    standaloneName: environment.server_clustered ? null : environment.server_name,
  };
  // The remote's address is known to work from here, whereas the server's own may be behind NAT.
  const url = URL.parse(client.remote?.url ?? '');
  if (url?.protocol === 'https:')
    return ok({ ...server, preferredAddresses: [`${url.hostname}:${url.port || '443'}`] });

  const setting = (key: string): string => z.string().catch('').parse(config?.[key]);
  const address = setting('core.https_address');
  if (address === '') {
    const target = client.remote === null ? '' : ` ${shellArg(client.remote.name, 'REMOTE')}:`;
    const suggested = setting('cluster.https_address') || `127.0.0.1:${DEFAULT_PORT}`;
    return err(
      serverFailure(
        'the server does not listen on the network, and Rollcall does not use its Unix socket',
        `run "${client.name} config set${target} core.https_address=${shellArg(suggested, 'ADDRESS')}", then run this command again`,
      ),
    );
  }
  // Loopback keeps working when the address of a standalone server changes.
  const wildcard = environment.server_clustered ? null : WILDCARD_ADDRESS.exec(address);
  const preferredAddresses = wildcard === null ? [] : [`127.0.0.1:${wildcard[1] ?? DEFAULT_PORT}`];
  return ok({ ...server, preferredAddresses });
}
