import { defineConfig, type OxlintOverride } from 'oxlint';

/** The layers of `proxy/`, from top to bottom. A layer may import only the layers below it. `main.ts` is above all of them. */
const PROXY_LAYERS = [
  'cli',
  'app',
  'demo',
  'sim',
  'features',
  'actions',
  'http',
  'peers',
  'cluster',
  'outbound',
  'config',
  'auth',
  'history',
  'lxd',
  'domain',
  'wire',
];

/** The folder of the utility modules, such as `result.ts`. */
const PROXY_UTILITIES = 'util';

function proxyImports(layer: string): string[] {
  const below = PROXY_LAYERS.slice(PROXY_LAYERS.indexOf(layer) + 1);
  // The simulator shares no code with the client that it tests.
  if (layer === 'sim') return [PROXY_UTILITIES];
  // These layers also run in the browser.
  if (layer === 'domain' || layer === 'wire') return below;
  return [...below, PROXY_UTILITIES];
}

/** The siblings that each folder may import. A new folder cannot be imported until it is listed. Tests are exempt. */
const ALLOWED_IMPORTS: Record<string, Record<string, string[]>> = {
  web: {
    pages: ['components', 'ui', 'url', 'api', 'lib'],
    components: ['ui', 'url', 'api', 'lib'],
    api: ['url', 'lib'],
    url: ['lib'],
    ui: ['lib'],
    lib: [],
  },
  proxy: Object.fromEntries(PROXY_LAYERS.map((layer) => [layer, proxyImports(layer)])),
  e2e: { specs: ['fixtures', 'fixtures.ts'] },
};

const TESTS = ['**/*.test.ts', '**/*.test.tsx', '**/*.contract.ts', '**/*.system.ts'];

type Restriction = { group: string[]; message: string };

const GLOBAL_RESTRICTIONS: Restriction[] = [
  { group: [...TESTS, '**/*.e2e.ts'], message: 'Do not import test files.' },
  { group: ['**/index', '**/index.ts'], message: 'Import the file, not a folder index.' },
];

const ROOT_RESTRICTIONS: Record<string, Restriction[]> = {
  web: [
    {
      group: ['**/proxy/**', '**/e2e/**', '**/bench/**'],
      message: 'The web app may import proxy code only through ~wire/* and ~domain/*.',
    },
    { group: ['node:*'], message: 'Node.js modules are not available in the browser.' },
  ],
  proxy: [
    {
      group: ['**/web/**', '**/e2e/**', '**/bench/**', '~wire/*', '~domain/*'],
      message: 'The proxy must not import from web, e2e or bench, or use the aliases of the web app.',
    },
  ],
  e2e: [{ group: ['**/web/**'], message: 'End-to-end tests must not import the code of the web app.' }],
};

/** The subfolders of these folders must not import each other. */
const ISOLATED_SUBFOLDERS: ReadonlySet<string> = new Set(['proxy/features']);

/** Only `main.ts` selects the store implementation. */
const STORES = ['**/history/sqlite.ts', '**/history/postgres.ts'];

const FORBIDDEN_IMPORTS: Record<string, string[]> = {
  // UI primitives are independent of LXD and the query cache.
  'web/ui': ['~wire/*', '~domain/*', '@tanstack/react-query'],
  // A page never imports another page.
  'web/pages': ['./*Page.tsx', './*/*Page.tsx', '../*Page.tsx', '../*/*Page.tsx'],
  'proxy/app': STORES,
  'proxy/features': STORES,
  'proxy/actions': STORES,
  'proxy/http': STORES,
  'proxy/cluster': STORES,
  'proxy/auth': STORES,
  // The schemas are part of the browser bundle, so they use the smaller zod/mini.
  'proxy/wire': ['node:*', 'zod'],
  'proxy/domain': ['node:*', 'zod', 'zod/mini'],
};

/** Relative patterns need one override per folder depth. Files that are nested deeper may not import from any parent folder. */
const MAX_DEPTH = 4;

function restrict(files: string[], patterns: Restriction[], excludeFiles: string[] = []): OxlintOverride {
  return {
    files,
    excludeFiles,
    rules: { 'no-restricted-imports': ['error', { patterns }] },
  };
}

/**
 * All patterns of an override must be in one group. The last match wins within a group, but a negated pattern (`!`) would also
 * exempt the import from every other group.
 */
function folderOverrides(root: string, folder: string, allowed: string[]): OxlintOverride[] {
  const path = `${root}/${folder}`;
  const message = `${path} may import only these siblings: ${allowed.join(', ') || 'none'}. See oxlint.config.ts.`;
  const forbidden = [
    ...[...GLOBAL_RESTRICTIONS, ...(ROOT_RESTRICTIONS[root] ?? [])].flatMap(({ group }) => group),
    ...(FORBIDDEN_IMPORTS[path] ?? []),
  ];
  const byDepth = Array.from({ length: MAX_DEPTH + 1 }, (_, depth) => {
    const toRoot = '../'.repeat(depth + 1);
    const outside = ISOLATED_SUBFOLDERS.has(path) && depth > 0 ? '../'.repeat(depth) : toRoot;
    const exceptions = allowed.map((name) => `!${toRoot}${name}${name.endsWith('.ts') ? '' : '/**'}`);
    const group = [`${outside}**`, ...exceptions, `${toRoot}main.ts`, ...forbidden];
    return restrict([`${path}/${'*/'.repeat(depth)}*`], [{ group, message }], TESTS);
  });
  const tooDeep = {
    group: ['../**', ...forbidden],
    message: 'This file is nested too deeply. See oxlint.config.ts.',
  };
  return [restrict([`${path}/**`], [tooDeep], TESTS), ...byDepth];
}

