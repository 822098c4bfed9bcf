import { defineConfig, type Plugin } from 'vite';

const THREAD_OF_HISTORY = `${import.meta.dirname}/proxy/history/worker/thread.ts`;

/** Compiles the proxy: Node takes no TypeScript from node_modules, and elsewhere needs 40 MB more for it. Only developing runs the source. */
export default defineConfig({
  publicDir: false,
  plugins: [compiledThreads(), inAscii()],
  // Of these only a part is used, and the whole of them takes megabytes of memory.
  ssr: { noExternal: ['zod', 'kysely', 'fastify-type-provider-zod'] },
  build: {
    ssr: true,
    outDir: 'compiled',
    target: 'node22',
    rolldownOptions: {
      input: {
        main: 'proxy/main.ts',
        // Where those that start them look for them.
        'worker/thread': THREAD_OF_HISTORY,
        'history-thread': 'proxy/features/doctor/history-thread.ts',
      },
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: '[name].js',
        // Names stay, for whoever reads of a defect in the log.
        minify: { compress: true, mangle: false, codegen: { removeWhitespace: true } },
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [
            { debugName: 'part', name: (id, context) => partOf(id, (each) => context.getModuleInfo(each)) },
          ],
        },
      },
    },
  },
});

type InfoOf = (id: string) => { isEntry: boolean; importers: readonly string[] } | null;

/** Few files, of which the server and the thread of its history load nothing that they do not need. */
function partOf(id: string, infoOf: InfoOf): string | null {
  // They wait for what they run: nothing that they load later may wait for them.
  if (infoOf(id)?.isEntry === true) return null;
  const isNeededBy = (path: string): boolean =>
    isLoadedWith(`${import.meta.dirname}/proxy/${path}`, id, infoOf);
  const [byServer, byThread] = [isNeededBy('main.ts'), isNeededBy('history/worker/thread.ts')];
  if (byServer && byThread) return 'shared';
  if (byServer) return 'server';
  if (byThread) return 'history';
  return isNeededBy('app/lazy-modules.ts') ? 'seldom' : 'commands';
}

/** Whether a module is there as soon as another one is. */
function isLoadedWith(other: string, id: string, infoOf: InfoOf, seen = new Set<string>()): boolean {
  if (id === other) return true;
  if (seen.has(id)) return false;
  seen.add(id);
  return infoOf(id)?.importers.some((importer) => isLoadedWith(other, importer, infoOf, seen)) ?? false;
}

const THREAD = /(?<=new URL\('\.\/[\w/-]+)\.ts(?=', import\.meta\.url\))/g;

/** Threads are started by the names of their files. */
function compiledThreads(): Plugin {
  return {
    name: 'rollcall:compiled-threads',
    enforce: 'pre',
    transform: {
      filter: { id: /\/proxy\// },
      handler: (code) => ({ code: code.replaceAll(THREAD, '.js'), map: null }),
    },
  };
}

/**
 * Writes every letter that is not ASCII as an escape. V8 keeps the text of a program for as long as that runs, and takes two bytes for each
 * letter where a single one needs them.
 */
export function inAscii(): Plugin {
  return {
    name: 'rollcall:in-ascii',
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk')
          file.code = file.code.replaceAll(
            /[^\0-\u007f]/g,
            (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
          );
    },
  };
}
