/** Maps changed files to tests for `npm run test:full -- --changed`. */

type Area = {
  /** Path prefixes of the source files. */
  changed: readonly string[];
  /** Path prefixes of the tests. */
  tests: readonly string[];
};

const PAGES = 'e2e/specs/';
const SIMULATION = 'e2e/simulation/';
const WITH_A_PAST = [
  'timeline',
  'moment',
  'compare',
  'availability',
  'review',
  'recording',
  'export',
  'notes',
].map((name) => PAGES + name);

/** The first matching area applies. */
export const AREAS: readonly Area[] = [
  {
    changed: ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', 'LICENSE', '.github/'],
    tests: [],
  },
  {
    changed: ['docs/reverse-proxy/', 'e2e/reverse-proxy/', 'proxy/auth/base-path.ts', 'web/url/base-path.ts'],
    tests: ['e2e/system/reverse-proxy', 'e2e/system/below-path', 'e2e/system/postgres-balanced'],
  },
  {
    changed: ['docs/metrics', 'proxy/features/metrics/'],
    tests: ['proxy/features/metrics/', 'e2e/system/metrics'],
  },
  {
    changed: ['docs/alerts.md', 'proxy/features/alerts/'],
    tests: [
      'proxy/features/alerts/',
      'e2e/system/alerts',
      'e2e/system/two-member-outage',
      `${PAGES}alerts`,
      SIMULATION,
    ],
  },
  {
    changed: ['docs/actions.md', 'proxy/features/actions/', 'web/components/actions/'],
    tests: [
      'proxy/features/actions/',
      'web/components/actions/',
      `${PAGES}actions`,
      `${PAGES}maintenance`,
      'e2e/system/actions',
      'e2e/system/disturbed-actions',
      'e2e/system/rolling-maintenance',
      'proxy/demo/maintenance',
      SIMULATION,
      'e2e/system/placement',
    ],
  },
  {
    changed: ['proxy/domain/placement/'],
    tests: [
      'proxy/domain/',
      'proxy/features/actions/',
      'proxy/features/resilience/',
      `${PAGES}actions`,
      'e2e/system/placement',
      'e2e/system/resilience',
    ],
  },
  {
    changed: ['proxy/domain/resilience/'],
    tests: ['proxy/domain/', 'proxy/features/resilience/', 'e2e/system/resilience'],
  },
  { changed: ['e2e/system/placement/'], tests: ['e2e/system/placement', 'e2e/system/resilience'] },
  { changed: ['docs/ansible/'], tests: ['e2e/system/rolling-maintenance'] },
  { changed: ['docs/kiosk/', 'e2e/kiosk/'], tests: ['e2e/kiosk/', `${PAGES}wall-kiosk`] },
  { changed: ['docs/install.md'], tests: ['e2e/launcher/package', 'e2e/launcher/release'] },
  { changed: ['packaging/'], tests: ['packaging/', 'e2e/launcher/release'] },
  { changed: ['docs/'], tests: ['web/pages/docs/', 'e2e/manual-links', `${PAGES}manual`] },
  { changed: ['bench/'], tests: ['bench/'] },
  {
    changed: [
      'bin/',
      'rollcall.mjs',
      'package.json',
      'web/package.json',
      'Containerfile',
      'compose.yaml',
      '.nvmrc',
      'proxy/vite.config.ts',
    ],
    tests: ['e2e/launcher'],
  },

  { changed: ['web/pages/wall/'], tests: ['web/pages/wall/', `${PAGES}wall`, `${PAGES}display`] },
  { changed: ['web/pages/timeline/', 'web/pages/compare/'], tests: ['web/pages/', ...WITH_A_PAST] },
  { changed: ['web/pages/login/'], tests: [`${PAGES}access`, `${PAGES}oidc`] },
  { changed: ['web/pages/enroll/'], tests: [`${PAGES}enrol`] },
  { changed: ['web/', 'index.html', 'vite.config.ts'], tests: ['web/', PAGES] },

  {
    changed: ['proxy/features/auth/', 'proxy/auth/', 'proxy/http/tls/'],
    tests: ['proxy/', 'e2e/system/tls', 'e2e/system/tokens', 'e2e/system/reverse-proxy', PAGES],
  },
  { changed: ['proxy/cli/', 'proxy/config/'], tests: ['proxy/', 'e2e/system/', 'e2e/launcher'] },
  { changed: ['proxy/features/doctor/'], tests: ['proxy/features/doctor/', 'e2e/system/doctor'] },
  {
    changed: ['proxy/features/enroll/'],
    tests: [
      'proxy/features/enroll/',
      'e2e/system/enroll',
      'e2e/system/renew',
      'e2e/system/setup',
      'e2e/system/read-only',
      `${PAGES}enrol`,
    ],
  },
  {
    changed: ['proxy/features/forward/'],
    tests: ['proxy/', 'e2e/system/cluster', 'e2e/system/reverse-proxy'],
  },
  { changed: ['proxy/peers/'], tests: ['proxy/peers/', 'e2e/system/postgres'] },
  {
    changed: ['proxy/history/'],
    tests: [
      'proxy/',
      'e2e/system/history',
      'e2e/system/postgres',
      'e2e/system/crash',
      'e2e/system/incident',
      SIMULATION,
      ...WITH_A_PAST,
    ],
  },
  { changed: ['proxy/sim/'], tests: ['proxy/', 'e2e/contract/', PAGES, SIMULATION] },
  { changed: ['proxy/testing/'], tests: ['proxy/'] },

  { changed: ['e2e/specs/', 'e2e/fixtures', 'playwright.config.ts'], tests: [PAGES] },
  { changed: ['e2e/contract/'], tests: ['e2e/contract/', 'e2e/system/'] },
  {
    changed: ['e2e/clusters/'],
    tests: ['e2e/clusters/', 'e2e/contract/', 'e2e/system/', `${PAGES}real-cluster`],
  },
  { changed: [SIMULATION], tests: [SIMULATION] },
  { changed: ['e2e/system/'], tests: ['e2e/system/'] },
];

/** Returns the tests affected by the changed files. A file outside every area selects all tests. */
export function testsOf(changed: readonly string[], testFiles: readonly string[]): string[] {
  const startsWithAny = (path: string, prefixes: readonly string[]): boolean =>
    prefixes.some((prefix) => path.startsWith(prefix));
  const wanted = changed.flatMap((path) => {
    if (testFiles.includes(path)) return [path];
    return AREAS.find((area) => startsWithAny(path, area.changed))?.tests ?? [''];
  });
  return testFiles.filter((file) => startsWithAny(file, wanted));
}
