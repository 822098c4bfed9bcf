/** Reads the cluster-wide settings that decide where instances can move. All other options are dropped. */

import { z } from 'zod';
import { DEFAULT_OFFLINE_THRESHOLD_S } from '#core/domain/server-timings.ts';
import { ok } from '#core/util/result.ts';
import type { PlacementSettings } from '#core/wire/placement.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { networkPath } from './availability.ts';
import { withOmitted } from './omissions.ts';
import { projectPath } from './projects.ts';
import { type ReadResult, read, responseListOf, stringMap, text } from './read.ts';

const only = (...keys: string[]) =>
  stringMap.transform((config) =>
    Object.fromEntries(Object.entries(config).filter(([key]) => keys.includes(key))),
  );

const Projects = responseListOf(
  z.object({
    name: z.string(),
    config: only('restricted', 'restricted.cluster.groups', 'features.networks'),
  }),
);
const Networks = responseListOf(z.object({ name: z.string(), type: text(), managed: z.boolean() })).transform(
  (all) => all.flatMap(({ name, type, managed }) => (managed ? [{ name, type }] : [])),
);
const PlacementGroups = responseListOf(
  z.object({ project: text('default'), name: z.string(), config: only('policy', 'rigor') }),
);

/**
 * A client without permission gets an empty configuration, or only public keys such as `user.ui.*`. A server
 * that Rollcall can connect to always has a listen address, so that key shows that nothing is hidden.
 */
const ADDRESS_KEYS = ['core.https_address', 'cluster.https_address'];

const Server = z
  .object({ config: z.nullish(z.record(z.string(), z.unknown())) })
  .transform(
    ({ config }): Pick<PlacementSettings, 'healingThresholdMs' | 'hasScriptlet' | 'offlineThresholdMs'> => {
      if (!config || !ADDRESS_KEYS.some((key) => key in config))
        return { healingThresholdMs: null, hasScriptlet: null };
      const seconds = Number(config['cluster.healing_threshold'] ?? 0);
      const delayS = seconds > 0 ? Math.max(0, Number(config['cluster.healing_delay']) || 0) : 0;
      const offlineS = Number(config['cluster.offline_threshold'] ?? DEFAULT_OFFLINE_THRESHOLD_S);
      return {
        ...(Number.isSafeInteger(offlineS) && offlineS > 0 && { offlineThresholdMs: offlineS * 1000 }),
        healingThresholdMs: Number.isSafeInteger(seconds) && seconds >= 0 ? (seconds + delayS) * 1000 : null,
        hasScriptlet: Boolean(config['instances.placement.scriptlet']),
      };
    },
  );

const DENIALS: ReadonlySet<Failure['kind']> = new Set(['forbidden', 'not-found', 'not-implemented']);

const groupPath = ({ name, project }: { name: string; project: string }): string =>
  `/1.0/placement-groups/${encodeURIComponent(name)}?project=${encodeURIComponent(project)}`;

/** The settings omit a project without options, but have networks only if the default project was visible. */
function knownProjects(before: PlacementSettings | null): NonNullable<PlacementSettings['projects']> {
  const projects = before?.projects ?? [];
  const lacksDefault = Boolean(before?.networks) && !projects.some(({ name }) => name === 'default');
  return lacksDefault ? [{ name: 'default', config: {} }, ...projects] : projects;
}

const byName = (a: { name: string }, b: { name: string }): number => a.name.localeCompare(b.name);

/**
 * `GET /1.0`, and the lists of projects, networks and placement groups. A list that the certificate cannot
 * read is null. So is one that failed for another reason, which also sets `leftOut` so that it is retried.
 */
export async function fetchPlacementSettings(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  supports: (extension: string) => boolean,
  options: GetOptions,
  before: PlacementSettings | null,
): ReadResult<PlacementSettings> {
  // This request needs the database. Without it, `/1.0` may omit the cluster-wide keys, as if they were unset.
  const listed = await read(client, origin, '/1.0/projects?recursion=1', Projects, options);
  if (!listed.ok && !DENIALS.has(listed.error.kind)) return listed;
  const server = await read(client, origin, '/1.0', Server, options);
  if (!server.ok) return server;
  let ms = server.value.ms + (listed.ok ? listed.value.ms : 0);
  let leftOut: Failure | null = null;
  const readList = async <T extends { name: string }>(
    path: string,
    schema: z.ZodType<T[]>,
    known: readonly T[],
    pathOf: (item: T) => string,
  ) => {
    const response = await read(client, origin, path, schema, options);
    if (!response.ok) {
      if (!DENIALS.has(response.error.kind)) leftOut = response.error;
      return null;
    }
    ms += response.value.ms;
    return (
      await withOmitted(client, origin, { listed: response.value.value, known, pathOf }, options)
    ).toSorted(byName);
  };

  const visible = listed.ok
    ? await withOmitted(
        client,
        origin,
        { listed: listed.value.value, known: knownProjects(before), pathOf: projectPath },
        options,
      )
    : [];
  // Incus returns empty lists, instead of an error, for projects that the certificate cannot access.
  const projects = visible.length > 0 ? visible : null;
  const seesDefault = projects?.some(({ name }) => name === 'default') === true;
  const networks = seesDefault
    ? await readList('/1.0/networks?recursion=1', Networks, before?.networks ?? [], ({ name }) =>
        networkPath(name),
      )
    : null;
  const placementGroups = supports('instance_placement_groups')
    ? projects &&
      (await readList(
        '/1.0/placement-groups?recursion=1&all-projects=true',
        PlacementGroups,
        before?.placementGroups ?? [],
        groupPath,
      ))
    : [];
  const { healingThresholdMs, hasScriptlet, offlineThresholdMs } = server.value.value;
  const value: PlacementSettings = {
    healingThresholdMs,
    hasScriptlet: supports('instances_placement_scriptlet') ? hasScriptlet : false,
    networks,
    projects: projects?.filter(({ config }) => Object.keys(config).length > 0).toSorted(byName) ?? null,
    placementGroups,
    ...(offlineThresholdMs !== undefined && { offlineThresholdMs }),
  };
  return ok({ value, origin, ms, leftOut });
}
