import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

/** Bundles web/render.tsx and its dependencies into one file, which the proxy loads for server rendering. */
export default defineConfig({
  publicDir: false,
  plugins: [react()],
  resolve: { tsconfigPaths: true },
  ssr: { noExternal: true },
  define: { 'process.env.NODE_ENV': '"production"' },
  build: {
    ssr: 'web/render.tsx',
    emptyOutDir: false,
    target: 'node26',
    minify: true,
    rolldownOptions: { output: { entryFileNames: 'render.js', codeSplitting: false, charset: 'ascii' } },
  },
});
