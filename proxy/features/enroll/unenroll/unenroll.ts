/** Removes what enrollment added to a cluster, to the configuration file and next to that file. */
import { dirname, join, resolve } from 'node:path';
import { contentOf, valueAt } from '../../../config/edit-file.ts';
import { storedPinFile } from '../../../config/stored-pin.ts';
import { type Result, err, ok } from '../../../util/result.ts';
import type { AdminClient } from '../admin/client.ts';
import { fingerprintOf, isCreatedByRollcall } from '../client-pair.ts';
import { type ConfiguredCluster, readRequired } from '../configured-cluster.ts';
import { clusterIn } from '../edit-config.ts';
import { type ClusterChoice, reachCluster } from '../enroll-with-client.ts';
import { type EnrollFailure, configFailure, reasonOf, serverFailure } from '../failure.ts';
import { type ConfigPlan, planConfig } from './config-plan.ts';
import { readInventory } from './inventory.ts';
import { type ServerPlan, planServer } from './server-plan.ts';

export type UnenrollPlan = ServerPlan & { name: string; config: ConfigPlan; files: string[] };

/** Changes nothing. */
export async function planUnenroll(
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

/** `before` and `after` are the configuration with and without the cluster. */
function findOwnFiles(
  { place, configPath, dataDir = null }: ClusterChoice,
  { name, id }: ConfiguredCluster,
  before: string,
  after: string,
): OwnFiles {
  const directory = dirname(configPath);
  const stillUsed = new Set(stringsIn(contentOf(after)).map((each) => resolve(directory, each)));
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
  const pins = [
    join(directory, `${id}-cluster.crt`),
    ...(dataDir === null ? [] : [storedPinFile(dataDir, id)]),
  ];
  const files = [...own.files, ...pins].filter((path) => !stillUsed.has(path) && place.read(path) !== null);
  return { ...own, files };
}

/** The configuration and the files go last, so that the command can be repeated after a failure. */
export async function applyUnenroll(
  client: AdminClient,
  { place, configPath }: ClusterChoice,
  plan: UnenrollPlan,
): Promise<Result<null, EnrollFailure>> {
  const again = 'run the command again to remove the rest';
  for (const { label, request } of plan.removals) {
    const removed = await client.send(request);
    if (!removed.ok) return err(serverFailure(`the ${label} could not be removed: ${removed.error}`, again));
  }
  const edited = place.edit(configPath, plan.config.edits);
  if (!edited.ok) return err(configFailure(edited.error, again));
  try {
    for (const path of plan.files) place.remove(path);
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
