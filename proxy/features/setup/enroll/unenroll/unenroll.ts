/** Removes what enrollment added to a cluster, to the configuration file and next to that file. */

import { idFromName } from '#core/config/values.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { AdminClient } from '../admin/client.ts';
import { inspectServer } from '../admin/server.ts';
import { findCluster, readRequired } from '../configured-cluster.ts';
import { clusterIn, clustersIn } from '../edit-config.ts';
import { pathsIn } from '../edit-config.ts';
import { type ClusterChoice, reachCluster } from '../enroll-with-client.ts';
import { readConfig } from '../enroll.ts';
import { type EnrollFailure, configFailure, reasonOf, serverFailure } from '../failure.ts';
import { clustersInProgress, progressOf } from '../progress.ts';
import { readInventory } from './inventory.ts';
import { type LocalPlan, planLocal } from './local-plan.ts';
import { type ServerPlan, planServer } from './server-plan.ts';

export type UnenrollPlan = ServerPlan & LocalPlan;

/** Changes nothing. */
export async function planUnenroll(
  client: AdminClient,
  choice: ClusterChoice,
): Promise<Result<UnenrollPlan, EnrollFailure>> {
  const server = await inspectServer(client);
  if (!server.ok) return server;
  const rest = planRest(choice, server.value.fingerprint);
  if (rest === null) return planAll(client, choice);
  const inventory = await readInventory(client, server.value);
  if (!inventory.ok) return inventory;
  return ok({ ...rest, ...planServer(inventory.value, new Set(rest.fingerprints)) });
}

/** Returns null unless an earlier run stopped after it had edited the configuration. */
function planRest(choice: ClusterChoice, serverFingerprint: string): LocalPlan | null {
  const { name, fingerprints = [], files = [] } = progressOf(choice, 'removal', serverFingerprint).read();
  if (name === undefined || idFromName(choice.name ?? name) !== idFromName(name)) return null;
  const text = readRequired(choice.place, choice.configPath);
  if (!text.ok || !clustersIn(text.value).ok || clusterIn(text.value, name).ok) return null;
  // The cluster may have been added again under another name.
  const used = pathsIn(text.value, choice.configPath);
  if (files.some((path) => used.has(path))) return null;
  return { name, serverFingerprint, fingerprints, config: null, files, kept: [] };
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
  const local = planLocal(choice, cluster);
  if (!local.ok) return local;
  const plan = planServer(inventory.value, new Set(local.value.fingerprints));
  return ok({ ...local.value, ...plan, kept: [...plan.kept, ...local.value.kept] });
}

/**
 * Plans the removal of a cluster that is gone for good. Without a name, it takes one whose removal was interrupted, or
 * else the only configured one.
 */
export function planWithoutServer(choice: ClusterChoice): Result<UnenrollPlan, EnrollFailure> {
  const [rest] = clustersInProgress(choice, 'removal').flatMap((each) => planRest(choice, each) ?? []);
  const local = rest === undefined ? planConfigured(choice) : ok(rest);
  if (!local.ok) return local;
  const { fingerprints, kept } = local.value;
  const trusted = fingerprints.map((each) => `certificate ${each}: it stays trusted on the cluster`);
  return ok({
    ...local.value,
    removals: [],
    kept: [...trusted, 'any group, pending token and scriptlet that Rollcall added to the cluster', ...kept],
    followUp: ['Nothing was revoked. If the cluster comes back, see docs/enrollment.md#remove-a-cluster.'],
  });
}

function planConfigured(choice: ClusterChoice): Result<LocalPlan, EnrollFailure> {
  const { place, configPath, dataDir = null } = choice;
  const config = readConfig({ ...choice, name: null });
  if (!config.ok) return config;
  const [only, other] = config.value.ids;
  if (only === undefined)
    return err(configFailure(`${configPath} has no cluster`, 'select another file with --config FILE'));
  if (choice.name === null && other !== undefined)
    return err(
      configFailure(`${configPath} has several clusters`, `name one of ${config.value.ids.join(', ')}`),
    );
  const cluster = findCluster(place, configPath, choice.name ?? only, dataDir);
  if (!cluster.ok) return cluster;
  return planLocal(choice, cluster.value);
}

/**
 * The monitoring stops first, because a running Rollcall would report a revoked certificate as an outage. The
 * recorded progress lets the command be repeated after the cluster has left the configuration. `client` is null for
 * a plan that removes nothing from the server.
 */
export async function applyUnenroll(
  client: AdminClient | null,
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
    const removed = await client?.send(request);
    if (removed?.ok === false)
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
