/** Runs many simulated clusters in one process and writes a Rollcall configuration for them. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { startClusters, writeConfig } from '../../e2e/fixtures/clusters.ts';

const [dir = '', clusters = '', members = ''] = process.argv.slice(2);
const plans = Object.fromEntries(
  Array.from({ length: Number(clusters) }, (_, index) => [
    `cluster-${index + 1}`,
    { members: Number(members), seed: index + 1, realKeys: true },
  ]),
);
const own = join(dir, 'own');
await mkdir(own);
await writeConfig(dir, own, {
  clusters: await startClusters(plans),
  beatMs: 2000,
  certificate: 'viewer',
});
console.log('The fleet is ready.');
