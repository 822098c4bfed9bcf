import { escapeHtml } from './fallback-html.ts';
import { rejectionPage } from './rejection.ts';

/** A malicious site can read this page, so it must not reveal the allowed names or any other setting. */
export const unknownHostPage = (name: string): string =>
  rejectionPage(
    'Host name not allowed',
    `<h1>${escapeHtml(name)} is not an allowed host name</h1>
<p>Rollcall responds only to configured names, so that other websites cannot reach it through your browser. The server's IP address is always allowed.</p>
<p>If this name belongs to you, add it to <code>hosts</code> in <code>rollcall.yaml</code>, then reload this page. The service keeps that file in <code>/etc/rollcall</code>.</p>
<pre>hosts: [${escapeHtml(JSON.stringify(name))}]</pre>
<p>If <code>ROLLCALL_HOSTS</code> is set, add the name there instead and restart Rollcall.</p>`,
  );
