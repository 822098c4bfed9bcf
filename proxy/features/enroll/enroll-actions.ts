/** Redeems a token for a separate actions certificate, and adds it to the configuration. */
import { basename, dirname, join } from 'node:path';
import { type PermissionReport, mayMaintain, checkPermissions } from '../../lxd/read/permissions.ts';
import { type Result, err, ok } from '../../util/result.ts';
import { type EnrollFailure, serverFailure, configFailure } from './failure.ts';
import { findCluster } from './configured-cluster.ts';
import { discoverCluster } from './discover.ts';
import { remedyAfterAcceptance } from './pki.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { clusterIn, setInCluster } from './edit-config.ts';
import { parseToken } from './token.ts';
import { becomeTrusted } from './trust.ts';

export type EnrollActionsRequest = {
  token: string;
  /** The cluster's name in the configuration. */
  name: string;
  /** Absolute path. */
  configPath: string;
  /** The data directory, which may contain a stored certificate fingerprint. Null if unknown. */
  dataDir?: string | null;
  nowMs: number;
  place: EnrollFileSystem;
  pause(ms: number): Promise<void>;
};

export type ActionsEnrolled = {
  name: string;
  rights: PermissionReport;
  /** Whether the certificate can evacuate and restore members. */
  mayMaintain: boolean;
  /** Absolute paths of the files that were written. */
  files: { config: string; clientCert: string; clientKey: string };
};

export async function enrollActions(
  request: EnrollActionsRequest,
): Promise<Result<ActionsEnrolled, EnrollFailure>> {
  const { name, configPath, dataDir = null, nowMs, place, pause } = request;
  const token = parseToken(request.token, nowMs);
  if (!token.ok) return err({ kind: 'settings', ...token.error });
  const cluster = findCluster(place, configPath, name, dataDir);
  if (!cluster.ok) return cluster;
  const configured = clusterIn(place.read(configPath) ?? '', name);
  if (configured.ok && configured.value.hasActions) {
    const remedy = 'to replace it, remove the "actions" section and the files that it lists';
    return err(configFailure(`${name} already has an actions certificate`, remedy));
  }
  if (token.value.fingerprint !== cluster.value.pin)
    return err(
      configFailure(
        `this token was not issued by the cluster ${name}`,
        'create one on a member of that cluster',
      ),
    );
  const path = join(dirname(configPath), `${cluster.value.id}-actions`);
  const filesFor = () => ({ clientCert: `${path}.crt`, clientKey: `${path}.key` });
  return becomeTrusted(
    { token: token.value, nowMs, place, filesFor },
    async ({ client, identity, origin, files }) => {
      const pair = { clientCert: basename(files.clientCert), clientKey: basename(files.clientKey) };
      const added = setInCluster(request, 'actions', pair);
      if (!added.ok) {
        const remedy = `the certificate is trusted; add it manually to the actions section of ${name}: clientCert ${pair.clientCert}, clientKey ${pair.clientKey}`;
        return err(configFailure(added.error, remedy));
      }
      const learned = await discoverCluster(client, origin, identity.clientCertPem, pause);
      if (!learned.ok)
        return err(
          serverFailure(
            learned.error.message,
            remedyAfterAcceptance(
              learned.error,
              'the configuration was updated; run rollcall doctor for details',
            ),
          ),
        );
      const rights = await checkPermissions(client, origin, learned.value.extensions);
      return ok({ name, rights, mayMaintain: mayMaintain(rights), files: { config: configPath, ...files } });
    },
  );
}
