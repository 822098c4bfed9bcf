/** The frame of a page that explains why the app is not served. */

import { PAGE_HEADERS, SECURITY_HEADERS, policyWith } from '../plugins/headers.ts';

/** Inline, because requests for assets are rejected too. */
const STYLE = `
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
main { max-width: 38rem; margin: 12vh auto; padding: 0 1rem; overflow-wrap: anywhere }
h1 { font-size: 1.5rem; line-height: 1.25 }
pre { padding: 1rem; border-radius: 6px; background: #8882; white-space: pre-wrap }
`;

export const REJECTION_HEADERS = {
  ...SECURITY_HEADERS,
  ...PAGE_HEADERS,
  'content-security-policy': policyWith([], [STYLE]),
  'content-type': 'text/html; charset=utf-8',
  'cache-control': 'no-store',
} as const;

/** Both arguments are HTML. */
export const rejectionPage = (title: string, content: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Rollcall</title>
<style>${STYLE}</style>
<main>
${content}
</main>
</html>
`;
