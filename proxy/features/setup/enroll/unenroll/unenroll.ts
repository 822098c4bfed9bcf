/** Removes what enrollment added to a cluster, to the configuration file and next to that file. */

import { dirname, join, resolve } from 'node:path';
import { contentOf, valueAt } from '../../../../core/config/edit-file.ts';
import { storedPinFile } from '../../../../core/config/stored-pin.ts';
import { idFromName } from '../../../../core/config/values.ts';
import { type Result, err, ok } from '../../../../core/util/result.ts';
import type { AdminClient } from '../admin/client.ts';
import { type AdminServer, inspectServer } from '../admin/server.ts';
import { fingerprintOf, isCreatedByRollcall } from '../client-pair.ts';
import { type ConfiguredCluster, readRequired } from '../configured-cluster.ts';
import { clusterIn, clustersIn } from '../edit-config.ts';
import { type ClusterChoice, reachCluster } from '../enroll-with-client.ts';
import { type EnrollFailure, configFailure, reasonOf, serverFailure } from '../failure.ts';
import { ENROLLMENT_TASKS, progressOf } from '../progress.ts';
import { type ConfigPlan, planConfig } from './config-plan.ts';
import { readInventory } from './inventory.ts';
import { type ServerPlan, planServer } from './server-plan.ts';

export type UnenrollPlan = ServerPlan & {
  name: string;
  serverFingerprint: string;
  /** The certificates that enrollment created. */
  fingerprints: string[];
  /** Null if an earlier run has already removed the cluster from the configuration. */
  config: ConfigPlan | null;
  files: string[];
};

/** Changes nothing. */
export async function planUnenroll(
  client: AdminClient,
  choice: ClusterChoice,
): Promise<Result<UnenrollPlan, EnrollFailure>> {
  const server = await inspectServer(client);
  if (!server.ok) return server;
  return (await planRest(client, server.value, choice)) ?? planAll(client, choice);
}

/** Returns null unless an earlier run stopped after it had edited the configuration. */
async function planRest(
  client: AdminClient,
  server: AdminServer,
  choice: ClusterChoice,
): Promise<Result<UnenrollPlan, EnrollFailure> | null> {
  const { name, fingerprints = [], files = [] } = progressOf(choice, 'removal', server.fingerprint).read();
  if (name === undefined || idFromName(choice.name ?? name) !== idFromName(name)) return null;
  const text = readRequired(choice.place, choice.configPath);
  if (!text.ok || !clustersIn(text.value).ok || clusterIn(text.value, name).ok) return null;
  // The cluster may have been added again under another name.
  const used = pathsIn(text.value, choice.configPath);
  if (files.some((path) => used.has(path))) return null;
  const inventory = await readInventory(client, server);
  if (!inventory.ok) return inventory;
  const plan = planServer(inventory.value, new Set(fingerprints));
  return ok({ ...plan, name, serverFingerprint: server.fingerprint, fingerprints, config: null, files });
}

async function planAll(
  client: AdminClient,
  choice: ClusterChoice,
): Promise<Result<UnenrollPlan, EnrollFailure>> {
  const reached = await reachCluster(client, choice);
  if (!reached.ok) return reached;
  const { server, cluster } = reached.value;
  const inventory = await readInventory(client, server);
  if (!inventory.ok) return inventory;
  const text = readRequired(choice.place, choice.configPath);
  if (!text.ok) return text;
  const config = planConfig(text.value, cluster.name);
  if (!config.ok) return err(configFailure(`${choice.configPath} ${config.error}`, 'nothing was changed'));
  try {
    const own = findOwnFiles(choice, cluster, text.value, config.value.text);
    const { removals, kept, followUp } = planServer(inventory.value, own.fingerprints);
    return ok({
      name: cluster.name,
      serverFingerprint: server.fingerprint,
      fingerprints: [...own.fingerprints],
      removals,
      followUp,
      kept: [...kept, ...own.kept],
      config: config.value,
      files: own.files,
    });
  } catch (error) {
    return err(
      configFailure(
        `the files of ${cluster.name} cannot be read: ${reasonOf(error)}`,
        'run the command as their owner or with sudo',
      ),
    );
  }
}

