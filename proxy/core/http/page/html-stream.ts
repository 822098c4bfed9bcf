/**
 * Streams a server-rendered page in chunks, so that the browser can load assets while the body is rendered.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { constants, createGzip } from 'node:zlib';
import type { FirstPage, RenderedPage } from '#core/wire/first-page.ts';

export type PageRendering = {
  /** The data that the browser needs for hydration. */
  page: FirstPage;
  /** Attributes of the html element. */
  attributes: Readonly<Record<string, string>>;
  /** Resolves to null if rendering fails. */
  render(): Promise<RenderedPage | null>;
};

/** Placeholder in index.html for the status summary. A server-rendered page leaves it empty. */
export const FALLBACK_PLACEHOLDER = '<!-- first words -->';
/** Placeholder for the hydration data, which must precede the scripts. */
const DATA_PLACEHOLDER = '<!-- first page -->';

/** Makes browsers without JavaScript reload a live page every 10 s. */
const NOSCRIPT_REFRESH = '<noscript><meta http-equiv="refresh" content="10"></noscript>';

type PageStreamOptions = {
  /** Content security policy nonce for the extracted inline styles. */
  nonce: string;
  /** Returns the status summary to show if rendering fails. */
  fallback(): string;
};

export async function* streamPage(
  document: string,
  { page, attributes, render }: PageRendering,
  { nonce, fallback }: PageStreamOptions,
): AsyncGenerator<string> {
  const [head, body] = splitBefore('</head>', document);
  const htmlAttributes = Object.entries(attributes).map(([name, value]) => `${name}="${value}" `);
  const refresh = page.cluster?.moment ? '' : NOSCRIPT_REFRESH;
  yield head.replace('<html ', `<html ${htmlAttributes.join('')}`) + refresh;
  // Rendering blocks the event loop, so yield first to let the HTML head be sent.
  await nextTurn();
  const rendered = await render();
  if (rendered === null) return yield body.replace(FALLBACK_PLACEHOLDER, fallback);
  const { html, css } = rendered;
  const [content, end] = splitBefore(DATA_PLACEHOLDER, body.replace(FALLBACK_PLACEHOLDER, ''));
  yield (
    `<style id="first-styles" nonce="${nonce}">${css}</style>` +
    content.replace('<div id="root">', (root) => root + html)
  );
  await nextTurn();
  const data = JSON.stringify(page).replaceAll('<', '\\u003c');
  yield `<script type="application/json" id="first-page">${data}</script>${end}`;
}

function splitBefore(tag: string, text: string): [string, string] {
  const at = text.indexOf(tag);
  return [text.slice(0, at), text.slice(at)];
}

/**
 * Compresses chunks as one gzip stream, flushing after each so that the browser can decode it immediately.
 */
export async function* gzipped(texts: AsyncIterable<string>): AsyncGenerator<Buffer> {
  const gzip = createGzip({ flush: constants.Z_SYNC_FLUSH });
  const output: Buffer[] = [];
  gzip.on('data', (part: Buffer) => output.push(part));
  for await (const text of texts) {
    await new Promise((resolve) => gzip.write(text, resolve));
    yield Buffer.concat(output.splice(0));
  }
  await new Promise((resolve) => gzip.once('end', resolve).end());
  yield Buffer.concat(output);
}

/**
 * Buffers an iterator so that several consumers can each read it from the start while it is still producing.
 */
export function replayable<Part>(parts: AsyncIterator<Part>): () => AsyncGenerator<Part> {
  const results: Promise<IteratorResult<Part>>[] = [];
  return async function* () {
    for (let index = 0; ; index += 1) {
      const part = await (results[index] ??= parts.next());
      if (part.done === true) return;
      yield part.value;
    }
  };
}
