/** The bill of materials and the licenses of everything that a release bundles. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Dependency, readLicense } from './dependencies.ts';
import { ROOT, run } from './files.ts';
import type { Runtime } from './runtime.ts';

type Bom = {
  metadata: { component: { 'bom-ref': string } };
  components: { 'bom-ref': string }[];
  dependencies: { ref: string; dependsOn: string[] }[];
};

const NO_LICENSE = 'The license file of this Node.js is missing. Do not distribute this package.';

/** Takes the output of `npm run sbom`, removes the build tools and adds the runtime. */
export function formatBom(bundled: readonly Dependency[], runtime: Runtime, workDir: string): string {
  run(ROOT, process.execPath, 'packaging/sbom.ts', workDir);
  const bom: Bom = JSON.parse(readFileSync(join(workDir, 'rollcall.cdx.json'), 'utf8'));
  const web: { name: string; version: string } = JSON.parse(
    readFileSync(join(ROOT, 'web/package.json'), 'utf8'),
  );
  const application = bom.metadata.component['bom-ref'];
  const refs = new Set([application, `${web.name}@${web.version}`, ...bundled.map(({ id }) => id)]);
  const node = {
    'bom-ref': `node@${runtime.version}`,
    type: 'platform',
    name: 'node',
    version: runtime.version,
    purl: `pkg:generic/node@${runtime.version}`,
    cpe: `cpe:2.3:a:nodejs:node.js:${runtime.version}:*:*:*:*:*:*:*`,
    hashes: [{ alg: 'SHA-256', content: sha256(runtime.path) }],
    licenses: [{ license: { id: 'MIT' } }],
  };
  const components = [node, ...bom.components.filter((component) => refs.has(component['bom-ref']))];
  const dependencies = bom.dependencies
    .filter(({ ref }) => refs.has(ref))
    .map(({ ref, dependsOn }) => ({
      ref,
      dependsOn: [
        ...dependsOn.filter((each) => refs.has(each)),
        ...(ref === application ? [node['bom-ref']] : []),
      ],
    }));
  return `${JSON.stringify({ ...bom, components, dependencies }, null, 2)}\n`;
}

export function formatLicenses(bundled: readonly Dependency[], runtime: Runtime): string {
  const unique = new Map(bundled.map((dependency) => [dependency.id, dependency]));
  return [
    'Rollcall bundles the following software.\n',
    section(`Node.js ${runtime.version}`, runtime.license?.trim() ?? NO_LICENSE),
    ...[...unique.values()].map((each) => section(`${each.id} (${each.license})`, readLicense(each))),
  ].join('\n');
}

const section = (title: string, text: string): string => `${title}\n${'='.repeat(title.length)}\n\n${text}\n`;

export const sha256 = (file: string): string => createHash('sha256').update(readFileSync(file)).digest('hex');
