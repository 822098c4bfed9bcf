/** Implements `--local` and `--remote`: the administrator's client creates the token that enrollment redeems. */

import { shellArg } from '#core/domain/text/shell.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { AdminClient } from './admin/client.ts';
import { admitToScriptlet } from './admin/installed-scriptlet.ts';
import { type AdminServer, inspectServer } from './admin/server.ts';
import { trustMetricsCertificate } from './admin/trust-store.ts';
import { withToken } from './admin/with-token.ts';
import { type ConfiguredCluster, findCluster } from './configured-cluster.ts';
import {
  type ActionsEnrolled,
  type EnrollActionsRequest,
  enrollActionsInProgress,
} from './enroll-actions.ts';
import { type MetricsEnrolled, enrollMetrics } from './enroll-metrics.ts';
import { type EnrollRequest, type Enrolled, enrollInProgress, findStart, readConfig } from './enroll.ts';
import { type EnrollFailure, configFailure } from './failure.ts';
import { type Progress, progressOf, settle } from './progress.ts';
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
  const server = await inspectServer(client);
  if (!server.ok) return server;
  const progress = progressOf(request, 'monitoring', server.value.fingerprint);
  return settle(progress, await enrollServer(client, server.value, request, progress));
}

async function enrollServer(
  client: AdminClient,
  server: AdminServer,
  request: ClientEnrollRequest,
  progress: Progress,
): Promise<Result<ClientEnrolled, EnrollFailure>> {
  const start = findStart(request, progress);
  if (!start.ok) return start;
  const existing = idOfServer(server, start.value.ids, request);
  if (existing !== undefined && !start.value.isConfigured) {
    const remedy = `to replace its certificate, run the same command with --renew ${shellArg(existing, 'NAME')}`;
    return err(configFailure(`${request.configPath} already has this cluster as "${existing}"`, remedy));
  }
  const enrolled = await withToken(client, server, progress, async (token, trustName) => {
    const outcome = await enrollInProgress({ ...request, token }, progress);
    return outcome.ok ? ok({ ...outcome.value, trustName }) : outcome;
  });
  if (!enrolled.ok) return enrolled;
  if (server.hasIdentities) return ok({ ...enrolled.value, metrics: null });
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
  const reached = await reachCluster(client, request);
  if (!reached.ok) return reached;
  const { server } = reached.value;
  const progress = progressOf(request, 'renewal', server.fingerprint);
  return settle(progress, await withToken(client, server, progress, (token) => renew({ ...request, token })));
}

export async function enrollActionsWithClient(
  client: AdminClient,
  request: Omit<EnrollActionsRequest, 'token' | 'name'> & ClusterChoice,
): Promise<Result<ActionsEnrolled, EnrollFailure>> {
  const reached = await reachCluster(client, request);
  if (!reached.ok) return reached;
  const { server, cluster } = reached.value;
  const admit: EnrollActionsRequest['admit'] = (fingerprint) => admitToScriptlet(client, fingerprint);
  const progress = progressOf(request, 'actions', server.fingerprint);
  const redeem = (token: string): Promise<Result<ActionsEnrolled, EnrollFailure>> =>
    enrollActionsInProgress({ ...request, name: cluster.name, token, admit }, progress);
  return settle(progress, await withToken(client, server, progress, redeem, 'actions'));
}

/** A null `name` selects the configured cluster that the client reaches. */
export type ClusterChoice = Pick<EnrollRequest, 'place' | 'configPath' | 'name'> & {
  dataDir?: string | null;
};

/** Verifies that the client reaches the chosen cluster. */
export async function reachCluster(
  client: AdminClient,
  choice: ClusterChoice,
): Promise<Result<{ server: AdminServer; cluster: ConfiguredCluster }, EnrollFailure>> {
  const { place, configPath, dataDir = null } = choice;
  const config = readConfig({ ...choice, name: null });
  if (!config.ok) return config;
  const server = await inspectServer(client);
  if (!server.ok) return server;
  const name = choice.name ?? idOfServer(server.value, config.value.ids, choice);
  if (name === undefined) {
    const what = `the server that ${client.name} reached is not enrolled in ${configPath}`;
    return err(
      configFailure(what, 'select another server with --remote NAME, or another file with --config FILE'),
    );
  }
  const cluster = findCluster(place, configPath, name, dataDir);
  if (!cluster.ok) return cluster;
  if (server.value.fingerprint !== cluster.value.pin) {
    const what = `the server that ${client.name} reached does not have the pinned certificate of ${name}`;
    const remedy = `select a member of ${name}, or accept its new certificate with ${INVOCATION.command} enroll --accept FINGERPRINT first`;
    return err(configFailure(what, remedy));
  }
  return ok({ server: server.value, cluster: cluster.value });
}

const idOfServer = (
  server: AdminServer,
  ids: readonly string[],
  { place, configPath, dataDir = null }: ClusterChoice,
): string | undefined =>
  ids.find((id) => {
    const cluster = findCluster(place, configPath, id, dataDir);
    return cluster.ok && cluster.value.pin === server.fingerprint;
  });
