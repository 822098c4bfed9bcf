/**
 * Reads every endpoint of the proxy. Paths come from its OpenAPI document, so new endpoints are covered
 * automatically.
 */

import { once } from 'node:events';
import { WebSocket } from 'undici';
import * as z from 'zod/mini';
import { getJson, getText } from './http.ts';

const Document = z.object({ paths: z.record(z.string(), z.looseObject({})) });

/** Never ends, so `recordStream` reads it instead. */
const STREAM = '/api/stream';

/** Values for each path parameter. */
export type Parameters = Readonly<Record<string, readonly string[]>>;

/** Expands every API path with every parameter value. Throws if a parameter has no values. */
export async function apiPaths(proxyUrl: string, parameters: Parameters): Promise<string[]> {
  const { paths } = Document.parse((await getJson(`${proxyUrl}/api/openapi.json`)).body);
  const expand = (path: string): string[] => {
    const [placeholder, name = ''] = /\{(\w+)\}/.exec(path) ?? [];
    if (placeholder === undefined) return [path];
    const values = parameters[name];
    if (values === undefined) throw new Error(`${path}: no values for ${placeholder}`);
    return values.flatMap((value) => expand(path.replace(placeholder, encodeURIComponent(value))));
  };
  const all = Object.keys(paths).filter((path) => path !== STREAM && 'get' in (paths[path] ?? {}));
  return [...all.flatMap(expand), '/api/openapi.json'];
}

export async function readAll(
  proxyUrl: string,
  paths: readonly string[],
): Promise<{ path: string; text: string }[]> {
  return Promise.all(paths.map(async (path) => ({ path, text: await getText(proxyUrl + path) })));
}

export type Recording = { text(): string; stop(): void };

export async function recordStream(proxyUrl: string, cluster: string): Promise<Recording> {
  const stopping = new AbortController();
  const url = `${proxyUrl}${STREAM}?cluster=${encodeURIComponent(cluster)}`;
  const response = await fetch(url, { signal: stopping.signal });
  if (response.status !== 200 || response.body === null) throw new Error(`${url}: HTTP ${response.status}`);
  let text = '';
  const follow = async (chunks: ReadableStream<string>): Promise<void> => {
    for await (const chunk of chunks) text += chunk;
  };
  // The stream errors when it is aborted or the proxy exits.
  follow(response.body.pipeThrough(new TextDecoderStream())).catch(() => {});
  return { text: () => text, stop: () => stopping.abort() };
}

/** Records WebSocket messages, one per line. */
export async function recordSocket(proxyUrl: string, path: string): Promise<Recording> {
  const socket = new WebSocket(`${proxyUrl.replace('http:', 'ws:')}${path}`);
  let text = '';
  socket.addEventListener('message', ({ data }) => {
    text += `${String(data)}\n`;
  });
  await Promise.race([
    once(socket, 'open'),
    once(socket, 'close').then(() => {
      throw new Error(`${path}: the upgrade was refused`);
    }),
  ]);
  return { text: () => text, stop: () => socket.close() };
}
