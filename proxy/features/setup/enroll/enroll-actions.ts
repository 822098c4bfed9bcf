/** Redeems a token for a separate actions certificate, and adds it to the configuration. */

import { basename, dirname, join } from 'node:path';
import {
  type PermissionReport,
  isDeniedByScriptlet,
  mayMaintain,
  checkPermissions,
} from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { findCluster, readRequired } from './configured-cluster.ts';
import { discoverCluster } from './discover.ts';
import { clusterIn, setInCluster } from './edit-config.ts';
import { readToken } from './enroll.ts';
import { type EnrollFailure, serverFailure, configFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { remedyAfterAcceptance } from './pki.ts';
import { type Progress, progressOf, settle } from './progress.ts';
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
  /** Adds the trusted certificate to the scriptlet, and returns whether the scriptlet changed. */
  admit?: (fingerprint: string) => Promise<Result<boolean, EnrollFailure>>;
};

export type ActionsEnrolled = {
  name: string;
  id: string;
  rights: PermissionReport;
  /** Whether the certificate can evacuate and restore members. */
  mayMaintain: boolean;
  /** With `denies`, the certificate is trusted and configured, but unusable until the scriptlet is updated. */
  scriptlet: 'denies' | 'updated' | null;
  /** Absolute paths of the files that were written. */
  files: { config: string; clientCert: string; clientKey: string };
};

export async function enrollActions(
  request: EnrollActionsRequest,
): Promise<Result<ActionsEnrolled, EnrollFailure>> {
  const token = readToken(request, 'actions');
  if (!token.ok) return token;
  const progress = progressOf(request, 'actions', token.value.fingerprint);
  return settle(progress, await enrollActionsInProgress(request, progress));
}

/** The caller settles `progress`, after any further steps. */
export async function enrollActionsInProgress(
  request: EnrollActionsRequest,
  progress: Progress,
): Promise<Result<ActionsEnrolled, EnrollFailure>> {
  const { name, configPath, dataDir = null, nowMs, place, pause } = request;
  const token = readToken(request, 'actions');
  if (!token.ok) return token;
  const cluster = findCluster(place, configPath, name, dataDir);
  if (!cluster.ok) return cluster;
  const configured = clusterIn(place.read(configPath) ?? '', name);
  const isConfigured = configured.ok && configured.value.hasActions;
  const path = join(dirname(configPath), `${cluster.value.id}-actions`);
  const certPem = readRequired(place, `${path}.crt`);
  if (isConfigured && !(certPem.ok && certPem.value === progress.read().pair?.certPem)) {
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
  const filesFor = () => ({ name, clientCert: `${path}.crt`, clientKey: `${path}.key` });
  return becomeTrusted(
    { token: token.value, nowMs, place, configPath, progress, isConfigured, filesFor },
    async ({ client, identity, origin, files: { clientCert, clientKey } }) => {
      const pair = { clientCert: basename(clientCert), clientKey: basename(clientKey) };
      const added = setInCluster(request, 'actions', pair);
      if (!added.ok) {
        const remedy = `the certificate is trusted; run the same command again, or add it manually to the actions section of ${name}: clientCert ${pair.clientCert}, clientKey ${pair.clientKey}`;
        return err(configFailure(added.error, remedy));
      }
      // If this fails, the permission check reports the denial.
      const admitted = await request.admit?.(client.clientFingerprint());
      const learned = await discoverCluster(client, origin, identity.clientCertPem, pause);
      if (!learned.ok)
        return err(
          serverFailure(
            learned.error.message,
            remedyAfterAcceptance(
              learned.error,
              `the configuration was updated; run ${INVOCATION.command} doctor for details`,
            ),
          ),
        );
      const rights = await checkPermissions(client, origin, learned.value.extensions);
      const change = admitted?.ok === true && admitted.value ? 'updated' : null;
      const scriptlet = isDeniedByScriptlet(rights, learned.value.grant, learned.value.extensions)
        ? 'denies'
        : change;
      return ok({
        name,
        id: cluster.value.id,
        scriptlet,
        rights,
        mayMaintain: mayMaintain(rights),
        files: { config: configPath, clientCert, clientKey },
      });
    },
  );
}
