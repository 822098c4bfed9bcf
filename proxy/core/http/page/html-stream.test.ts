import { text } from 'node:stream/consumers';
import { constants, gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import type { FirstPage, RenderedPage } from '#core/wire/first-page.ts';
import { streamPage, gzipped, replayable } from './html-stream.ts';

const DOCUMENT =
  '<html lang="en"><head><title>a</title></head><body><div id="root"></div><!-- first words -->' +
  '<!-- first page --><script>start()</script></body></html>';
const PAGE: FirstPage = {
  url: '/</script>',
  clusters: { nowMs: 0, clusters: [] },
  cluster: null,
  viewer: null,
  appearance: '',
  installation: { command: 'rollcall', supervisor: null, canAddCluster: true, clustersWithActions: [] },
};

const answer = (render: () => Promise<RenderedPage | null>) =>
  streamPage(
    DOCUMENT,
    { page: PAGE, attributes: { 'data-theme': 'dark' }, render },
    { nonce: 'n', fallback: () => 'words' },
  );

it('starts streaming before the render, and ends with the page data', async () => {
  const rendered = Promise.withResolvers<RenderedPage>();
  let isAsked = false;
  const parts = gzipped(
    answer(() => {
      isAsked = true;
      return rendered.promise;
    }),
  );
  const sent: Buffer[] = [];
  const next = async (): Promise<string> => {
    const { value } = await parts.next();
    if (value !== undefined) sent.push(value);
    return gunzipSync(Buffer.concat(sent), { finishFlush: constants.Z_SYNC_FLUSH }).toString();
  };
  expect(await next()).toMatch(/^<html data-theme="dark" lang="en"><head><title>a<\/title>/);
  expect(isAsked).toBe(false);
  rendered.resolve({ html: '<p>$&</p>', css: 'p{}' });
  expect(await next()).toMatch(
    /<style id="first-styles" nonce="n">p{}<\/style><\/head><body><div id="root"><p>\$&<\/p><\/div>$/,
  );
  await next();
  const whole = await next();
  expect(whole).toContain('"url":"/\\u003c/script>"');
  expect(whole).toMatch(/<\/script><!-- first page --><script>start\(\)<\/script><\/body><\/html>$/);
  expect(gunzipSync(Buffer.concat(sent)).toString()).toBe(whole);
});

it('sends the fallback page if rendering fails', async () => {
  expect(await text(answer(async () => null))).toMatch(
    /<\/head><body><div id="root"><\/div>words<!-- first page --><script>/,
  );
});

it('replayable generates its content once for all readers', async () => {
  let made = 0;
  const read = replayable(
    (async function* () {
      for (; made < 3; made += 1) yield String(made);
    })(),
  );
  expect(await Promise.all([text(read()), text(read())])).toEqual(['012', '012']);
  expect(await text(read())).toBe('012');
});
