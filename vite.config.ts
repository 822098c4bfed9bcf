import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, normalizePath, type Plugin } from 'vite';
import { streamPage } from './proxy/core/http/page/html-stream.ts';
import { ClusterResponse, ClustersResponse } from './proxy/core/wire/api.ts';
import type { FirstPage } from './proxy/core/wire/first-page.ts';
import { Installation } from './proxy/core/wire/installation.ts';

const proxyAddress = process.env['ROLLCALL_DEV_PROXY'] ?? 'http://127.0.0.1:8484';
const proxyPaths = ['/api', '/1.0', '/lxd', '/healthz', '/readyz', '/metrics'];

/** Parts that the live pages of a cluster rarely or never show, and that are useless without the proxy. */
const ON_DEMAND =
  /\/(?:HistoryBanner|NoHistory|ReloadBanner|ActionRuns|SilenceNote|MemberOutlook|ActionItems|ChangedCertificate|AccessNotice|NoMembersNotice|ServerOverview|actions\/slots)\.tsx$/;

export default defineConfig({
  plugins: [
    react(),
    tailwindcss(),
    inlineFallback(),
    startAfterFirstFrame(),
    renderInDevelopment(),
    compressAssets(),
  ],
  // web/tsconfig.json declares the aliases into the proxy.
  resolve: { tsconfigPaths: true },
  // Assets refer to each other by relative URLs, so one build works under any base path.
  experimental: {
    renderBuiltUrl: (_file, { hostType }) => (hostType === 'html' ? undefined : { relative: true }),
  },
  // Only imported files may end up in dist/.
  publicDir: false,
  build: {
    outDir: 'dist',
    assetsDir: 'assets',
    // Requests a lazy chunk together with all its imports, instead of one level per round trip.
    modulePreload: {
      polyfill: false,
      // The table of these files is in the entry, so it omits the chunk itself, which import() requests anyway.
      resolveDependencies: (file, imports) => imports.filter((each) => each !== file),
    },
    // The content security policy does not allow data: URLs.
    assetsInlineLimit: 0,
    // The first versions with light-dark(). Its polyfill selects one theme for the whole page, but the wall preview has its own.
    cssTarget: ['chrome123', 'edge123', 'firefox120', 'safari17.5'],
    cssCodeSplit: false,
    rolldownOptions: {
      output: {
        // With these groups, the overview loads 3 files instead of about 100, and 10% fewer bytes. Vite splits the rest.
        codeSplitting: {
          groups: [
            { name: 'start', tags: ['$initial'] },
            { debugName: 'common', name: (id, graph) => (commonModules(graph).has(id) ? 'common' : null) },
            // HTTP/1.1 loads six files at a time, and the other pages would share over 100 small ones. With a lower count, each
            // page would load much code that it does not use.
            { debugName: 'shared', name: sharedChunkOf, minShareCount: 4 },
          ],
        },
      },
    },
  },
  server: {
    host: '127.0.0.1',
    strictPort: true,
    // The LXD events endpoint is a WebSocket.
    proxy: Object.fromEntries(proxyPaths.map((path) => [path, { target: proxyAddress, ws: true }])),
  },
});

type ModuleGraph = {
  getModuleInfo(id: string): Record<'importedIds' | 'dynamicallyImportedIds', readonly string[]> | null;
};

const LARGE_PACKAGES = /\/node_modules\/(?:@base-ui|@tanstack\/react-virtual|uplot|marked)\//;
/** Many pages need neither Zod nor the kinds of problem. */
const LARGE_RULES = /\/node_modules\/zod\/|\/domain\/problems\/kinds\//;

/** Whether a module matches `paths` or statically imports one that does, directly or indirectly. */
function uses(paths: RegExp, id: string, graph: ModuleGraph): boolean {
  const modules = new Set([id]);
  for (const module of modules) {
    if (paths.test(module)) return true;
    for (const imported of graph.getModuleInfo(module)?.importedIds ?? []) modules.add(imported);
  }
  return false;
}

function sharedChunkOf(id: string, graph: ModuleGraph): string | null {
  return uses(LARGE_PACKAGES, id, graph) || uses(LARGE_RULES, id, graph) ? null : 'shared';
}

let common: Set<string> | undefined;

/**
 * Everything that the frame and the overview can import, except other pages, `ON_DEMAND` and parts that need a large library. Every page
 * loads these modules right after it starts, so they are available if the proxy becomes unreachable.
 */
function commonModules(graph: ModuleGraph): ReadonlySet<string> {
  if (common !== undefined) return common;
  common = new Set([normalizePath(`${import.meta.dirname}/web/main.tsx`)]);
  for (const module of common) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(module) ?? {};
    for (const id of importedIds) common.add(id);
    if (module.endsWith('/web/app/routes.tsx')) continue;
    for (const id of dynamicallyImportedIds)
      if (!ON_DEMAND.test(id) && !uses(LARGE_PACKAGES, id, graph)) common.add(id);
  }
  return common;
}

/**
 * Inlines web/fallback/ into index.html, because it must work even if no asset loads. The proxy adds the hashes of inline scripts and styles
 * to the content security policy when it starts.
 */
