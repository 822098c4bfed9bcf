/**
 * Creates a metrics certificate and adds it to the configuration. Servers issue tokens only for client
 * certificates, so an administrator or their client has to add this one to the trust store.
 */

import { basename, dirname, join, resolve } from 'node:path';
import { createLxdClient } from '#core/lxd/client.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import { checkMetricsAccess } from '#core/lxd/read/metrics-access.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { makeClientPair } from './client-pair.ts';
import { type ClientFiles, type ConfiguredCluster, findCluster, loadIdentity } from './configured-cluster.ts';
import { ENROLL_CLIENT_OPTIONS } from './discover.ts';
import { clusterIn, setInCluster } from './edit-config.ts';
import { type EnrollFailure, configFailure, reasonOf } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';
import { REQUEST_OPTIONS, firstResponding } from './first-responding.ts';
import { discardKeyFiles, writeKeyFiles } from './key-files.ts';
import { type Progress, progressOf } from './progress.ts';

export type EnrollMetricsRequest = {
  name: string;
  /** Replaces the configured metrics certificate. */
  renew: boolean;
  /** Absolute path. */
  configPath: string;
  dataDir: string | null;
  nowMs: number;
  place: EnrollFileSystem;
  /** Adds a newly created certificate to the trust store, before the configuration refers to it. */
  trust?: (certPem: string) => Promise<Result<unknown, EnrollFailure>>;
};

export type MetricsEnrolled = {
  id: string;
  product: ServerInfo['product'];
  certPem: string;
  isTrusted: boolean;
  /** Absolute paths. Empty if the certificate already existed. */
  written: string[];
};

/** If the cluster already has a metrics certificate, reports whether it is trusted. */
export async function enrollMetrics(
  request: EnrollMetricsRequest,
): Promise<Result<MetricsEnrolled, EnrollFailure>> {
  const { name, renew, configPath, dataDir, place } = request;
  const cluster = findCluster(place, configPath, name, dataDir);
  if (!cluster.ok) return cluster;
  const { id, pin } = cluster.value;
  const polling = loadIdentity(place, cluster.value.files, pin);
  if (!polling.ok) return polling;
  const client = createLxdClient(polling.value, ENROLL_CLIENT_OPTIONS);
  const responding = await firstResponding(client, cluster.value);
  await client.close();
  if (!responding.ok) return responding;
  const { origin, server } = responding.value;

  const configured = configuredFiles(request);
  const path = join(dirname(configPath), `${id}-metrics`);
  const files = configured ?? { clientCert: `${path}.crt`, clientKey: `${path}.key` };
  let written: Result<string[], EnrollFailure> = ok([]);
  const progress = progressOf(request, 'metrics', pin);
  if (configured === null) written = await createPair(request, files, progress);
  else if (renew) written = await replacePair(request, cluster.value, files);
  if (!written.ok) return written;
  progress.clear();

  const identity = loadIdentity(place, files, pin);
  if (!identity.ok) return identity;
  const isTrusted =
    (written.value.length === 0 || request.trust !== undefined) &&
    (await checkMetricsAccess(identity.value, origin, REQUEST_OPTIONS.deadlineMs)) === 'allowed';
  const certPem = identity.value.clientCertPem;
  return ok({ id, product: server.product, certPem, isTrusted, written: written.value });
}

const COMMON_NAME = 'rollcall-metrics';

function configuredFiles({ name, configPath, place }: EnrollMetricsRequest): ClientFiles | null {
  const entry = clusterIn(place.read(configPath) ?? '', name);
  if (!entry.ok || entry.value.metrics === null) return null;
  const { clientCert, clientKey } = entry.value.metrics;
  const directory = dirname(configPath);
  return { clientCert: resolve(directory, clientCert), clientKey: resolve(directory, clientKey) };
}

async function createPair(
  { name, configPath, nowMs, place, trust }: EnrollMetricsRequest,
  { clientCert, clientKey }: ClientFiles,
  progress: Progress,
): Promise<Result<string[], EnrollFailure>> {
  const { certPem, keyPem } = progress.read().pair ?? (await makeClientPair(COMMON_NAME, nowMs));
  const texts = new Map([
    [clientKey, keyPem],
    [clientCert, certPem],
  ]);
  const created = writeKeyFiles({ place, configPath }, progress, texts, { pair: { certPem, keyPem } });
  if (!created.ok) return created;
  const trusted = await trust?.(certPem);
  if (trusted?.ok === false) {
    discardKeyFiles(place, progress);
    return trusted;
  }
  const pair = { clientCert: basename(clientCert), clientKey: basename(clientKey) };
  const added = setInCluster({ place, configPath, name }, 'metrics', pair);
  if (!added.ok) return err(configFailure(added.error, 'then run the command again'));
  return ok([configPath, clientCert, clientKey]);
}

async function replacePair(
  { name, nowMs, place }: EnrollMetricsRequest,
  cluster: ConfiguredCluster,
  { clientCert, clientKey }: ClientFiles,
): Promise<Result<string[], EnrollFailure>> {
  if (clientKey === cluster.files.clientKey || clientCert === cluster.files.clientCert) {
    const what = `the metrics section of ${name} lists the files of the cluster's client certificate`;
    return err(configFailure(what, 'remove that section and run the command again'));
  }
  const { certPem, keyPem } = await makeClientPair(COMMON_NAME, nowMs);
  try {
    place.replace(clientKey, keyPem);
    place.replace(clientCert, certPem);
  } catch (error) {
    const what = `${clientKey} and ${clientCert} cannot be replaced: ${reasonOf(error)}`;
    return err(configFailure(what, 'make their directory writable and run the command again'));
  }
  return ok([clientCert, clientKey]);
}
