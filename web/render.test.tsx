import { describe, expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { NOW_MS, memberRow, offline, online, snapshotOf } from '~domain/testing/snapshots.ts';
import { summariesOf } from '~domain/verdict/cluster-summary.ts';
import type { FirstPage } from '~wire/first-page.ts';
import type { Member } from '~wire/snapshot.ts';
import { attributesOf, renderPage } from './render.tsx';

const firstPage = (url: string, members?: Member[], overrides: Partial<FirstPage> = {}): FirstPage => {
  const snapshot = snapshotOf(members === undefined ? {} : { members });
  const listed = { view: () => ({ snapshot, changes: [] }), labels: () => undefined };
  return {
    url,
    clusters: { nowMs: NOW_MS, clusters: summariesOf([listed], NOW_MS) },
    cluster: responseOf(snapshot, 0),
    viewer: null,
    appearance: '',
    installation: { command: 'rollcall', supervisor: null, canAddCluster: true, clustersWithActions: [] },
    ...overrides,
  };
};
const textOf = (html: string): string => html.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ');

describe('server-side rendering', () => {
  it('includes the status, member rows and observation time', async () => {
    const { html } = await renderPage(firstPage('/clusters/prod', [online('a'), offline('b')]), '');
    const text = textOf(html);
    expect(text).toContain('as of 03:12:07 UTC');
    expect(html.match(/role="rowheader"/g)).toHaveLength(2);
    expect(text).toContain('Offline');
    // Lazy components are rendered too.
    expect(text).toContain('What do voter, stand-by and spare mean?');
  });

  it.each([
    ['/clusters/prod', '', '04:12:07 CET'],
    ['/clusters/prod', 'theme=dark', '04:12:07 CET'],
    ['/clusters/prod', 'zone=utc', '03:12:07 UTC'],
    ['/wall/prod', '', '04:12:07 CET'],
    ['/wall/prod?zone=UTC', '', '03:12:07 UTC'],
  ])('with a configured zone, shows %s with the choices "%s" at %s', async (url, appearance, time) => {
    const { html } = await renderPage(
      firstPage(url, undefined, { appearance, timeZone: 'Europe/Berlin' }),
      '',
    );
    expect(textOf(html)).toContain(time);
  });

  it('shows the worst 60 of 1000 members, with a notice', async () => {
    const members = memberRow(1000, (name, number) => (number === 900 ? offline(name) : online(name)));
    const { html } = await renderPage(firstPage('/clusters/prod', members), '');
    expect(html.match(/role="rowheader"/g)).toHaveLength(60);
    expect(html.indexOf('node-900')).toBeLessThan(html.indexOf('node-10<'));
    expect(textOf(html)).toContain('Showing 60 of 1000 members.');
  });

  it('escapes names and emits no inline styles', async () => {
    const name = '<script>alert(1)</script>" style="color:red';
    const { html, css } = await renderPage(firstPage('/clusters/prod', [online(name)]), '');
    expect(html).not.toMatch(/<script| style="/);
    expect(html).toContain('&lt;script&gt;alert(1)&lt;/script&gt;&quot; style=&quot;color:red');
    expect(css).toMatch(/^\[data-style="0"\]\{--tracks:/);
  });

  it('renders a member page under a base path', async () => {
    const page = firstPage('/clusters/prod/members/node-1', [online('node-1'), online('node-2')]);
    const { html } = await renderPage(page, '/rollcall');
    expect(html).toContain('href="/rollcall/clusters/prod/members/node-2"');
    expect(textOf(html)).toContain('Next member:');
  });

  it.each(['/wall', '/wall/prod'])('renders the wall at %s with its URL settings', async (path) => {
    const url = `${path}?theme=light&zone=Europe/Berlin`;
    const page = firstPage(url, [online('a'), offline('b')]);
    const { html } = await renderPage(page, '');
    expect(attributesOf(page)).toEqual({ 'data-theme': 'light', 'data-contrast': 'normal' });
    expect(textOf(html)).toContain('b is offline');
    expect(html).toContain('<li aria-label="a: Online"');
    expect(textOf(html)).toContain('as of 04:12:07 CET');
  });

  it("uses the viewer's theme and time zone", async () => {
    const appearance = 'zone=local&theme=dark&here=America%2FNew_York';
    const page = firstPage('/clusters/prod', undefined, { appearance });
    const { html } = await renderPage(page, '');
    expect(attributesOf(page)).toEqual({ 'data-theme': 'dark', 'data-zone': 'America/New_York' });
    expect(textOf(html)).toContain('as of 22:12:07 GMT-5');
  });

  it.each([
    ['', 'memberColumns=name,message,moon', /^Name Message$/],
    ['?columns=name,url', 'memberColumns=name,message', /^Name URL$/],
    ['', 'memberColumns=%E0<b>', /^Name Status Database/],
    ['', 'instanceColumns=name,description', /^Name Status Database/],
  ])('selects the columns for the query "%s" and the choices "%s"', async (query, appearance, expected) => {
    const { html } = await renderPage(firstPage(`/clusters/prod${query}`, undefined, { appearance }), '');
    expect(textOf(/<thead.*?<\/thead>/s.exec(html)?.[0] ?? '').trim()).toMatch(expected);
  });

  it('renders the cluster list at /', async () => {
    const { html } = await renderPage(firstPage('/', undefined, { cluster: null }), '');
    expect(html).toContain('href="/clusters/prod"');
  });
});