const BUILD_CONFIGS = '**/vite*.config.ts';
/** This test compares the timeline in the web app with the history that the proxy recorded, so it imports both. */
const CROSS_BOUNDARY_TEST = 'web/pages/timeline/review/one-truth.slow.test.ts';

const roots = Object.entries(ROOT_RESTRICTIONS).map(([root, patterns]) =>
  restrict([`${root}/**`], [...GLOBAL_RESTRICTIONS, ...patterns], [CROSS_BOUNDARY_TEST, BUILD_CONFIGS]),
);
const folders = Object.entries(ALLOWED_IMPORTS).flatMap(([root, table]) =>
  Object.entries(table).flatMap(([folder, allowed]) => folderOverrides(root, folder, allowed)),
);

/** Stored rows must stay readable in all later versions, so their schemas must not depend on other code. */
const stored = restrict(
  ['proxy/history/stored/*'],
  [
    ...GLOBAL_RESTRICTIONS,
    { group: ['../**'], message: 'Stored rows have their own schemas. See stored/part.ts.' },
  ],
  TESTS,
);

/** A checker that shared rules with the product would share its mistakes. */
const checker = restrict(
  ['e2e/simulation/check/**'],
  [
    {
      group: [
        '**/proxy/**',
        '!**/proxy/wire/**',
        '~domain/*',
        '**/web/**',
        ...GLOBAL_RESTRICTIONS.flatMap(({ group }) => group),
      ],
      message: 'The checker may import only the wire schemas, and nothing from domain/ or features/.',
    },
  ],
  TESTS,
);

/** Tools require a default export from their configuration files. */
const defaultExports: OxlintOverride = {
  files: ['**/*.config.ts'],
  rules: { 'import/no-default-export': 'off' },
};

const WEB_PLUGINS: NonNullable<OxlintOverride['plugins']> = [
  'typescript',
  'unicorn',
  'oxc',
  'import',
  'promise',
  'react',
  'jsx-a11y',
];
const WEB_RULES = {
  'react/rules-of-hooks': 'error',
  'react/exhaustive-deps': 'error',
  'react/react-in-jsx-scope': 'off',
} as const;
const RAW_CONTROLS = ['button', 'input', 'select', 'textarea'].map((element) => ({
  element,
  message: 'Use the primitive from web/ui.',
}));

export default defineConfig({
  plugins: ['typescript', 'unicorn', 'oxc', 'import', 'promise'],
  categories: { correctness: 'error', suspicious: 'error' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['dist/', '.cache/', '.node/', 'data/', 'test-results/'],
  rules: {
    'typescript/no-explicit-any': 'error',
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/consistent-type-imports': 'error',
    'typescript/only-throw-error': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/ban-ts-comment': 'error',
    'import/no-cycle': 'error',
    'import/no-default-export': 'error',
    'no-restricted-imports': ['error', { patterns: GLOBAL_RESTRICTIONS }],
    // Reports exhaustive switches, which the compiler already checks.
    'typescript/consistent-return': 'off',
    // Most objects are built from closures, so their methods do not use `this`.
    'typescript/unbound-method': 'off',
    // Small helpers are often easier to read next to their use.
    'unicorn/consistent-function-scoping': 'off',
    // Style sheets, fonts and reflect-metadata are imported for their side effects.
    'import/no-unassigned-import': 'off',
    // `fc.string()` and `z.string()` are the documented way to use these libraries.
    'import/no-named-as-default-member': 'off',
    // The compiler already checks the return type of `then` callbacks.
    'promise/always-return': 'off',
    // `z.catch(schema, value)` is mistaken for a promise method.
    'promise/valid-params': 'off',
    // Reports the copy of a set that is modified during iteration.
    'unicorn/no-useless-spread': 'off',
    // A leading underscore marks an unused parameter.
    'no-underscore-dangle': 'off',
    // Reports conditions that are modified in a callback.
    'no-unmodified-loop-condition': 'off',
    eqeqeq: 'error',
    'no-var': 'error',
    'prefer-const': 'error',
  },
  overrides: [
    { files: ['web/ui/**'], plugins: WEB_PLUGINS, rules: WEB_RULES },
    {
      files: ['web/**'],
      excludeFiles: ['web/ui/**'],
      plugins: WEB_PLUGINS,
      rules: { ...WEB_RULES, 'react/forbid-elements': ['error', { forbid: RAW_CONTROLS }] },
    },
    // `postMessage` has no target origin in worker threads.
    { files: ['proxy/**'], rules: { 'unicorn/require-post-message-target-origin': 'off' } },
    // The fallback script must run in ES5 browsers.
    { files: ['web/fallback/*.js'], rules: { 'no-var': 'off', 'unicorn/prefer-add-event-listener': 'off' } },
    // The launcher runs on Node 18, which has no toSorted.
    { files: ['*.mjs', 'bin/*.mjs'], rules: { 'unicorn/no-array-sort': 'off' } },
    ...roots,
    ...folders,
    stored,
    checker,
    defaultExports,
  ],
});
