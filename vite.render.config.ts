import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { inAscii } from './vite.proxy.config.ts';

/** What has `window` or a size to do with, or is never the first that is seen: the proxy renders none of it. */
const NEVER_RENDERED =
  /\/(?:pages\/(?:timeline|compare|instances|enroll|settings|login|help|wall\/help|member\/(?:hardware|instances|storage|events|raw))\/|pages\/fleet\/FleetTimeline|ui\/Chart|components\/Keyboard|api\/ask-for-frames)/;

/** Builds the part of the page that the proxy runs, as one file with all that it needs: see web/render.tsx. */
export default defineConfig({
  publicDir: false,
  plugins: [react(), inAscii()],
  resolve: {
    alias: [
      { find: '~wire', replacement: `${import.meta.dirname}/proxy/wire` },
      { find: '~domain', replacement: `${import.meta.dirname}/proxy/domain` },
      // The other half of it renders to streams.
      {
        find: 'react-dom/server',
        replacement: `${import.meta.dirname}/node_modules/react-dom/cjs/react-dom-server-legacy.browser.production.js`,
      },
    ],
  },
  ssr: { noExternal: true },
  define: { 'process.env.NODE_ENV': '"production"' },
  build: {
    ssr: 'web/render.tsx',
    emptyOutDir: false,
    target: 'node22',
    minify: true,
    rolldownOptions: {
      external: NEVER_RENDERED,
      output: { entryFileNames: 'render.js', codeSplitting: false },
    },
  },
});
