// @vitest-environment happy-dom

/** Update the files with `npx vitest run transcripts/pages --update`, and read the difference. */

import { QueryClient } from '@tanstack/react-query';
import { afterAll, expect, test } from 'vitest';
import ROUTES from '../../e2e/browsers/routes.txt?raw';
import { appRoutes } from '../app/routes.tsx';
import { abridge } from '../testing/abridge.ts';
import { destinationOf } from '../testing/link-rules.ts';
import { STANDALONE_VIEWS, VIEWS } from '../testing/transcribed-views.ts';
import { MOMENTS, type Reading, createTranscriber } from '../testing/transcriber.ts';

const transcriber = createTranscriber();
afterAll(() => transcriber.close());

test.each(Object.entries(VIEWS))(
  '%s reads as its transcript does',
  { timeout: 600_000 },
  async (name, views) => {
    const readings: Reading[] = [];
    for (const view of views) readings.push(await transcriber.read(view));
    expect.soft(readings.flatMap(({ faults }) => faults)).toEqual([]);
    await expect(abridge(readings.flatMap(({ sections }) => sections))).toMatchFileSnapshot(`${name}.txt`);
  },
);

test.each(MOMENTS)('the views of "%s" cover every route', (moment) => {
  const routes = appRoutes(new QueryClient(), () => {});
  const views = Object.values(VIEWS)
    .flat()
    .filter((view) => view.moment === moment && view.steps === undefined);
  const covered = views.map(
    ({ url }) => destinationOf(url.replace(':instance', 'project/name'), routes).route,
  );
  expect([...new Set(covered)].toSorted()).toEqual(ROUTES.trim().split('\n'));
});

test("a standalone server's pages do not use the words of a cluster", { timeout: 120_000 }, async () => {
  const found: string[] = [];
  for (const view of STANDALONE_VIEWS) {
    const { sections } = await transcriber.read(view);
    const lines = sections
      .flatMap(({ lines: own }) => own)
      .map((line) => line.replaceAll(/]\([^)]*\)/g, ']'));
    found.push(...lines.filter((line) => /\b(?:member|voter|database|cluster)s?\b/i.test(line)));
  }
  expect(found).toEqual([]);
});

test('an open incident links to the present, while the menu keeps the viewed time', async () => {
  const url = '/incidents/:incident?at=:before';
  const textOf = async (isFrame: boolean): Promise<string> => {
    const { sections } = await transcriber.read({ moment: 'failed host', url, isFrame });
    return sections.flatMap(({ lines }) => lines).join('\n');
  };
  const [page, frame] = [await textOf(false), await textOf(true)];
  expect(page).toContain('[lab](/clusters/lab live)');
  expect(page).toContain('[shop/db](/clusters/lab/instances/shop/db live)');
  expect(frame).toContain('[Overview](/clusters/lab)');
});
