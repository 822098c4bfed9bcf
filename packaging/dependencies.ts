/** Selects the npm packages that a release contains, using the lockfile. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './files.ts';

type Ranges = Record<string, string>;
type Locked = {
  version: string;
  license?: string;
  dependencies?: Ranges;
  optionalDependencies?: Ranges;
  peerDependencies?: Ranges;
  peerDependenciesMeta?: Record<string, { optional?: boolean }>;
};
type Lock = { packages: Record<string, Locked> };

/** `path` is relative to the checkout, and `id` is `name@version`. */
export type Dependency = { path: string; id: string; license: string };

/** Dependencies of the web app that only build it. */
const BUILD_TOOLS: ReadonlySet<string> = new Set(['vite', '@vitejs/plugin-react', '@tailwindcss/vite']);

/** The packages that a workspace needs at runtime, directly or indirectly. The proxy's workspace is ''. */
export function runtimeDependencies(workspace: '' | 'web'): Dependency[] {
  const { packages }: Lock = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'));
  const paths = new Set<string>([workspace]);
  for (const path of paths) {
    const {
      dependencies,
      optionalDependencies,
      peerDependencies = {},
      peerDependenciesMeta,
    } = packages[path] ?? {};
    const requiredPeers = Object.keys(peerDependencies).filter(
      (name) => peerDependenciesMeta?.[name]?.optional !== true,
    );
    for (const name of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...requiredPeers]) {
      const found = searchPaths(path, name).find((each) => each in packages);
      // An optional package for another platform is not installed.
      if (found !== undefined && !BUILD_TOOLS.has(name) && existsSync(join(ROOT, found))) paths.add(found);
    }
  }
  return Object.entries(packages)
    .filter(([path]) => path !== workspace && paths.has(path))
    .map(([path, { version, license = 'no license' }]) => ({
      path,
      id: `${path.replace(/^.*node_modules\//, '')}@${version}`,
      license,
    }));
}

/** The directories in which Node looks for a package, nearest first. */
function searchPaths(from: string, name: string): string[] {
  const segments = from.split('/').filter((segment) => segment !== '');
  return Array.from({ length: segments.length + 1 }, (_, dropped) =>
    [...segments.slice(0, segments.length - dropped), 'node_modules', name].join('/'),
  );
}

/** Returns the license and notice files of a package, or names its license if it has no such file. */
export function readLicense({ path, license }: Dependency): string {
  const texts = readdirSync(join(ROOT, path), { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(?:licen[cs]e|copying|notice)/i.test(entry.name))
    .map(({ name }) => readFileSync(join(ROOT, path, name), 'utf8').trim());
  if (texts.length > 0) return texts.join('\n\n');
  const readme = readdirSync(join(ROOT, path)).find((name) => /^readme/i.test(name));
  const text = readme === undefined ? '' : readFileSync(join(ROOT, path, readme), 'utf8');
  return /^#+ *licen[cs]e\b[^]*/im.exec(text)?.[0].trim() ?? `Licensed under ${license}.`;
}