type OwnFiles = { fingerprints: Set<string>; files: string[]; kept: string[] };

const stringsIn = (data: unknown): string[] =>
  typeof data === 'string' ? [data] : Object.values(data ?? {}).flatMap(stringsIn);

const pathsIn = (text: string, configPath: string): Set<string> =>
  new Set(stringsIn(contentOf(text)).map((each) => resolve(dirname(configPath), each)));

/** `before` and `after` are the configuration with and without the cluster. */
function findOwnFiles(
  { place, configPath, dataDir = null }: ClusterChoice,
  { name, id, pin }: ConfiguredCluster,
  before: string,
  after: string,
): OwnFiles {
  const directory = dirname(configPath);
  const stillUsed = pathsIn(after, configPath);
  const entry = clusterIn(before, name);
  const settings = entry.ok ? valueAt(contentOf(before), ['clusters', entry.value.index]) : null;
  const own: OwnFiles = { fingerprints: new Set(), files: [], kept: [] };
  for (const section of [[], ['metrics'], ['actions']]) {
    const [cert, key] = ['clientCert', 'clientKey'].map((field) => valueAt(settings, [...section, field]));
    if (typeof cert !== 'string' || typeof key !== 'string') continue;
    // An interrupted renewal leaves a second pair, which may already be trusted.
    for (const suffix of ['', '.new']) {
      const path = resolve(directory, cert + suffix);
      const pem = place.read(path);
      if (pem === null) continue;
      if (stillUsed.has(path)) own.kept.push(`${path} and its trust: another cluster uses it`);
      else if (isCreatedByRollcall(pem)) {
        own.fingerprints.add(fingerprintOf(pem));
        own.files.push(path, resolve(directory, key + suffix));
      } else own.kept.push(`${path} and its trust: Rollcall did not create it`);
    }
  }
  // An interrupted enrollment may have left a trusted key that the configuration does not list.
  for (const task of ENROLLMENT_TASKS) {
    const progress = progressOf({ place, configPath }, task, pin);
    const { pair, files = [] } = progress.read();
    if (files.some((path) => stillUsed.has(path))) continue;
    if (pair !== undefined) own.fingerprints.add(fingerprintOf(pair.certPem));
    const written = files.filter((path) => [pair?.certPem, pair?.keyPem].includes(place.read(path) ?? ''));
    own.files.push(...written, progress.path);
  }
  const pins = [
    join(directory, `${id}-cluster.crt`),
    ...(dataDir === null ? [] : [storedPinFile(dataDir, id)]),
  ];
  const files = [...new Set([...own.files, ...pins])].filter(
    (path) => !stillUsed.has(path) && place.read(path) !== null,
  );
  return { ...own, files };
}

/**
 * The monitoring stops first, because a running Rollcall would report a revoked certificate as an outage. The
 * recorded progress lets the command be repeated after the cluster has left the configuration.
 */
export async function applyUnenroll(
  client: AdminClient,
  choice: ClusterChoice,
  plan: UnenrollPlan,
  waitForReload: () => Promise<void>,
): Promise<Result<null, EnrollFailure>> {
  const { place, configPath } = choice;
  const { name, fingerprints, files } = plan;
  const again = 'run the command again to remove the rest';
  const progress = progressOf(choice, 'removal', plan.serverFingerprint);
  const recorded = progress.record({ name, fingerprints, files });
  if (!recorded.ok) return recorded;
  const edited = plan.config && place.edit(configPath, plan.config.edits);
  if (edited?.ok === false) {
    progress.clear();
    return err(configFailure(edited.error, 'nothing was changed'));
  }
  await waitForReload();
  for (const { label, request } of plan.removals) {
    const removed = await client.send(request);
    if (!removed.ok)
      return err(
        serverFailure(
          `${name} is no longer monitored, but the ${label} could not be removed: ${removed.error}`,
          again,
        ),
      );
  }
  try {
    for (const path of plan.files) place.remove(path);
    progress.clear();
    return ok(null);
  } catch (error) {
    return err(
      configFailure(
        `${plan.name} was removed, but its files were not: ${reasonOf(error)}`,
        `delete ${plan.files.join(', ')}`,
      ),
    );
  }
}