function inlineFallback(): Plugin {
  const read = (path: string): string => readFileSync(`${import.meta.dirname}/${path}`, 'utf8');
  return {
    name: 'rollcall:inline-fallback',
    transformIndexHtml: {
      order: 'pre',
      handler: (html) =>
        html.replace(
          '<!-- web/fallback -->',
          () =>
            `<style>${read('web/fallback/fallback.css')}</style><script>${read('web/fallback/fallback.js')}</script>`,
        ),
    },
  };
}

/**
 * Moves the scripts to the end of the body and delays them, so that they do not block the first paint of the server-rendered HTML. They are not
 * preloaded, because Chromium would download and parse them while it prepares that paint.
 */
function startAfterFirstFrame(): Plugin {
  return {
    name: 'rollcall:start-after-first-frame',
    apply: 'build',
    enforce: 'post',
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const [tag = '', entry = ''] =
          /<script type="module" crossorigin src="([^"]+)"><\/script>/.exec(html) ?? [];
        // Preloading the font avoids a second layout.
        const font = Object.keys(bundle).find((file) => file.endsWith('.woff2'));
        return html
          .replace(tag, `<link rel="preload" as="font" type="font/woff2" crossorigin href="/${font}">`)
          .replace('</body>', `<script type="module">${startScript(entry)}</script></body>`);
      },
    },
  };
}

/**
 * Imports the entry after the next frame, or after 1 s in a background tab, which paints no frames. The class `stuck` means that the app cannot
 * start: see web/fallback/fallback.js.
 */
const startScript = (entry: string): string =>
  `const page=document.documentElement,start=()=>/stuck/.test(page.className)||import("${entry}").catch(()=>{page.className="stuck"});` +
  'if(document.getElementById("root").firstChild){requestAnimationFrame(()=>setTimeout(start));setTimeout(start,1000)}else start()';

/** Renders cluster pages on the development server, with data from the proxy's API. */
function renderInDevelopment(): Plugin {
  const getJson = async (path: string): Promise<unknown> => (await fetch(proxyAddress + path)).json();
  return {
    name: 'rollcall:render-in-development',
    apply: 'serve',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { server, originalUrl: url = '/' }) {
        const [, key] = /^\/(?:clusters|wall)\/([^/?]+)(?:\/members\/[^/?]+)?(?:\?|$)/.exec(url) ?? [];
        if (server === undefined || key === undefined) return html;
        try {
          const at = new URL(url, proxyAddress).searchParams.get('at');
          const cluster = ClusterResponse.parse(
            await getJson(`/api/clusters/${key}${at ? `?at=${at}` : ''}`),
          );
          const page: FirstPage = {
            url,
            clusters: ClustersResponse.parse(await getJson('/api/clusters')),
            cluster,
            viewer: null,
            installation: Installation.parse(await getJson('/api/installation')),
            appearance: '',
          };
          const { attributesOf, renderPage } = await server.ssrLoadModule('/web/render.tsx');
          const rendering = { page, attributes: attributesOf(page), render: () => renderPage(page, '') };
          const rendered = await text(streamPage(html, rendering, { nonce: '', fallback: () => '' }));
          return rendered.replace('</head>', '<link rel="stylesheet" href="/web/styles.css"></head>');
        } catch (error) {
          server.config.logger.warn(`Server rendering of ${url} failed: ${String(error)}`);
          return html;
        }
      },
    },
  };
}

const COMPRESSIBLE = /\.(?:js|css)$/;
/** A smaller file fits in one packet without compression. */
const MIN_COMPRESS_BYTES = 1400;
/** A Brotli copy enlarges the package, so it must save at least this much over gzip. */
const MIN_BROTLI_SAVING_BYTES = 10_000;

/** Precompresses scripts and styles, so that the proxy does not compress them for each request. */
function compressAssets(): Plugin {
  const toGzip = promisify(gzip);
  const toBrotli = promisify(brotliCompress);
  return {
    name: 'rollcall:compress-assets',
    apply: 'build',
    enforce: 'post',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        for (const [fileName, file] of Object.entries(bundle)) {
          const source = Buffer.from(file.type === 'chunk' ? file.code : file.source);
          if (!COMPRESSIBLE.test(fileName) || source.length < MIN_COMPRESS_BYTES) continue;
          const params = {
            [constants.BROTLI_PARAM_QUALITY]: 11,
            [constants.BROTLI_PARAM_SIZE_HINT]: source.length,
          };
          const [gzipped, brotlied] = await Promise.all([
            toGzip(source, { level: 9 }),
            toBrotli(source, { params }),
          ]);
          this.emitFile({ type: 'asset', fileName: `${fileName}.gz`, source: gzipped });
          if (gzipped.length - brotlied.length < MIN_BROTLI_SAVING_BYTES) continue;
          // The manual is opened too rarely to justify a third copy in the package.
          if (file.name === 'DocsPage') continue;
          this.emitFile({ type: 'asset', fileName: `${fileName}.br`, source: brotlied });
        }
      },
    },
  };
}
