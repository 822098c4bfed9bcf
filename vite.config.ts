import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { firstAnswer } from './proxy/http/page/html-stream.ts';
import { ClusterAnswer, ClustersAnswer } from './proxy/wire/api.ts';
import type { FirstPage } from './proxy/wire/first-page.ts';

const proxyAddress = process.env['ROLLCALL_DEV_PROXY'] ?? 'http://127.0.0.1:8484';
const proxyPaths = ['/api', '/1.0', '/lxd', '/healthz', '/readyz', '/metrics'];

export default defineConfig({
  plugins: [
    react(),
    tailwindcss(),
    plainImports(),
    unusedComponents(),
    startAfterFirstFrame(),
    renderFirst(),
    compressAssets(),
  ],
  resolve: {
    alias: {
      '~wire': `${import.meta.dirname}/proxy/wire`,
      '~domain': `${import.meta.dirname}/proxy/domain`,
    },
  },
  // The page is told below which path it is, and its files find each other wherever that is.
  experimental: {
    renderBuiltUrl: (_file, { hostType }) => (hostType === 'html' ? undefined : { relative: true }),
  },
  // What the build may put into dist/ comes from an import, never from a folder that is copied whole.
  publicDir: false,
  build: {
    outDir: 'dist',
    assetsDir: 'assets',
    // Tells the size check which files the first page loads.
    manifest: true,
    // What a later page imports is in the first script already; the code that would preload it costs more than it saves.
    modulePreload: false,
    // The content security policy allows neither inline scripts nor data: URLs.
    assetsInlineLimit: 0,
    // From these on browsers know light-dark() (widely available by web.dev's Baseline since November 2026). What stands in
    // for it elsewhere is decided once for the whole page, and a preview has colours of its own.
    cssTarget: ['chrome123', 'edge123', 'firefox120', 'safari17.5'],
    // Few requests count more than few bytes on the first load: one style sheet, and the overview together with
    // the libraries. Other pages are scripts of their own, loaded when they are opened.
    cssCodeSplit: false,
    rolldownOptions: {
      output: {
        // What the start needs is one file, however many later pages share pieces of it.
        codeSplitting: {
          groups: [
            {
              debugName: 'start',
              name: (id, context) =>
                !LATER.test(id) && isOfStart(id, (each) => context.getModuleInfo(each)) ? 'start' : null,
            },
            // What pages ask for as soon as there is something to show, the keyboard's part too.
            {
              name: 'board',
              test: /\/(?:ActivityFeed|ActivityNotes|NowPanels|OperationList|WarningList|ServicesPanel|QuorumHelp|Certificates|SortMenu|ColumnsMenu|WhatToDo|WentDown|RowsInSight|HomePage|Keyboard|ask-for-frames|hint)\.tsx?$|\/components\/actions\/(?!Action(?:Dialog|Fields))/,
            },
            { name: 'chart', test: /uplot|ui\/Chart/ },
            {
              name: 'basics',
              test: /\/(?:proxy|web\/(?:lib|url|api|ui(?!\/Modal)))\/|MomentField|MomentWorth|CommandLine|Validity|FactList|(?:Grant|Ring|Answer)Note|utation/,
            },
            {
              name: 'more',
              test: /@base-ui|(?:Dialog|ActionFields|Menu|Help|Banner|RecordingNote|NotFoundPage)\.tsx$|palette|\/pages\/(?:settings|enroll|login|help|wall\/help)\//,
            },
            { name: 'wall', test: /\/pages\/wall\/(?!help)/ },
            { name: 'member', test: /\/pages\/(?:member|instances|overview)\// },
            { name: 'review', test: /\/pages\/(?:timeline|compare)\/|FleetTimelinePage/ },
          ],
        },
      },
    },
  },
  server: {
    host: '127.0.0.1',
    strictPort: true,
    // LXD's events are a websocket.
    proxy: Object.fromEntries(proxyPaths.map((path) => [path, { target: proxyAddress, ws: true }])),
  },
});

/** What a library offers beside what the start needs of it. */
const LATER = /(?:useMutation|mutationObserver)\.js$/;

type ModuleInfo = { isEntry: boolean; importers: readonly string[] } | null;

/** Whether a module is there from the start: reached from the entry by imports that do not wait. */
function isOfStart(id: string, infoOf: (id: string) => ModuleInfo, seen = new Set<string>()): boolean {
  if (seen.has(id)) return false;
  seen.add(id);
  const info = infoOf(id);
  if (info === null) return false;
  return info.isEntry || info.importers.some((importer) => isOfStart(importer, infoOf, seen));
}

/** Calls that make a component or a context, which do nothing where nobody uses it; their library does not say so. */
const MAKERS = /(?<== )(?=React\$1\.(?:forwardRef|createContext|memo)\()/g;

/** For developers' tools alone, and in the way of leaving out what they name. */
const NAMES = /^\w+\.displayName = "\w+";$/gm;

/**
 * What the app never asks of the router: to be measured, and to fetch pages ahead, which takes its framework; and of the cache:
 * lists without end.
 */
const NEVER_ASKED =
  /\binit\.instrumentations\b|(?<== )consumeInstrumentationClientResultMetaReceiver\(router\)|\bshouldPrefetch\b(?= &&)|\binfiniteQueryBehavior\(this\.options\.pages\)/g;

/** What the router tells developers, who have it from the build that they work with. */
const WARNINGS = /(?<=^\s*|\) )warn(?:ing|Once|ingOnce)\(.*\);$/gm;

/** Lets parts of libraries go that the app has no use for, such as the router's forms, links that fetch ahead and instruments. */
function unusedComponents(): Plugin {
  return {
    name: 'rollcall:unused-components',
    apply: 'build',
    transform: {
      filter: { id: /node_modules\/(?:react-router|@tanstack\/query-core)\// },
      handler: (code) => ({
        code: code
          .replaceAll(MAKERS, '/* @__PURE__ */ ')
          .replaceAll(NAMES, '')
          .replaceAll(WARNINGS, ';')
          .replaceAll(NEVER_ASKED, 'undefined'),
        map: null,
      }),
    },
  };
}

/** With one style sheet and nothing preloaded there is nothing that an import has to wait for. */
function plainImports(): Plugin {
  return {
    name: 'rollcall:plain-imports',
    apply: 'build',
    enforce: 'pre',
    load: {
      order: 'pre',
      filter: { id: /vite\/preload-helper/ },
      handler: () => 'export const __vitePreload = (load) => load();',
    },
  };
}

/**
 * Has the page start once the browser has shown what the proxy has rendered: fetching, compiling and running its scripts takes longer
 * than that. They stand at the end, where that has been read.
 */
function startAfterFirstFrame(): Plugin {
  return {
    name: 'rollcall:start-after-first-frame',
    apply: 'build',
    enforce: 'post',
    transformIndexHtml: {
      order: 'post',
      handler(html, { chunk, bundle = {} }) {
        const [tag = '', entry = ''] =
          /<script type="module" crossorigin src="([^"]+)"><\/script>/.exec(html) ?? [];
        const files = [entry, ...(chunk?.imports ?? []).map((file) => `/${file}`)];
        const scripts = files.map((file) => `<link rel="preload" as="script" crossorigin href="${file}">`);
        // With its letters there from the start, the page is laid out once.
        const font = Object.keys(bundle).find((file) => file.endsWith('.woff2'));
        return html
          .replace(tag, `<link rel="preload" as="font" type="font/woff2" crossorigin href="/${font}">`)
          .replace('</body>', `${scripts.join('')}<script type="module">${starter(entry)}</script></body>`);
      },
    },
  };
}

