import { renderToStaticMarkup } from 'react-dom/server';
import { RouterProvider, createMemoryRouter } from 'react-router';
import { expect, it } from 'vitest';
import { threeHealthy } from '~domain/testing/snapshots.ts';
import { NeighborLinks } from './NeighborLinks.tsx';

it('keeps the tab and the viewed time', () => {
  const urlOf = (name: string): string => `/clusters/prod/members/${name}/storage?at=2026-11-20T03:12:07Z`;
  const element = <NeighborLinks members={threeHealthy()} current="node-2" cluster="prod" />;
  const router = createMemoryRouter([{ path: '*', element }], { initialEntries: [urlOf('node-2')] });
  const html = renderToStaticMarkup(<RouterProvider router={router} />);
  expect(html.match(/(?<=href=")[^"]+/g)).toEqual([urlOf('node-1'), urlOf('node-3')]);
});
