/** Redeems a trust token and adds the cluster to the configuration. */

import { basename, dirname, join } from 'node:path';
import { idFromName, parseClusterName } from '#core/config/values.ts';
import { type PermissionReport, checkPermissions } from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { findCluster, readRequired } from './configured-cluster.ts';
import { type DiscoveredCluster, discoverCluster } from './discover.ts';
import { clustersIn } from './edit-config.ts';
import { type EnrollFailure, reasonOf, serverFailure, configFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { freeName } from './free-name.ts';
import { remedyAfterAcceptance } from './pki.ts';
import { type Progress, progressOf, settle } from './progress.ts';
import { isIncus } from './redeem.ts';
import { type EnrollToken, parseToken } from './token.ts';
import { type TrustedClient, becomeTrusted } from './trust.ts';

export type EnrollRequest = {
  token: string;
  /** Absolute path. */
  configPath: string;
  /** The cluster name. If null, it is derived from the product (`lxd` or `incus`). */
  name: string | null;
  /** Further options of the cluster. They are saved with it, so that an interruption cannot separate them. */
  options?: object;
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
  const token = readToken(request, 'monitoring');
  if (!token.ok) return token;
  const progress = progressOf(request, 'monitoring', token.value.fingerprint);
  return settle(progress, await enrollInProgress(request, progress));
}

/** Accepts an expired token for an interrupted run, which may already have redeemed it. */
export function readToken(
  request: Pick<EnrollRequest, 'token' | 'nowMs' | 'place' | 'configPath'>,
  task: 'monitoring' | 'actions',
): Result<EnrollToken, EnrollFailure> {
  const any = parseToken(request.token, 0);
  if (any.ok && progressOf(request, task, any.value.fingerprint).read().pair !== undefined) return any;
  const token = parseToken(request.token, request.nowMs, task);
  return token.ok ? token : err({ kind: 'settings', ...token.error });
}

/** The caller settles `progress`, after any further steps. */
export async function enrollInProgress(
  request: EnrollRequest,
  progress: Progress,
): Promise<Result<Enrolled, EnrollFailure>> {
  const { configPath, place, nowMs } = request;
  const token = readToken(request, 'monitoring');
  if (!token.ok) return token;
  const start = findStart(request, progress);
  if (!start.ok) return start;
  const { name, ids, isConfigured } = start.value;
  return becomeTrusted(
    {
      token: token.value,
      nowMs,
      place,
      configPath,
      progress,
      isConfigured,
      filesFor: ({ extensions }) =>
        filesFor(configPath, name ?? freeName(isIncus(extensions) ? 'incus' : 'lxd', ids)),
    },
    (trusted) => finishEnrollment(request, trusted, { progress, isConfigured }),
  );
}

/** With `isConfigured`, an interrupted run has already added the cluster to the configuration. */
type EnrollmentStart = { name: string | null; ids: string[]; isConfigured: boolean };

/** Checks the name and the configuration, and finds out how far an interrupted run got. */
export function findStart(
  request: Pick<EnrollRequest, 'configPath' | 'name' | 'place'>,
  progress: Progress,
): Result<EnrollmentStart, EnrollFailure> {
  const config = readConfig({ ...request, name: null });
  if (!config.ok) return config;
  const { ids } = config.value;
  const { name: earlier, pair } = progress.read();
  if (earlier !== undefined && ids.includes(idFromName(earlier))) {
    const cluster = findCluster(request.place, request.configPath, idFromName(earlier), null);
    const certPem = cluster.ok ? readRequired(request.place, cluster.value.files.clientCert) : cluster;
    if (certPem.ok && certPem.value === pair?.certPem && (request.name ?? earlier) === earlier)
      return ok({ name: earlier, ids, isConfigured: true });
    // The recorded files belong to a configured cluster, so another enrollment must not take them over.
    progress.clear();
  }
  const name = request.name ?? progress.read().name ?? null;
  const named = readConfig({ ...request, name });
  return named.ok ? ok({ name, ids, isConfigured: false }) : named;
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
  if (named?.ok === false)
    return err(configFailure(`--name: ${named.what}`, named.remedy, { what: named.what }));
  let text: string | null;
  try {
    text = place.read(configPath);
  } catch (error) {
    return err(
      configFailure(
        `${configPath} cannot be read: ${reasonOf(error)}`,
        'make it readable, or use another --config',
        { remedy: 'make it readable' },
      ),
    );
  }
  const known = clustersIn(text);
  if (!known.ok)
    return err(
      configFailure(
        `${configPath} ${known.error}`,
        `correct it; run ${INVOCATION.command} check for details`,
      ),
    );
  const same = known.value.find(
    (each) => name !== null && [each.id, idFromName(each.name)].includes(idFromName(name)),
  );
  if (same !== undefined) {
    const remedy = `use another --name, or remove that cluster and its files with ${INVOCATION.command} unenroll ${same.id}`;
    return err(
      configFailure(`${configPath} already has a cluster "${same.name}" with the ID ${same.id}`, remedy, {
        remedy: 'enter another name',
      }),
    );
  }
  return ok({ text, ids: known.value.map(({ id }) => id) });
}

type EnrolledFiles = Enrolled['files'] & { name: string; later: string[] };

/** The files are named after the cluster and stored next to the configuration file. */
const filesFor = (config: string, name: string): EnrolledFiles => {
  const path = join(dirname(config), idFromName(name));
  return {
    name,
    config,
    clientCert: `${path}.crt`,
    clientKey: `${path}.key`,
    serverCert: `${path}-cluster.crt`,
    later: ['metrics', 'actions'].flatMap((use) => [`${path}-${use}.key`, `${path}-${use}.crt`]),
  };
};

/**
 * Completes the enrollment once the cluster trusts the certificate. Failures from here on are reported but
 * not rolled back.
 */
async function finishEnrollment(
  request: EnrollRequest,
  { client, identity, origin, files: { name, later: _later, ...files } }: TrustedClient<EnrolledFiles>,
  { progress, isConfigured }: { progress: Progress; isConfigured: boolean },
): Promise<Result<Enrolled, EnrollFailure>> {
  const learned = await discoverCluster(client, origin, identity.clientCertPem, request.pause);
  const endpoints = learned.ok ? learned.value.endpoints : [origin];
  const cluster = {
    name,
    endpoints,
    clientCert: basename(files.clientCert),
    clientKey: basename(files.clientKey),
    serverCert: basename(files.serverCert),
    ...request.options,
  };
  const added = request.place.edit(
    files.config,
    isConfigured ? [] : [{ append: ['clusters'], value: cluster }],
  );
  if (!added.ok) {
    const remedy = `the certificate is trusted; try again to finish, or add the cluster manually: name ${name}, endpoints ${endpoints.join(', ')}`;
    return err(configFailure(added.error, remedy));
  }
  if (!learned.ok) {
    progress.clear();
    const remedy = `the token was accepted and the cluster was added to ${files.config}; Rollcall will retry once started; run ${INVOCATION.command} doctor for details`;
    return err(serverFailure(learned.error.message, remedyAfterAcceptance(learned.error, remedy)));
  }
  const rights = await checkPermissions(client, origin, learned.value.extensions);
  return ok({ name, ...learned.value, rights, files });
}
