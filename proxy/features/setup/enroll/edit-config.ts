/** Reads and edits the clusters in a configuration file. */

import { dirname, resolve } from 'node:path';
import { type Document, visit } from 'yaml';
import { parseYaml } from '#core/config/config-file.ts';
import { contentOf, valueAt } from '#core/config/edit-file.ts';
import { idFromName } from '#core/config/values.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { reasonOf } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';

/** Lists the clusters in the file, or returns an error message if the file cannot be edited. */
export function clustersIn(text: string | null): Result<Names[], string> {
  if (text === null || text.trim() === '') return ok([]);
  const content = contentOf(text);
  if (content === undefined) {
    const document = parseYaml(text);
    const isUnquoted = document.errors.length === 0 && hasUndefinedAlias(document);
    return err(isUnquoted ? 'has a value that starts with * and must be quoted' : 'is not valid YAML');
  }
  if (typeof content !== 'object' || Array.isArray(content)) return err('is not a YAML map');
  const clusters = valueAt(content, ['clusters']) || [];
  if (!Array.isArray(clusters)) return err('has a clusters value that is not a list');
  return ok(
    clusters.map((item) => {
      const name = textAt(item, 'name') ?? '';
      return { name, id: textAt(item, 'id') ?? idFromName(name) };
    }),
  );
}

const stringsIn = (data: unknown): string[] =>
  typeof data === 'string' ? [data] : Object.values(data ?? {}).flatMap(stringsIn);

/** Reads every string in the file as a path, so that no option that names a file is missed. */
export const pathsIn = (text: string, configPath: string): Set<string> =>
  new Set(stringsIn(contentOf(text)).map((each) => resolve(dirname(configPath), each)));

function textAt(data: unknown, key: string): string | null {
  const value = valueAt(data, [key]);
  return typeof value === 'string' && value !== '' ? value : null;
}

function hasUndefinedAlias(document: Document): boolean {
  let isFound = false;
  visit(document, {
    Alias(_key, alias) {
      isFound ||= alias.resolve(document) === undefined;
    },
  });
  return isFound;
}

/** A cluster entry in the file. Missing fields are null. */
export type ClusterEntry = {
  /** The position in `clusters`. */
  index: number;
  id: string;
  endpoints: string[];
  /** The addresses in the `members` option. */
  memberAddresses: string[];
  clientCert: string | null;
  clientKey: string | null;
  serverCert: string | null;
  serverFingerprint: string | null;
  hasActions: boolean;
  metrics: { clientCert: string; clientKey: string } | null;
};

type Names = { name: string; id: string };

const indexOf = (known: readonly Names[], nameOrId: string): number =>
  known.findIndex(({ name, id }) => name === nameOrId || id === nameOrId);

/** Finds a cluster by name or ID. Returns an error message if the file is invalid or has no such cluster. */
export function clusterIn(text: string, name: string): Result<ClusterEntry, string> {
  const known = clustersIn(text);
  if (!known.ok) return known;
  const index = indexOf(known.value, name);
  const cluster = known.value[index];
  if (cluster === undefined) {
    const others = known.value.map((each) => each.name).join(', ');
    return err(`has no cluster "${name}"${others === '' ? '' : `, only ${others}`}`);
  }
  const entry = valueAt(contentOf(text), ['clusters', index]);
  const of = (field: string): unknown => valueAt(entry, [field]);
  const written = (field: string): string | null => textAt(entry, field);
  const endpoints = of('endpoints');
  const metrics = of('metrics');
  return ok({
    index,
    id: cluster.id,
    endpoints: Array.isArray(endpoints) ? endpoints.map(String) : [],
    memberAddresses: Object.values(of('members') ?? {}).map(String),
    clientCert: written('clientCert'),
    clientKey: written('clientKey'),
    serverCert: written('serverCert'),
    serverFingerprint: written('serverFingerprint'),
    hasActions: of('actions') !== undefined,
    metrics:
      typeof metrics === 'object'
        ? { clientCert: textAt(metrics, 'clientCert') ?? '', clientKey: textAt(metrics, 'clientKey') ?? '' }
        : null,
  });
}

/** Sets one key of a cluster. The file is read again, in case it was edited in the meantime. */
export function setInCluster(
  { place, configPath, name }: { place: EnrollFileSystem; configPath: string; name: string },
  key: 'actions' | 'metrics' | 'serverFingerprint',
  value: unknown,
): Result<unknown, string> {
  try {
    const cluster = clusterIn(place.read(configPath) ?? '', name);
    if (!cluster.ok) return err(`${configPath} ${cluster.error}`);
    return place.edit(configPath, [{ set: ['clusters', cluster.value.index, key], value }]);
  } catch (error) {
    return err(`${configPath} cannot be read: ${reasonOf(error)}`);
  }
}
