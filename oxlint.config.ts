import { posix } from 'node:path';
import { defineConfig, type OxlintOverride } from 'oxlint';
import type { Boundary } from './bin/check/lint-plugin.ts';

/** The layers of `proxy/core/`, from top to bottom. A layer may import only the layers below it. */
const CORE_LAYERS = [
  'cli',
  'routes',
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
  'util',
];

function coreImports(layer: string): string[] {
  const below = CORE_LAYERS.slice(CORE_LAYERS.indexOf(layer) + 1);
  // These layers also run in the browser.
  return layer === 'domain' || layer === 'wire' ? below.filter((name) => name !== 'util') : below;
}

/** The other features that a feature may import. `boundaries.test.ts` rejects a cycle. */
export const FEATURE_USES: Record<'proxy' | 'web', Record<string, string[]>> = {
  proxy: {
    alerts: ['review'],
    demo: ['alerts', '../sim'],
    digest: ['resilience'],
    doctor: ['setup'],
    maintenance: ['actions'],
    resilience: ['actions'],
    setup: ['alerts'],
  },
  web: {
    activity: ['review'],
    alerts: ['actions', 'notes'],
    maintenance: ['actions', 'resilience'],
    resilience: ['actions'],
    review: ['maintenance', 'notes'],
  },
};

const featureImports = (side: 'proxy' | 'web', shared: string[]): Record<string, string[]> =>
  Object.fromEntries(Object.entries(FEATURE_USES[side]).map(([name, uses]) => [name, [...uses, ...shared]]));

const WEB_BASE = ['../ui', '../lib'];

/**
 * The paths that each folder may import, relative to its parent. A later entry replaces an earlier one for the same
 * file. Tests are exempt.
 */
export const ALLOWED_IMPORTS: Record<string, Record<string, string[]>> = {
  web: { features: ['core', 'ui', 'lib'], ui: ['lib'], lib: [] },
  'web/core': {
    pages: ['components', 'url', 'api', ...WEB_BASE],
    components: ['url', 'api', ...WEB_BASE],
    api: ['url', '../lib'],
    url: ['../lib'],
  },
  'web/features': featureImports('web', ['../core', ...WEB_BASE]),
  // The simulator shares no code with the client that it tests.
  proxy: { app: ['core', 'features', 'sim'], features: ['core'], sim: ['core/util'] },
  'proxy/core': Object.fromEntries(CORE_LAYERS.map((layer) => [layer, coreImports(layer)])),
  'proxy/features': featureImports('proxy', ['../core']),
  // Stored rows must stay readable in all later versions. A snapshot test guards the schemas that they share.
  'proxy/core/history': { stored: ['../wire'] },
  e2e: { specs: ['fixtures', 'fixtures.ts'] },
};

const TESTS = ['**/*.test.ts', '**/*.test.tsx', '**/*.contract.ts', '**/*.system.ts'];

const boundaries = Object.entries(ALLOWED_IMPORTS).flatMap(([parent, folders]) =>
  Object.entries(folders).map(([name, siblings]): OxlintOverride => {
    const folder = `${parent}/${name}`;
    const boundary: Boundary = {
      folder,
      allowed: siblings.map((sibling) => posix.join(parent, sibling)),
      isolatesSubfolders: name === 'features',
    };
    return {
      files: [`${folder}/**`],
      excludeFiles: TESTS,
      rules: { 'rollcall/boundaries': ['error', boundary] },
    };
  }),
);

type Restriction = { group: string[]; message: string };

const GLOBAL_RESTRICTIONS: Restriction[] = [
  { group: [...TESTS, '**/*.e2e.ts'], message: 'Do not import test files.' },
  { group: ['**/index', '**/index.ts'], message: 'Import the file, not a folder index.' },
];

const PROXY_CODE = ['**/proxy/**', '#app/**', '#core/**', '#features/**', '#sim/**', '#testing/**'];
const WEB_CODE = ['**/web/**', '#web/**'];
const TEST_CODE = ['**/e2e/**', '#e2e/**', '**/bench/**'];

const NO_NODE: Restriction = {
  group: ['node:*'],
  message: 'Node.js modules are not available in the browser.',
};
const WEB: Restriction[] = [
  {
    group: [...PROXY_CODE, ...TEST_CODE],
    message: 'The web app may import proxy code only through ~wire/*, ~domain/* and ~features/*.',
  },
  NO_NODE,
];
const NO_FEATURE: Restriction = { group: ['~features/**'], message: 'The core must not import a feature.' };
const NO_SERVER_CODE: Restriction = {
  group: ['~features/*/*.ts', '~features/*/*/**', '!~features/*/{wire,rules}/**'],
  message: 'The browser may import only the wire and rules folders of a feature.',
};
const NO_PAGE: Restriction = { group: ['**/*Page.tsx'], message: 'Only the routes import a page.' };
const PROXY: Restriction = {
  group: [...WEB_CODE, ...TEST_CODE, '~wire/*', '~domain/*', '~features/**'],
  message: 'The proxy must not import from web, e2e or bench, or use the aliases of the web app.',
};

