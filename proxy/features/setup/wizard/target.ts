/** Selects the cluster to set up, and plans its enrollment. */

import { setTimeout as pause } from 'node:timers/promises';
import type { ClusterConfig } from '#core/config/config.ts';
import { type Parsed, idFromName, invalid, parseClusterName } from '#core/config/values.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type AdminClient, SNAP_DIRECTORIES, findAdminClient } from '../enroll/admin/client.ts';
import { type AdminServer, inspectServer } from '../enroll/admin/server.ts';
import { type ClientEnrollRequest, enrollWithClient } from '../enroll/enroll-with-client.ts';
import { enroll, findStart, readConfig as checkNewCluster } from '../enroll/enroll.ts';
import { freeName } from '../enroll/free-name.ts';
import { type Progress, progressOf } from '../enroll/progress.ts';
import { systemFileSystem } from '../enroll/system-file-system.ts';
import { type TokenTask, parseToken } from '../enroll/token.ts';
import type { Change } from './changes.ts';
import { type Setup, readConfig, readOptionFile } from './context.ts';
import { ask } from './dialog.ts';
import { SetupError, orThrow, usageError } from './error.ts';

export type Target = {
  /** The fingerprint of the cluster certificate, which identifies the cluster before it has a name. */
  fingerprint: string;
  /** Null without an administrator's client, in which case setup can only redeem tokens. */
  admin: { client: AdminClient; server: AdminServer } | null;
  token: string | null;
};

const SOURCES = {
  local: 'The cluster or server on this host',
  remote: 'A remote of the lxc or incus client',
  token: 'Another cluster, with a trust token',
};

export async function selectTarget(setup: Setup): Promise<Target> {
  const { given, dialog } = setup;
  const { remote, name } = given.values;
  const token = readOptionFile(setup, 'trust-token-file');
  if ([given.switches.has('local'), remote, token].filter(Boolean).length > 1)
    throw usageError('--local, --remote and --trust-token-file each select a cluster', 'use only one');
  if (token !== undefined) return withTrustToken(setup, token);
  if (remote !== undefined || given.switches.has('local')) return withClient(setup, remote ?? null);

  const local = await withClient(setup, null).catch((error: unknown) => {
    if (error instanceof SetupError) return error;
    throw error;
  });
  const isLocal = !(local instanceof SetupError);
  const known = readConfig(setup).clusters.filter(
    (cluster) => name === undefined || cluster.name === name || cluster.key === idFromName(name),
  );
  if (isLocal && known.some((cluster) => cluster.serverFingerprint === local.fingerprint)) return local;
  if (known.length > 1) throw usageError('several clusters are configured', 'select one with --name NAME');
  if (known[0] !== undefined) return { fingerprint: known[0].serverFingerprint, admin: null, token: null };

  const fallback = isLocal || !dialog.isInteractive ? 'local' : 'token';
  const source = await dialog.select('Which cluster should Rollcall monitor?', SOURCES, fallback);
  if (source === 'token') return withTrustToken(setup, undefined);
  if (source === 'remote')
    return withClient(
      setup,
      await dialog.text({ message: 'Name of the remote', flag: '--remote', parse: parseRemote }),
    );
  if (!isLocal) throw local;
  return local;
}

const parseRemote = (text: string): Parsed<string> =>
  text.trim() === '' ? invalid('the name is empty', 'enter a name') : { ok: true, value: text.trim() };

async function withClient({ given, env }: Setup, remote: string | null): Promise<Target> {
  const choice = { remote, client: given.values.client ?? null, env, fallbacks: SNAP_DIRECTORIES };
  const client = orThrow(await findAdminClient(choice));
  const server = orThrow(await inspectServer(client));
  return { fingerprint: server.fingerprint, admin: { client, server }, token: null };
}

const withTrustToken = ({ dialog }: Setup, given: string | undefined): Promise<Target> =>
  ask(dialog, given, {
    message: 'Trust token (see "With a token" in docs/enrollment.md)',
    flag: '--trust-token-file',
    isSecret: true,
    parse: (text) => parseTrustToken(text, 'monitoring'),
  });

