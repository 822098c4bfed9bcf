/** Converts between files and the subpath imports that the nearest package.json declares, such as `#core/*`. */

import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** `prefix` is a specifier and `folder` an absolute path, both without their final `*`. */
type Subpath = { prefix: string; folder: string };

const byDirectory = new Map<string, Subpath[]>();

function subpathsIn(directory: string): Subpath[] {
  const known = byDirectory.get(directory);
  if (known !== undefined) return known;
  const [manifest, parent] = [posix.join(directory, 'package.json'), posix.dirname(directory)];
  if (!existsSync(manifest) && parent !== directory) return subpathsIn(parent);
  const { imports = {} }: { imports?: Record<string, string> } = existsSync(manifest)
    ? JSON.parse(readFileSync(manifest, 'utf8'))
    : {};
  const subpaths = Object.entries(imports).map(([specifier, target]) => ({
    prefix: specifier.slice(0, -1),
    folder: posix.join(directory, target).slice(0, -1),
  }));
  byDirectory.set(directory, subpaths);
  return subpaths;
}

/** Returns the absolute path that a relative or subpath import names, or undefined for any other import. */
export function resolveImport(importer: string, specifier: string): string | undefined {
  const directory = posix.dirname(importer);
  if (specifier.startsWith('.')) return posix.join(directory, specifier);
  if (!specifier.startsWith('#')) return undefined;
  const subpath = subpathsIn(directory).find(({ prefix }) => specifier.startsWith(prefix));
  return subpath && posix.join(subpath.folder, specifier.slice(subpath.prefix.length));
}

/** Returns the subpath import of a file, or undefined if the importer's package has none for it. */
export function subpathOf(importer: string, target: string): string | undefined {
  const subpath = subpathsIn(posix.dirname(importer)).find(({ folder }) => target.startsWith(folder));
  return subpath && subpath.prefix + target.slice(subpath.folder.length);
}
