/**
 * An HTTP proxy that adds an error recorder to every page. Classic WebDriver cannot read the console, and
 * WebKit does not print it during automation.
 */

import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { failedResponse, type Launch, listen } from './driver.ts';

/** The content security policy allows a script from the page's own origin, so the policy stays in force. */
const RECORDER_PATH = '/error-recorder.js';

/** Session storage keeps the errors when the page navigates. */
const RECORDER = `{
  const read = () => JSON.parse(sessionStorage.getItem('recorded-errors') ?? '[]');
  const record = (error) => sessionStorage.setItem('recorded-errors', JSON.stringify([...read(), String(error)]));
  const log = console.error;
  console.error = (...values) => (record(values.map(String).join(' ')), log(...values));
  addEventListener('error', (event) => record(event.error ?? event.message));
  addEventListener('unhandledrejection', (event) => record(event.reason));
  addEventListener('securitypolicyviolation', (event) => record(event.effectiveDirective + ' blocked ' + event.blockedURI));
  window.takeRecordedErrors = () => {
    const errors = read();
    sessionStorage.removeItem('recorded-errors');
    return errors;
  };
}`;

/** An expression that returns the errors since its last evaluation. It throws on a page without the recorder. */
export const TAKE_RECORDED_ERRORS = 'window.takeRecordedErrors()';

export type RecordingProxy = {
  port: number;
  /** The proxy forwards requests only to the origins in this set, and only on loopback. */
  origins: Set<string>;
  failedResponses: string[];
  pending: Set<URL>;
};

export async function startRecordingProxy(defer: Launch['defer']): Promise<RecordingProxy> {
  const origins = new Set<string>();
  const failedResponses: string[] = [];
  const pending = new Set<URL>();

  async function forward(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const url = new URL(incoming.url ?? '');
    if (!origins.has(url.origin)) return void outgoing.writeHead(403).end();
    if (url.pathname === RECORDER_PATH)
      return void outgoing.writeHead(200, { 'content-type': 'text/javascript' }).end(RECORDER);

    pending.add(url);
    outgoing.on('close', () => pending.delete(url));
    const isPage = incoming.headers.accept?.startsWith('text/html') === true;
    const upstream = request({
      host: '127.0.0.1',
      port: url.port,
      path: url.pathname + url.search,
      method: incoming.method,
      headers: { ...incoming.headers, ...(isPage && { 'accept-encoding': 'identity' }) },
      agent: false,
    });
    upstream.on('error', () => outgoing.destroy());
    outgoing.on('close', () => upstream.destroy());
    const response = await new Promise<IncomingMessage>((resolve) =>
      incoming.pipe(upstream).on('response', resolve),
    );
    const { statusCode = 502, headers } = response;
    if (statusCode >= 400) failedResponses.push(failedResponse(url.href, statusCode));
    if (!isPage) return pipeline(response, outgoing.writeHead(statusCode, headers));

    const html = await text(response);
    delete headers['content-length'];
    outgoing.writeHead(statusCode, headers);
    outgoing.end(html.replace('<head>', `<head><script src="${RECORDER_PATH}"></script>`));
  }

  const server = createServer((incoming, outgoing) => {
    forward(incoming, outgoing).catch(() => outgoing.destroy());
  });
  return { port: await listen(server, defer), origins, failedResponses, pending };
}
