import { readFileSync } from 'node:fs';

type Manifest = Record<string, { file: string; css?: string[]; imports?: string[] }>;

/** The file list comes from Vite's manifest, so that a new chunk cannot escape the limit. */
const manifest: Manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8'));

/** Returns the built files of the given sources and of their static imports. */
function filesOf(sources: string[], seen = new Set<string>()): string[] {
  for (const source of sources) {
    const built = manifest[source];
    if (built === undefined || seen.has(source)) continue;
    seen.add(source);
    filesOf(built.imports ?? [], seen);
  }
  return [...seen].flatMap((source) => [manifest[source]?.file ?? '', ...(manifest[source]?.css ?? [])]);
}

const styles = Object.values(manifest).flatMap(({ file }) => (file.endsWith('.css') ? [file] : []));
const firstPage = new Set([...filesOf(['index.html', 'web/pages/overview/OverviewPage.tsx']), ...styles]);

export default [
  {
    name: 'script and style of the overview',
    path: [...firstPage].map((file) => `dist/${file}`),
    limit: '205 kB',
    gzip: true,
  },
];
