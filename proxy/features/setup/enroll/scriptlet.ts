/** Prepares and installs the authorization scriptlet for a configured Incus cluster. */

import {
  RESTRICTED_TOKEN,
  SCRIPTLET_EXTENSION,
  viewerToken,
  metricsCommand,
  scriptletCommand,
} from '#core/domain/access/grant.ts';
import { type LxdClient, createLxdClient } from '#core/lxd/client.ts';
import { IDENTITIES_EXTENSION, fetchGrant } from '#core/lxd/read/grant.ts';
import { fetchTrustStore } from '#core/lxd/read/trust-store.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { AdminClient } from './admin/client.ts';
import { type ConfiguredCluster, findCluster, loadIdentity } from './configured-cluster.ts';
import { ENROLL_CLIENT_OPTIONS } from './discover.ts';
import { type EnrollFailure, serverFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { REQUEST_OPTIONS, firstResponding } from './first-responding.ts';
import { scriptletInstaller } from './scriptlet-installer.ts';

export type ScriptletRequest = {
  name: string;
  /** Absolute path. */
  configPath: string;
  dataDir: string | null;
  place: EnrollFileSystem;
};

export type PreparedScriptlet = {
  id: string;
  /** A shell script that contains and installs the scriptlet. */
  installer: string;
  /** True if the server passes the current restrictions of a directly connected client to the scriptlet. */
  seesRestrictions: boolean;
  /** True if only restricted certificates are subject to the scriptlet. */
  hasRouting: boolean;
};

/** Changes nothing. */
export async function prepareScriptlet({
  name,
  configPath,
  dataDir,
  place,
}: ScriptletRequest): Promise<Result<PreparedScriptlet, EnrollFailure>> {
  const cluster = findCluster(place, configPath, name, dataDir);
  if (!cluster.ok) return cluster;
  const identity = loadIdentity(place, cluster.value.files, cluster.value.pin);
  if (!identity.ok) return identity;
  await using client = createLxdClient(identity.value, ENROLL_CLIENT_OPTIONS);
  return await prepare(client, cluster.value);
}

/** Runs the installer, which first checks that `admin` reaches the same cluster. Returns its output. */
export async function installScriptletWithClient(
  admin: AdminClient,
  request: ScriptletRequest,
): Promise<Result<string, EnrollFailure>> {
  const prepared = await prepareScriptlet(request);
  if (!prepared.ok) return prepared;
  const installed = await admin.runScript(prepared.value.installer);
  if (installed.ok) return installed;
  const remedy = `to run it yourself: ${scriptletCommand(prepared.value.id, INVOCATION.command)}`;
  return err(
    serverFailure(`the scriptlet's installer failed: ${installed.error.replace(/\.$/, '')}`, remedy),
  );
}

async function prepare(
  client: LxdClient,
  cluster: ConfiguredCluster,
): Promise<Result<PreparedScriptlet, EnrollFailure>> {
  const { name, id } = cluster;
  const responding = await firstResponding(client, cluster);
  if (!responding.ok) return responding;
  const { origin, server } = responding.value;
  const extensions = server.apiExtensions;
  if (!extensions.has(SCRIPTLET_EXTENSION)) {
    const own = { fingerprint: client.clientFingerprint(), extensions };
    const grant = await fetchGrant(client, origin, own, REQUEST_OPTIONS);
    const remedy = extensions.has(IDENTITIES_EXTENSION)
      ? `use a read-only identity instead: ${viewerToken(grant.ok ? grant.value.value : null)}`
      : `add a metrics certificate instead: ${metricsCommand(id, INVOCATION.command)}`;
    return err(serverFailure(`${name} does not support authorization scriptlets`, remedy));
  }
  const trustStore = await fetchTrustStore(client, origin, REQUEST_OPTIONS);
  if (!trustStore.ok) {
    const what = `the trust store of ${name} cannot be read: ${trustStore.error.message}`;
    return err(serverFailure(what, `run ${INVOCATION.command} doctor for details`));
  }
  const fingerprint = client.clientFingerprint();
  const own = trustStore.value.value.find((each) => each.fingerprint === fingerprint);
  // Any other certificate would regain write access as soon as the scriptlet is removed or bypassed.
  if (own?.restricted !== true || own.projects.length > 0)
    return err(
      serverFailure(
        `the scriptlet requires a restricted certificate with no projects, and the one for ${name} has more rights`,
        `create a token with "${RESTRICTED_TOKEN.incus}", then run: ${INVOCATION.command} enroll --renew ${id} TOKEN`,
      ),
    );
  const hasRouting = extensions.has('authorization_client_routing');
  return ok({
    id,
    installer: scriptletInstaller({ fingerprint, trustStore: trustStore.value.value, hasRouting }),
    seesRestrictions: extensions.has('authorization_scriptlet_cert'),
    hasRouting,
  });
}