/**
 * By now all of the page has been read; the first frame may have had a part of it. A page in the background paints nothing. What can't be
 * started is `stuck`: index.html sees to that, and knows who need not try.
 */
const starter = (entry: string): string =>
  `const page=document.documentElement,start=()=>/stuck/.test(page.className)||import("${entry}").catch(()=>{page.className="stuck"});` +
  'if(document.getElementById("root").firstChild){requestAnimationFrame(()=>setTimeout(start));setTimeout(start,1000)}else start()';

/** While developing, too, the first answer of a cluster's pages holds what they show, from what the proxy knows of it. */
function renderFirst(): Plugin {
  const ask = async (path: string): Promise<unknown> => (await fetch(proxyAddress + path)).json();
  return {
    name: 'rollcall:render-first',
    apply: 'serve',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { server, originalUrl: url = '/' }) {
        const [, key] = /^\/(?:clusters|wall)\/([^/?]+)(?:\/members\/[^/?]+)?(?:\?|$)/.exec(url) ?? [];
        if (server === undefined || key === undefined) return html;
        try {
          const at = new URL(url, proxyAddress).searchParams.get('at');
          const answer = ClusterAnswer.parse(await ask(`/api/clusters/${key}${at ? `?at=${at}` : ''}`));
          const { verdict: _own, moment, ...view } = answer;
          const cluster = moment === null ? view : { ...view, moment };
          const page: FirstPage = {
            url,
            clusters: ClustersAnswer.parse(await ask('/api/clusters')),
            cluster,
            viewer: null,
            appearance: '',
          };
          const { attributesOf, renderPage } = await server.ssrLoadModule('/web/render.tsx');
          const rendering = { page, attributes: attributesOf(page), render: () => renderPage(page, '') };
          const rendered = await text(firstAnswer(html, rendering, { nonce: '', words: () => '' }));
          return rendered.replace('</head>', '<link rel="stylesheet" href="/web/styles.css"></head>');
        } catch (error) {
          server.config.logger.warn(`The first answer of ${url} could not be rendered: ${String(error)}`);
          return html;
        }
      },
    },
  };
}

const COMPRESSIBLE = /\.(?:js|css)$/;
/** Below this it is one packet anyway. */
const SMALLEST_BYTES = 1400;
/** What Brotli has to save beyond gzip: less than this nobody notices, and each file more is there in every installation. */
const WORTH_A_FILE_BYTES = 10_000;

/** Puts a .gz beside every text file of the build, and a .br where that is clearly smaller, so that the proxy compresses nothing while serving. */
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
          if (!COMPRESSIBLE.test(fileName) || source.length < SMALLEST_BYTES) continue;
          const params = {
            [constants.BROTLI_PARAM_QUALITY]: 11,
            [constants.BROTLI_PARAM_SIZE_HINT]: source.length,
          };
          const [gzipped, brotlied] = await Promise.all([
            toGzip(source, { level: 9 }),
            toBrotli(source, { params }),
          ]);
          this.emitFile({ type: 'asset', fileName: `${fileName}.gz`, source: gzipped });
          if (gzipped.length - brotlied.length < WORTH_A_FILE_BYTES) continue;
          this.emitFile({ type: 'asset', fileName: `${fileName}.br`, source: brotlied });
        }
      },
    },
  };
}
