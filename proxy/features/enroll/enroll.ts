/** Redeems a trust token and adds the cluster to the configuration. */
import { basename, dirname, join } from 'node:path';
import { idFromName, parseClusterName } from '../../config/values.ts';
import { type Result, err, ok } from '../../util/result.ts';
import { type EnrollFailure, reasonOf, serverFailure, configFailure } from './failure.ts';
import { type DiscoveredCluster, discoverCluster } from './discover.ts';
import { remedyAfterAcceptance } from './pki.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { freeName } from './free-name.ts';
import { isIncus } from './redeem.ts';
import { type PermissionReport, checkPermissions } from '../../lxd/read/permissions.ts';
import { clustersIn } from './edit-config.ts';
import { parseToken } from './token.ts';
import { type TrustedClient, becomeTrusted } from './trust.ts';

export type EnrollRequest = {
  token: string;
  /** Absolute path. */
  configPath: string;
  /** The cluster name. If null, it is derived from the product (`lxd` or `incus`). */
  name: string | null;
  nowMs: number;
  place: EnrollFileSystem;
  pause(ms: number): Promise<void>;
};

export type Enrolled = DiscoveredCluster & {
  name: string;
  rights: PermissionReport;
  /** Absolute paths of the files that were written. */
  files: { config: string; clientCert: string; clientKey: string; serverCert: string };
};

export async function enroll(request: EnrollRequest): Promise<Result<Enrolled, EnrollFailure>> {
  const { configPath, place, nowMs } = request;
  const token = parseToken(request.token, nowMs);
  if (!token.ok) return err({ kind: 'settings', ...token.error });
  const config = readConfig(request);
  if (!config.ok) return config;
  return becomeTrusted(
    {
      token: token.value,
      nowMs,
      place,
      filesFor({ extensions }) {
        const baseName = isIncus(extensions) ? 'incus' : 'lxd';
        return filesFor(configPath, request.name ?? freeName(baseName, config.value.ids));
      },
    },
    (trusted) => finishEnrollment(request, trusted),
  );
}

export function readConfig({
  configPath,
  name,
  place,
}: Pick<EnrollRequest, 'configPath' | 'name' | 'place'>): Result<
  { text: string | null; ids: string[] },
  EnrollFailure
> {
  const named = name === null ? null : parseClusterName(name);
  if (named?.ok === false) return err(configFailure(`--name: ${named.what}`, named.remedy));
  let text: string | null;
  try {
    text = place.read(configPath);
  } catch (error) {
    return err(
      configFailure(
        `${configPath} cannot be read: ${reasonOf(error)}`,
        'make it readable, or use another --config',
      ),
    );
  }
  const known = clustersIn(text);
  if (!known.ok)
    return err(configFailure(`${configPath} ${known.error}`, 'correct it; run rollcall check for details'));
  const same = name === null ? undefined : known.value.find(({ id }) => id === idFromName(name));
  if (same !== undefined) {
    return err(configFailure(`${configPath} already has a cluster "${same.name}"`, 'use another --name'));
  }
  return ok({ text, ids: known.value.map(({ id }) => id) });
}

type EnrolledFiles = Enrolled['files'] & { name: string };

/** The files are named after the cluster and stored next to the configuration file. */
const filesFor = (config: string, name: string): EnrolledFiles => {
  const path = join(dirname(config), idFromName(name));
  return {
    name,
    config,
    clientCert: `${path}.crt`,
    clientKey: `${path}.key`,
    serverCert: `${path}-cluster.crt`,
  };
};

/**
 * Completes the enrollment once the cluster trusts the certificate. Failures from here on are reported but
 * not rolled back.
 */
async function finishEnrollment(
  request: EnrollRequest,
  { client, identity, origin, files: { name, ...files } }: TrustedClient<EnrolledFiles>,
): Promise<Result<Enrolled, EnrollFailure>> {
  const learned = await discoverCluster(client, origin, identity.clientCertPem, request.pause);
  const endpoints = learned.ok ? learned.value.endpoints : [origin];
  const cluster = {
    name,
    endpoints,
    clientCert: basename(files.clientCert),
    clientKey: basename(files.clientKey),
    serverCert: basename(files.serverCert),
  };
  const added = request.place.edit(files.config, [{ append: ['clusters'], value: cluster }]);
  if (!added.ok) {
    const remedy = `the certificate is trusted; add the cluster manually: name ${name}, endpoints ${endpoints.join(', ')}`;
    return err(configFailure(added.error, remedy));
  }
  if (!learned.ok) {
    const remedy = `the token was accepted and the cluster was added to ${files.config}; Rollcall will retry once started; run rollcall doctor for details`;
    return err(serverFailure(learned.error.message, remedyAfterAcceptance(learned.error, remedy)));
  }
  const rights = await checkPermissions(client, origin, learned.value.extensions);
  return ok({ name, ...learned.value, rights, files });
}
