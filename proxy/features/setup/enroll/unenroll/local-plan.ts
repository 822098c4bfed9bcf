/** Decides what to remove from this host: the cluster's configuration, and the files that only it uses. */

import { dirname, join, resolve } from 'node:path';
import { endpointCacheFile } from '#core/cluster/endpoint-cache.ts';
import { contentOf, valueAt } from '#core/config/edit-file.ts';
import { storedPinFile } from '#core/config/stored-pin.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { fingerprintOf, isCreatedByRollcall } from '../client-pair.ts';
import { type ConfiguredCluster, readRequired } from '../configured-cluster.ts';
import { clusterIn, pathsIn } from '../edit-config.ts';
import type { ClusterChoice } from '../enroll-with-client.ts';
import { type EnrollFailure, configFailure, reasonOf } from '../failure.ts';
import { ENROLLMENT_TASKS, progressOf } from '../progress.ts';
import { type ConfigPlan, planConfig } from './config-plan.ts';

export type LocalPlan = {
  name: string;
  serverFingerprint: string;
  /** The certificates that enrollment created. */
  fingerprints: string[];
  /** Null if an earlier run has already removed the cluster from the configuration. */
  config: ConfigPlan | null;
  files: string[];
  kept: string[];
};

export function planLocal(
  choice: ClusterChoice,
  cluster: ConfiguredCluster,
): Result<LocalPlan, EnrollFailure> {
  const { name, pin } = cluster;
  const text = readRequired(choice.place, choice.configPath);
  if (!text.ok) return text;
  const config = planConfig(text.value, name);
  if (!config.ok) return err(configFailure(`${choice.configPath} ${config.error}`, 'nothing was changed'));
  try {
    const own = findOwnFiles(choice, cluster, text.value, config.value.text);
    return ok({
      ...own,
      name,
      serverFingerprint: pin,
      fingerprints: [...own.fingerprints],
      config: config.value,
    });
  } catch (error) {
    const what = `the files of ${name} cannot be read: ${reasonOf(error)}`;
    return err(configFailure(what, 'run the command as their owner or with sudo'));
  }
}

type OwnFiles = { fingerprints: Set<string>; files: string[]; kept: string[] };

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
  const cached = [
    join(directory, `${id}-cluster.crt`),
    ...(dataDir === null ? [] : [storedPinFile(dataDir, id), endpointCacheFile(dataDir, id)]),
  ];
  const files = [...new Set([...own.files, ...cached])].filter(
    (path) => !stillUsed.has(path) && place.read(path) !== null,
  );
  return { ...own, files };
}
