import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { parse } from 'yaml';
import * as z from 'zod/mini';
import type { SHAPES } from './registry.ts';

/** LXD's OpenAPI document in the Debian package. */
const DOCUMENT = '/usr/share/doc/lxd/rest-api.yaml.gz';

/** Definition names in the LXD 5.0.2 document, which omits member state and event payloads. */
export const DOCUMENTED: readonly (readonly [keyof typeof SHAPES, string])[] = [
  ['/1.0', 'Server'],
  ['/1.0/cluster', 'Cluster'],
  ['/1.0/cluster/members', 'ClusterMember'],
  ['/1.0/cluster/groups', 'ClusterGroup'],
  ['/1.0/resources', 'Resources'],
  ['/1.0/storage-pools', 'StoragePool'],
  ['/1.0/storage-pools/{pool}/resources', 'ResourcesStoragePool'],
  ['/1.0/projects', 'Project'],
  ['/1.0/instances', 'Instance'],
  ['/1.0/operations', 'Operation'],
  ['/1.0/warnings', 'Warning'],
];

type Field = {
  $ref?: string | undefined;
  items?: Field | undefined;
  additionalProperties?: Field | boolean | undefined;
};
const Field: z.ZodMiniType<Field> = z.lazy(() =>
  z.object({
    $ref: z.optional(z.string()),
    items: z.optional(Field),
    additionalProperties: z.optional(z.union([z.boolean(), Field])),
  }),
);
const Definitions = z.record(z.string(), z.object({ properties: z.optional(z.record(z.string(), Field)) }));
type Definitions = z.infer<typeof Definitions>;

/** Returns the definitions in LXD's OpenAPI document, or the reason why it is unavailable. */
export async function documentedDefinitions(): Promise<{ definitions: Definitions } | { missing: string }> {
  const packed = await readFile(DOCUMENT).catch(() => undefined);
  if (!packed) return { missing: `${DOCUMENT} does not exist` };
  const document: unknown = parse((await promisify(gunzip)(packed)).toString());
  return z.object({ definitions: Definitions }).parse(document);
}

const REFERENCE = '#/definitions/';

/**
 * Lists a definition's fields in the format of `fieldPathsOf`. Recursive definitions, such as a card's
 * virtual functions, are expanded once.
 */
export function documentedPathsOf(definitions: Definitions, name: string): string[] {
  const pathsOf = (definition: string, path: string, above: readonly string[]): string[] => {
    if (above.filter((each) => each === definition).length > 1) return [];
    const fields = Object.entries(definitions[definition]?.properties ?? {});
    const prefix = path === '' ? '' : `${path}.`;
    return fields.flatMap(([key, field]) => pathsBelow(field, `${prefix}${key}`, [...above, definition]));
  };
  const pathsBelow = (field: Field, path: string, above: readonly string[]): string[] => {
    const { $ref, items, additionalProperties } = field;
    const target = $ref?.replace(REFERENCE, '');
    if (target !== undefined && definitions[target]?.properties) return pathsOf(target, path, above);
    if (items) return pathsBelow(items, `${path}[]`, above);
    if (typeof additionalProperties === 'object') return pathsBelow(additionalProperties, `${path}.*`, above);
    return [path];
  };
  return pathsOf(name, '', []);
}

/** Strips map and list suffixes, because the document describes some of them as plain objects. */
export const bare = (paths: readonly string[]): string[] => [
  ...new Set(paths.map((path) => path.replace(/(\.\*|\[\])+$/, ''))),
];
