import { basename, resolve } from 'node:path';
import { defineConfig, normalizePath, type Plugin } from 'vite';

const MAIN = 'proxy/main.ts';
/** Each step of a command's start loads the next, and names the chunk with the code that it adds. */
const STEPS = { 'command-line': MAIN, settings: 'proxy/app/run-command.ts', server: 'proxy/app/start.ts' };
const HISTORY_WORKER = 'proxy/core/history/worker/thread.ts';
const DOCTOR_WORKER = 'proxy/features/doctor/history-thread.ts';
const DOCTOR_PROCESS = 'proxy/features/doctor/blocks-process.ts';
const POSTGRES_STORE = 'proxy/core/history/postgres.ts';
const LAZY_MODULES = 'proxy/app/lazy-modules.ts';

/** Compiles the proxy. Node does not run TypeScript from node_modules, and elsewhere needs 40 MB more memory for it. */
export default defineConfig({
  publicDir: false,
  plugins: [workerUrls()],
  // Bundling drops the unused parts of these packages, which saves several megabytes of memory.
  ssr: { noExternal: ['zod', 'kysely', 'commander', 'yaml', 'fastify-type-provider-zod'] },
  build: {
    ssr: true,
    outDir: 'compiled',
    target: 'node26',
    rolldownOptions: {
      input: {
        main: MAIN,
        // A worker's output path must match the relative URL that starts it.
        [`worker/${basename(HISTORY_WORKER, '.ts')}`]: HISTORY_WORKER,
        [basename(DOCTOR_WORKER, '.ts')]: DOCTOR_WORKER,
        [basename(DOCTOR_PROCESS, '.ts')]: DOCTOR_PROCESS,
      },
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: '[name].js',
        // V8 keeps the source in memory, at two bytes per character if a single one is beyond Latin-1.
        charset: 'ascii',
        // Names are not mangled, so that stack traces stay readable.
        minify: { compress: true, mangle: false, codegen: { removeWhitespace: true } },
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [{ debugName: 'proxy', name: chunkName }],
        },
      },
    },
  },
});

type ModuleGraph = { getModuleInfo(id: string): { isEntry: boolean; importers: readonly string[] } | null };

/** Groups modules into a few chunks, so that commands, the server and the history worker load only the code that they need. */
function chunkName(id: string, graph: ModuleGraph): string | null {
  // Entries use top-level await, so a lazy chunk that imported an entry would deadlock.
  if (graph.getModuleInfo(id)?.isEntry === true) return null;
  const importers = staticImporters(id, graph);
  const isUsedBy = (path: string): boolean => importers.has(normalizePath(resolve(path)));
  const [step] = Object.entries(STEPS).find(([, path]) => isUsedBy(path)) ?? [];
  if (step !== undefined)
    return isUsedBy(HISTORY_WORKER) || isUsedBy(POSTGRES_STORE) ? `${step}-shared` : step;
  if (isUsedBy(HISTORY_WORKER)) return 'history';
  if (isUsedBy(POSTGRES_STORE)) return 'postgres-store';
  return isUsedBy(LAZY_MODULES) ? 'lazy' : 'commands';
}

/** Returns a module and all modules that import it statically, directly or indirectly. */
function staticImporters(id: string, graph: ModuleGraph): Set<string> {
  const modules = new Set([id]);
  for (const module of modules)
    for (const importer of graph.getModuleInfo(module)?.importers ?? []) modules.add(importer);
  return modules;
}

const WORKER_EXTENSION = /(?<=new URL\('\.\/[\w/-]+)\.ts(?=', import\.meta\.url\))/g;

/** Changes `.ts` to `.js` in the URLs of worker threads. */
function workerUrls(): Plugin {
  return {
    name: 'rollcall:worker-urls',
    enforce: 'pre',
    transform: {
      filter: { id: /\/proxy\// },
      handler: (code) => ({ code: code.replaceAll(WORKER_EXTENSION, '.js'), map: null }),
    },
  };
}
