// @vitest-environment happy-dom

import { expect, it, onTestFinished } from 'vitest';
import { NOW_MS, SECOND, silent, snapshotOf } from '~domain/testing/snapshots.ts';
import { distinctMember, responsesOf } from './testing/distinct-cluster.ts';
import { type OpenApp, openApp } from './testing/open-app.tsx';
import { all, one } from './testing/read-page.ts';

const TABLE = 'table[aria-label="Members"]';

/** Opens the overview of four members, of which node-2 has failed. */
async function openOverview(failedForMs = 20 * SECOND): Promise<OpenApp> {
  const failed = { ...distinctMember(2, failedForMs), probe: silent({ forMs: failedForMs }) };
  const members = [1, 2, 3, 4].map((n) => (n === 2 ? failed : distinctMember(n)));
  const responses: Readonly<Record<string, unknown>> = responsesOf(snapshotOf({ members }));
  const app = await openApp({
    url: '/clusters/prod',
    zone: 'UTC',
    nowMs: NOW_MS,
    screen: { widthPx: 1366, heightPx: 768 },
    fetch(url) {
      const path = url.replace(/\?.*/, '');
      if (path === '/api/stream') return null;
      const body = responses[path];
      return body
        ? Promise.resolve(Response.json(body))
        : Promise.reject(new TypeError(`no response for ${url}`));
    },
  });
  onTestFinished(() => app.close());
  return app;
}

const order = (): string =>
  all(`${TABLE} tbody th a`)
    .map(({ textContent }) => textContent.at(-1))
    .join('');

it('remembers the order below a failed member, and follows a link exactly', async () => {
  const app = await openOverview();
  const pressName = (): Promise<void> =>
    app.act(() => one(`${TABLE} thead button`).dispatchEvent(new MouseEvent('click', { bubbles: true })));
  await pressName();
  await pressName();
  expect([order(), location.search]).toEqual(['4321', '?sort=-name']);

  await app.visit('/clusters/prod?sort=name');
  expect(order()).toBe('1234');

  await app.visit('/clusters/prod');
  expect(order()).toBe('2431');
  await app.visit(`/clusters/prod${location.search}`);
  expect([order(), location.search]).toEqual(['2431', '?sort=worst%2C-name']);

  await pressName();
  await app.visit('/clusters/prod');
  expect([order(), location.search]).toEqual(['2134', '']);
});

it.each([
  ['name,database,memory,storage', 1],
  ['name,memory', 1],
  ['name,status', 0],
])('shows at most one age in the row of a failed member, with the columns %s', async (columns, count) => {
  const app = await openOverview();
  await app.visit(`/clusters/prod?columns=${columns}`);
  const row = one(`${TABLE} tbody tr`);
  const spoken = all('.sr-only', row);
  for (const each of spoken) each.textContent = '';
  expect(row.textContent.match(/ago/g) ?? []).toHaveLength(count);
});

it('shortens the age in the row of a failed member to one unit', async () => {
  await openOverview(84 * 60 * SECOND);
  const age = one(`${TABLE} [title^="The oldest figure"]`);
  expect(age.textContent).toMatch(/^ 1\sh ago$/);
  expect(age.getAttribute('title')).toMatch(/1\sh 2\d\smin ago$/);
});