/** Accepts an expired token, because a repeated run needs it only to identify the cluster. */
export function parseTrustToken(token: string, task: TokenTask): Parsed<Target & { token: string }> {
  const parsed = parseToken(token, 0, task);
  return parsed.ok
    ? { ok: true, value: { fingerprint: parsed.value.fingerprint, admin: null, token } }
    : invalid(parsed.error.what, parsed.error.remedy);
}

/** `path` is the cluster's position in the configuration file. */
type EnrolledCluster = ClusterConfig & { path: readonly [string, number] };

export function findEnrolled(setup: Setup, { fingerprint }: Target): EnrolledCluster | undefined {
  const { clusters } = readConfig(setup);
  const index = clusters.findIndex((cluster) => cluster.serverFingerprint === fingerprint);
  const cluster = clusters[index];
  return cluster && { ...cluster, path: ['clusters', index] };
}

export function enrolled(setup: Setup, target: Target): EnrolledCluster {
  const cluster = findEnrolled(setup, target);
  if (cluster !== undefined) return cluster;
  throw new SetupError(
    `the cluster is missing from ${setup.configPath}; run ${INVOCATION.command} check for details`,
  );
}

export function enrollRequest<Name>(
  setup: Setup,
  name: Name,
): Omit<ClientEnrollRequest, 'name'> & { name: Name } {
  const { configPath } = setup;
  const create = (path: string, text: string): void => systemFileSystem.create(path, text, configPath);
  const place = { ...systemFileSystem, create };
  return { name, configPath, dataDir: readConfig(setup).dataDir, nowMs: Date.now(), place, pause };
}

/** The record of an enrollment that an earlier run did not finish. */
export const progressIn = (setup: Setup, target: Target, task: 'monitoring' | 'actions'): Progress =>
  progressOf(enrollRequest(setup, null), task, target.fingerprint);

/** Returns null if the cluster has a name already, or gets the default of `enroll`. */
export async function askName(setup: Setup, target: Target): Promise<string | null> {
  const { given, dialog } = setup;
  if (findEnrolled(setup, target) !== undefined) return null;
  const progress = progressIn(setup, target, 'monitoring');
  const { name, ids } = orThrow(findStart(enrollRequest(setup, given.values.name ?? null), progress));
  if (given.values.name !== undefined || !dialog.isInteractive) return name;
  return dialog.text({
    message: 'Name of the cluster, for alerts and pages',
    flag: '--name',
    fallback: name ?? suggestName(target, ids),
    parse(text): Parsed<string> {
      const parsed = parseClusterName(text.trim());
      if (!parsed.ok) return parsed;
      const isFree = checkNewCluster(enrollRequest(setup, parsed.value)).ok;
      return isFree ? parsed : invalid('another cluster has this name', 'choose another name');
    },
  });
}

function suggestName({ admin }: Target, taken: readonly string[]): string {
  const known = admin?.client.remote?.name ?? admin?.server.standaloneName ?? '';
  return freeName(known !== '' && parseClusterName(known).ok ? known : `cluster-${taken.length + 1}`, taken);
}

export function planEnrollment(
  setup: Setup,
  target: Target,
  { name: chosen, options }: { name: string | null; options: object },
): Change[] {
  const { admin, token } = target;
  const request = { ...enrollRequest(setup, chosen), options };
  if (findEnrolled(setup, target) !== undefined) {
    const start = findStart(request, progressIn(setup, target, 'monitoring'));
    const canFinish = start.ok && start.value.isConfigured && (admin ?? token) !== null;
    if (!canFinish) return [];
  }
  const withAdmin = admin?.server.hasIdentities
    ? 'Add an identity for Rollcall, in a group that can only view'
    : 'Trust a restricted certificate and a metrics certificate';
  return [
    {
      target: 'cluster',
      description: admin === null ? 'Trust a new certificate, with the permissions of the token' : withAdmin,
      isRequired: true,
      async apply() {
        const { name } = orThrow(
          await (admin === null
            ? enroll({ ...request, token: token ?? '' })
            : enrollWithClient(admin.client, request)),
        );
        return `Enrolled the cluster as ${name}.`;
      },
    },
  ];
}
