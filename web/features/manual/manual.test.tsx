import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { describe, expect, test } from 'vitest';
import { anchorGenerator } from '~domain/text/heading-anchors.ts';
import { type ManualPage, isManualPage, manualTitle, withoutReferences } from '#web/lib/manual.ts';
import { Message } from '#web/ui/Message.tsx';
import { adaptCommands } from './adapt-commands.ts';
import { Article } from './Article.tsx';
import { GUIDE, REFERENCE } from './components/ManualIndex.tsx';
import { parsePage, plainText } from './parse-page.ts';

const PAGES = [...GUIDE, ...REFERENCE.flatMap(({ pages }) => pages)].map(([page]) => page);
const PARSED = new Map(PAGES.map((page) => [page, parsePage(page)]));

/** `target` is a page name with an optional anchor. */
function isServed(target: string): boolean {
  const [page = '', anchor] = target.split('#');
  const parsed = isManualPage(page) ? PARSED.get(page) : undefined;
  if (parsed === undefined) return false;
  const anchors = [...parsed.anchors.values(), ...parsed.files.map((file) => file.anchor)];
  return anchor === undefined || anchors.includes(anchor);
}

const html = (page: ManualPage): string =>
  renderToStaticMarkup(
    <MemoryRouter basename="/ops" initialEntries={[`/ops/docs/${page}`]}>
      <Article parsed={parsePage(page)} adapt={(text) => text} />
    </MemoryRouter>,
  );

describe('links to the manual', () => {
  test.each(PAGES)('every link on the page %s leads to a served page and anchor', (page) => {
    const internal = [...parsePage(page).links.values()].filter((link) => !link.startsWith('https:'));
    expect(internal.filter((link) => !isServed(link.replace('/docs/', '')))).toEqual([]);
  });
});

describe('pages', () => {
  test('the index lists every page except those for contributors', () => {
    const names = Object.keys(import.meta.glob('/docs/*.md')).map((path) => path.slice('/docs/'.length, -3));
    expect([...PAGES, 'architecture'].toSorted()).toEqual([...names, 'reverse-proxy'].toSorted());
  });

  test.each(PAGES)('%s has the title of its file', (page) => {
    const [title] = parsePage(page).anchors.keys();
    expect(title && plainText(title)).toBe(manualTitle(page));
  });

  test('each page of the guide ends with a link to the next', () => {
    const lastLinks = GUIDE.map(([page]) => [...(PARSED.get(page)?.links.values() ?? [])].at(-1));
    expect(lastLinks.slice(0, -1)).toEqual(GUIDE.slice(1).map(([page]) => `/docs/${page}`));
  });

  test('anchors match those of GitHub', () => {
    const headings = ['Single sign-on (OpenID Connect)', 'GET /api/a_b', 'A & B', 'Limits', 'Limits'];
    expect(headings.map(anchorGenerator())).toEqual([
      'single-sign-on-openid-connect',
      'get-apia_b',
      'a--b',
      'limits',
      'limits-1',
    ]);
  });

  test('links stay below the base path, and example files are shown on the page', () => {
    const page = html('reverse-proxy');
    expect(page).toContain('href="/ops/docs/configuration#https"');
    expect(page).toContain('href="/ops/docs/reverse-proxy#file-nginx.conf"');
    expect(page).toMatch(/id="file-nginx.conf".*proxy_pass/s);
  });

  test('a link to a file that is not served becomes text', () => {
    expect(html('compatibility')).toContain('the simulator.');
  });

  test('screenshots are omitted', () => {
    expect(html('dashboard')).not.toMatch(/<img|screenshots\/|<p class=""><\/p>|<td[^>]*><\/td><\/tr>/);
  });

  test.each([
    ['rollcall doctor', './rollcall.mjs doctor'],
    ['cat a | rollcall history import -', 'cat a | ./rollcall.mjs history import -'],
    ['A=$(rollcall token create ci)', 'A=$(./rollcall.mjs token create ci)'],
    ['docker compose exec rollcall rollcall doctor', 'docker compose exec rollcall rollcall doctor'],
  ])('shows %s as %s in a checkout', (written, shown) => {
    expect(adaptCommands(written, './rollcall.mjs')).toBe(shown);
  });

  test.each([
    ['sudo rollcall', 'sudo rollcall service install'],
    ['/opt/$&/rollcall', 'sudo /opt/$&/rollcall service install'],
  ])('writes sudo once for %s', (invocation, shown) => {
    expect(adaptCommands('sudo rollcall service install', invocation)).toBe(shown);
  });
});

describe('messages', () => {
  const render = (text: string): string =>
    renderToStaticMarkup(
      <MemoryRouter>
        <Message text={text} />
      </MemoryRouter>,
    );

  test('a reference becomes a link, and the rest stays text', () => {
    expect(render('<b>Denied</b> (docs/access.md#roles).')).toMatch(
      /^<bdi>&lt;b&gt;Denied&lt;\/b&gt; \(<a [^>]*href="\/docs\/access#roles"[^>]*>Manual: Access control<\/a>\)\.<\/bdi>$/,
    );
  });

  test.each(['docs/unknown.md', 'docs/constructor.md', 'https://example.org/docs/actions.md'])(
    '%s is not a link',
    (text) => expect(render(text)).toBe(`<bdi>${text}</bdi>`),
  );

  test('plain text names the page instead of the file', () => {
    expect(withoutReferences('Disabled (docs/actions.md).')).toBe('Disabled (Manual: Actions).');
  });
});
