/** From a token to an identity in the settings with which Rollcall acts, beside the one with which it reads. */
import { basename, dirname, join } from 'node:path';
import { type Rights, mayMaintain, tryRights } from '../../lxd/read/rights.ts';
import { type Result, err, ok } from '../../result.ts';
import { type EnrollFailure, reasonOf, server, settings } from './failure.ts';
import { findCluster } from './known-cluster.ts';
import { learn } from './learn.ts';
import type { Place } from './place.ts';
import { clusterIn, withActions } from './settings.ts';
import { parseToken } from './token.ts';
import { becomeTrusted } from './trust.ts';

export type EnrollActionsRequest = {
  token: string;
  /** Of the cluster, as the settings have it. */
  name: string;
  /** Absolute. */
  configPath: string;
  /** Where Rollcall keeps what it learns; null: not known. */
  dataDir?: string | null;
  nowMs: number;
  place: Place;
  pause(ms: number): Promise<void>;
};

export type ActionsEnrolled = {
  name: string;
  rights: Rights;
  /** Whether it may have members evacuated and restored. */
  mayMaintain: boolean;
  /** What was written, absolute. */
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
  const written = clusterIn(place.read(configPath) ?? '', name);
  if (written.ok && written.value.hasActions) {
    const remedy = 'to make another, remove its lines "actions" and the files that they name';
    return err(settings(`${name} has an identity for actions already`, remedy));
  }
  if (token.value.fingerprint !== cluster.value.pin)
    return err(settings(`this token is not of the cluster ${name}`, 'make one on a member of that cluster'));
  const path = join(dirname(configPath), `${cluster.value.id}-actions`);
  const filesFor = () => ({ clientCert: `${path}.crt`, clientKey: `${path}.key` });
  return becomeTrusted(
    { token: token.value, nowMs, place, filesFor },
    async ({ client, identity, origin, files }) => {
      const pair = { clientCert: basename(files.clientCert), clientKey: basename(files.clientKey) };
      try {
        // As it is now: its owner may have written to it meanwhile.
        place.replace(configPath, withActions(place.read(configPath) ?? '', name, pair));
      } catch (error) {
        const remedy = `the certificate is trusted; name it by hand, in actions of ${name}: clientCert ${pair.clientCert}, clientKey ${pair.clientKey}`;
        return err(settings(`${configPath} can't be written: ${reasonOf(error)}`, remedy));
      }
      const learned = await learn(client, origin, identity.clientCertPem, pause);
      if (!learned.ok)
        return err(
          server(learned.error.message, 'the settings are written; rollcall doctor says what is wrong'),
        );
      const rights = await tryRights(client, origin, learned.value.extensions);
      return ok({ name, rights, mayMaintain: mayMaintain(rights), files: { config: configPath, ...files } });
    },
  );
}
