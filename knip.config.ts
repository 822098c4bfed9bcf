import type { KnipConfig } from 'knip';

/** Declared in web/package.json, but imported by the top-level vite.config.ts. */
const VITE_PLUGINS = ['@tailwindcss/vite', '@vitejs/plugin-react'];

export default {
  workspaces: {
    '.': {
      entry: [
        'proxy/sim/main.ts',
        'e2e/screenshots.ts',
        'e2e/packages/{install,install-chromium}.ts',
        'e2e/clusters/{main,guard}.ts',
        'e2e/simulation/{main,thread}.ts',
        'e2e/scenes/thread.ts',
        'e2e/fixtures/short-host-name.ts',
        'e2e/system/wrong-clock.ts',
        'e2e/**/*.{contract,system,e2e}.ts',
        'packaging/{release,sbom}.ts',
        'bench/*.ts',
        'bench/actors/report-usage.mjs',
        'proxy/vite.config.ts',
      ],
      project: ['{proxy,e2e,bench,bin,packaging}/**/*.{ts,tsx,mjs}', '*.{mjs,ts}'],
      ignoreDependencies: VITE_PLUGINS,
      // Also declared in web/package.json.
      ignoreBinaries: ['vite'],
    },
    web: {
      entry: ['main.tsx', 'render.tsx', 'vite.render.config.ts'],
      project: ['**/*.{ts,tsx,css}', '!fallback/**'],
      ignoreDependencies: ['@tailwindcss/vite'],
    },
  },
  ignoreExportsUsedInFile: { interface: true, type: true },
  // Installed by the operating system, not by npm.
  ignoreBinaries: [
    'dpkg',
    'unshare',
    'taskset',
    'mount',
    'umount',
    'systemd-analyze',
    'prometheus',
    'prometheus-alertmanager',
  ],
} satisfies KnipConfig;
