import * as fc from 'fast-check';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Markdown } from './Markdown.tsx';

const drawn = (text: string): string => renderToStaticMarkup(<Markdown text={text} />);
/** Strips the wrapper element and presentational attributes. */
const plain = (text: string): string =>
  drawn(text)
    .replace(/^<div[^>]*>/, '')
    .replace(/<\/div>$/, '')
    .replaceAll(/ (?:class|title|target|rel|role|tabindex|aria-label)="[^"]*"/gi, '');

test.each([
  ['a\nb', '<p>a<br/>b</p>'],
  ['# Why\n\n**b** _i_ `c`', '<h4>Why</h4><p><strong>b</strong> <em>i</em> <code>c</code></p>'],
  ['- a\n- b', '<ul><li>a</li><li>b</li></ul>'],
  ['3. a', '<ol start="3"><li>a</li></ol>'],
  ['> a', '<blockquote><p>a</p></blockquote>'],
  ['```sh\nlxc  list | *x*\n```', '<pre>lxc  list | *x*</pre>'],
  ['see https://r.example/x', '<p>see <a href="https://r.example/x">https://r.example/x</a></p>'],
  ['[a](https://r.example)', '<p><a href="https://r.example">a</a></p>'],
  ['[a](javascript:alert)', '<p>[a](javascript:alert)</p>'],
  ['![a](https://r.example/a.png)', '<p><a href="https://r.example/a.png">a</a></p>'],
  ['<b>a</b>', '<p><span>&lt;b&gt;</span>a<span>&lt;/b&gt;</span></p>'],
  ['<script>a</script>', '<span>&lt;script&gt;a&lt;/script&gt;</span>'],
  ['lxc_node_1 * 2', '<p>lxc_node_1 * 2</p>'],
])('renders %j', (text, html) => expect(plain(text)).toBe(html));

const SCRAPS = [
  '*',
  '**',
  '_',
  '`',
  '[',
  '](',
  ')',
  'https://x.example',
  'javascript:',
  '\n',
  '> ',
  '- ',
  '1. ',
  ' ',
  '<img src=x onerror=a>',
  '"',
  'a',
];
const scrappy = fc.array(fc.constantFrom(...SCRAPS), { maxLength: 60 }).map((scraps) => scraps.join(''));
const ELEMENTS = /^(?:div|p|h4|pre|blockquote|ul|ol|li|hr|br|code|strong|em|a|span)$/;

test('renders only allowed elements and HTTP(S) links for any input', async () => {
  await fc.assert(
    fc.property(fc.oneof(scrappy, fc.string(), fc.webUrl()), (text) => {
      const html = drawn(text);
      for (const [, name = ''] of html.matchAll(/<\/?([^\s/>]+)/g)) expect(name).toMatch(ELEMENTS);
      for (const [, href = ''] of html.matchAll(/ href="([^"]*)"/g)) expect(href).toMatch(/^https?:\/\//i);
    }),
  );
});

test('renders excessively nested blockquotes as text', () => {
  expect(drawn('> '.repeat(10_000))).toContain('&gt; &gt;');
});
