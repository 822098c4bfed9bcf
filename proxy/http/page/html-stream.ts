/** The page with what it shows first, in parts: a browser begins with each while the next is being made. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { constants, createGzip } from 'node:zlib';
import type { FirstPage, RenderedPage } from '../../wire/first-page.ts';

export type FirstRendering = {
  /** What it is made from, for the browser to go on from. */
  page: FirstPage;
  /** Of the root element, as names and values. */
  attributes: Readonly<Record<string, string>>;
  /** Renders it; null: that can't be done. */
  render(): Promise<RenderedPage | null>;
};

/** Where index.html has room for the first words, which are not needed beside this. */
export const FIRST_WORDS = '<!-- first words -->';
/** And for what the page was made from, before the scripts that go on from it. */
const FIRST_PAGE = '<!-- first page -->';

/** Where no script runs, boards of the present are asked for as often. */
const AGAIN = '<noscript><meta http-equiv="refresh" content="10"></noscript>';

type Besides = {
  /** By which the content security policy knows the styles of single elements. */
  nonce: string;
  /** What is said first where it can't be rendered. */
  words(): string;
};

export async function* firstAnswer(
  document: string,
  { page, attributes, render }: FirstRendering,
  { nonce, words }: Besides,
): AsyncGenerator<string> {
  const [head, body] = splitBefore('</head>', document);
  const named = Object.entries(attributes).map(([name, value]) => `${name}="${value}" `);
  const again = page.cluster?.moment === undefined ? AGAIN : '';
  yield head.replace('<html ', `<html ${named.join('')}`) + again;
  // Nothing leaves while a page is being rendered.
  await nextTurn();
  const rendered = await render();
  if (rendered === null) return yield body.replace(FIRST_WORDS, words);
  const { html, css } = rendered;
  const [shown, end] = splitBefore(FIRST_PAGE, body.replace(FIRST_WORDS, ''));
  yield (
    `<style id="first-styles" nonce="${nonce}">${css}</style>` +
      shown.replace('<div id="root">', (root) => root + html)
  );
  await nextTurn();
  const data = JSON.stringify(page).replaceAll('<', '\\u003c');
  yield `<script type="application/json" id="first-page">${data}</script>${end}`;
}

function splitBefore(tag: string, text: string): [string, string] {
  const at = text.indexOf(tag);
  return [text.slice(0, at), text.slice(at)];
}

/** Compresses texts as one, of which each part can be read before the next is there. */
export async function* gzipped(texts: AsyncIterable<string>): AsyncGenerator<Buffer> {
  const gzip = createGzip({ flush: constants.Z_SYNC_FLUSH });
  const made: Buffer[] = [];
  gzip.on('data', (part: Buffer) => made.push(part));
  for await (const text of texts) {
    await new Promise((resolve) => gzip.write(text, resolve));
    yield Buffer.concat(made.splice(0));
  }
  await new Promise((resolve) => gzip.once('end', resolve).end());
  yield Buffer.concat(made);
}

/** What many read, each from its beginning, while it is being made. */
export function replayed<Part>(parts: AsyncIterator<Part>): () => AsyncGenerator<Part> {
  const known: Promise<IteratorResult<Part>>[] = [];
  return async function* () {
    for (let index = 0; ; index += 1) {
      const part = await (known[index] ??= parts.next());
      if (part.done === true) return;
      yield part.value;
    }
  };
}