const CROSS_BOUNDARY_FILES = [
  '**/vite*.config.ts',
  // Compares the timeline in the web app with the history that the proxy recorded, so it imports both.
  'web/**/one-truth.slow.test.ts',
  // Starts the proxy for the page transcripts.
  'web/testing/scene.ts',
  'web/transcripts/pages.test.ts',
];

function restrict(files: string, excludeFiles: string[], patterns: Restriction[]): OxlintOverride {
  return {
    files: [files],
    excludeFiles,
    rules: { 'no-restricted-imports': ['error', { patterns: [...GLOBAL_RESTRICTIONS, ...patterns] }] },
  };
}

/** Only the last entry that matches a file applies, so a folder repeats the restrictions of its parent. */
const restrictions = [
  restrict('web/**', CROSS_BOUNDARY_FILES, [...WEB, NO_SERVER_CODE]),
  restrict('web/{core,lib}/**', TESTS, [...WEB, NO_FEATURE]),
  restrict('web/ui/**', TESTS, [
    ...WEB,
    {
      group: ['~wire/*', '~domain/*', '~features/**', '@tanstack/react-query'],
      message: 'UI primitives are independent of LXD and the query cache.',
    },
  ]),
  restrict('web/core/pages/**', TESTS, [...WEB, NO_FEATURE, NO_PAGE]),
  restrict('web/features/**', TESTS, [...WEB, NO_SERVER_CODE, NO_PAGE]),
  restrict('proxy/**', CROSS_BOUNDARY_FILES, [PROXY]),
  restrict('proxy/{app,features,core/routes,core/http,core/cluster,core/auth}/**', TESTS, [
    PROXY,
    {
      group: ['**/history/sqlite.ts', '**/history/postgres.ts'],
      message: 'Only start.ts selects the store.',
    },
  ]),
  restrict('proxy/{core,features/*}/wire/**', TESTS, [
    PROXY,
    NO_NODE,
    { group: ['zod'], message: 'The browser loads these schemas, so use the smaller zod/mini.' },
  ]),
  restrict('proxy/{core/domain,features/*/rules}/**', TESTS, [
    PROXY,
    NO_NODE,
    { group: ['zod', 'zod/mini'], message: 'Schemas belong in a wire folder.' },
  ]),
  restrict('e2e/**', [], [{ group: WEB_CODE, message: 'End-to-end tests must not import the web app.' }]),
  // A checker that shared rules with the product would share its mistakes.
  restrict('e2e/simulation/check/**', TESTS, [
    {
      // A negated pattern exempts an import from all other groups, so this group repeats them.
      group: [
        ...PROXY_CODE,
        '!**/proxy/core/wire/**',
        '!#core/wire/**',
        '!**/proxy/features/*/wire/**',
        '!#features/*/wire/**',
        '~domain/*',
        ...WEB_CODE,
        ...GLOBAL_RESTRICTIONS.flatMap(({ group }) => group),
      ],
      message: 'The checker may import only the wire schemas, and nothing from domain/ or features/.',
    },
  ]),
];

/** Tools require a default export from their configuration files and plugins. */
const defaultExports: OxlintOverride = {
  files: ['**/*.config.ts', 'bin/check/lint-plugin.ts'],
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
  jsPlugins: [`${import.meta.dirname}/bin/check/lint-plugin.ts`],
  categories: { correctness: 'error', suspicious: 'error' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  ignorePatterns: ['dist/', '.cache/', 'data/', 'test-results/'],
  rules: {
    'typescript/no-explicit-any': 'error',
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/consistent-type-imports': 'error',
    'typescript/only-throw-error': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/ban-ts-comment': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-default-export': 'error',
    'no-restricted-imports': ['error', { patterns: GLOBAL_RESTRICTIONS }],
    'rollcall/subpath-imports': 'error',
    // Reports exhaustive switches, which the compiler already checks.
    'typescript/consistent-return': 'off',
    // Reports `z.NEVER`, and variables that are assigned in a callback.
    'typescript/no-unsafe-never': 'off',
    // Most objects are built from closures, so their methods do not use `this`.
    'typescript/unbound-method': 'off',
    // Small helpers are often easier to read next to their use.
    'unicorn/consistent-function-scoping': 'off',
    // Style sheets, fonts and reflect-metadata are imported for their side effects.
    'import/no-unassigned-import': 'off',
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
    {
      files: ['web/**'],
      excludeFiles: [...TESTS, 'web/testing/**'],
      rules: { 'rollcall/no-query-concatenation': 'error' },
    },
    // `postMessage` has no target origin in worker threads.
    { files: ['proxy/**'], rules: { 'unicorn/require-post-message-target-origin': 'off' } },
    // The fallback script must run in ES5 browsers.
    { files: ['web/fallback/*.js'], rules: { 'no-var': 'off', 'unicorn/prefer-add-event-listener': 'off' } },
    ...boundaries,
    ...restrictions,
    defaultExports,
  ],
});
