/** The text of docs/, embedded at build time so that the manual works offline in every installation. */

const ROOT = '../../../docs/';

const SOURCES = import.meta.glob<string>(
  [
    '../../../docs/*.md',
    '../../../docs/{ansible,kiosk,metrics,reverse-proxy}/*',
    // For contributors only.
    '!../../../docs/architecture.md',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** `path` is relative to docs/. Returns undefined for a file that is not served. */
export const readSource = (path: string): string | undefined => SOURCES[ROOT + path];
