import { PAGE_HEADERS, SECURITY_HEADERS, policyWith } from '../plugins/headers.ts';
import { escapeHtml } from './fallback-html.ts';

/** Inline, because requests for assets are rejected too. */
const STYLE = `
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
main { max-width: 38rem; margin: 12vh auto; padding: 0 1rem; overflow-wrap: anywhere }
h1 { font-size: 1.5rem; line-height: 1.25 }
pre { padding: 1rem; border-radius: 6px; background: #8882; white-space: pre-wrap }
`;

export const UNKNOWN_HOST_HEADERS = {
  ...SECURITY_HEADERS,
  ...PAGE_HEADERS,
  'content-security-policy': policyWith([], [STYLE]),
  'content-type': 'text/html; charset=utf-8',
  'cache-control': 'no-store',
} as const;

/** A malicious site can read this page, so it must not reveal the allowed names or any other setting. */
export const unknownHostPage = (name: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Host name not allowed · Rollcall</title>
<style>${STYLE}</style>
<main>
<h1>${escapeHtml(name)} is not an allowed host name</h1>
<p>Rollcall responds only to configured names, so that other websites cannot reach it through your browser. The server's IP address is always allowed.</p>
<p>If this name belongs to you, add it to <code>hosts</code> in <code>rollcall.yaml</code>, then reload this page. The service keeps that file in <code>/etc/rollcall</code>.</p>
<pre>hosts: [${escapeHtml(JSON.stringify(name))}]</pre>
<p>If <code>ROLLCALL_HOSTS</code> is set, add the name there instead and restart Rollcall.</p>
</main>
</html>
`;
