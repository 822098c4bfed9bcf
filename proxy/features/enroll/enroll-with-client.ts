/** Implements `--local` and `--remote`: the administrator's client creates the token that enrollment redeems. */
import { shellArg } from '../../domain/text/shell.ts';
import { type Result, err, ok } from '../../util/result.ts';
import type { AdminClient } from './admin/client.ts';
import { inspectServer } from './admin/server.ts';
import { trustMetricsCertificate } from './admin/trust-store.ts';
import { withToken } from './admin/with-token.ts';
import { findCluster } from './configured-cluster.ts';
import { type MetricsEnrolled, enrollMetrics } from './enroll-metrics.ts';
import { type EnrollRequest, type Enrolled, enroll, readConfig } from './enroll.ts';
import { type EnrollFailure, configFailure } from './failure.ts';
import { type RenewRequest, type RenewedCertificate, renew } from './renew.ts';

export type ClientEnrollRequest = Omit<EnrollRequest, 'token'> & { dataDir: string | null };

export type ClientEnrolled = Enrolled & {
  /** The name of the certificate or identity in the trust store. */
  trustName: string;
  /** Null for an identity, which can read metrics itself. The cluster stays enrolled if this step fails. */
  metrics: Result<MetricsEnrolled, EnrollFailure> | null;
};

export async function enrollWithClient(
  client: AdminClient,
  request: ClientEnrollRequest,
): Promise<Result<ClientEnrolled, EnrollFailure>> {
  const { place, configPath, dataDir } = request;
  const config = readConfig(request);
  if (!config.ok) return config;
  const server = await inspectServer(client);
  if (!server.ok) return server;
  const existing = config.value.ids.find((id) => {
    const cluster = findCluster(place, configPath, id, dataDir);
    return cluster.ok && cluster.value.pin === server.value.fingerprint;
  });
  if (existing !== undefined) {
    const remedy = `to replace its certificate, run the same command with --renew ${shellArg(existing, 'NAME')}`;
    return err(configFailure(`${configPath} already has this cluster as "${existing}"`, remedy));
  }
  const enrolled = await withToken(client, server.value, async (token, trustName) => {
    const outcome = await enroll({ ...request, token });
    return outcome.ok ? ok({ ...outcome.value, trustName }) : outcome;
  });
  if (!enrolled.ok) return enrolled;
  if (server.value.hasIdentities) return ok({ ...enrolled.value, metrics: null });
  const metrics = await enrollMetrics({
    ...request,
    name: enrolled.value.name,
    renew: false,
    trust: (certPem) => trustMetricsCertificate(client, certPem),
  });
  return ok({ ...enrolled.value, metrics });
}

export async function renewWithClient(
  client: AdminClient,
  request: Omit<RenewRequest, 'token'>,
): Promise<Result<RenewedCertificate, EnrollFailure>> {
  const { place, configPath, name, dataDir = null } = request;
  const cluster = findCluster(place, configPath, name, dataDir);
  if (!cluster.ok) return cluster;
  const server = await inspectServer(client);
  if (!server.ok) return server;
  if (server.value.fingerprint !== cluster.value.pin) {
    const what = `the server that ${client.name} reached does not have the pinned certificate of ${name}`;
    const remedy = `select a member of ${name}, or accept its new certificate with --accept FINGERPRINT first`;
    return err(configFailure(what, remedy));
  }
  return withToken(client, server.value, (token) => renew({ ...request, token }));
}
