import { QueryClient } from '@tanstack/react-query';
import type { RouteObject } from 'react-router';
import { expect, it } from 'vitest';
import { appRoutes } from './routes.tsx';

const patternsOf = (routes: readonly RouteObject[], parent: string): string[] =>
  routes.flatMap(({ path = '', index = false, children = [] }) => {
    const pattern = path === '' ? parent : `${parent}/${path}`;
    return [...(path !== '' || index ? [pattern || '/'] : []), ...patternsOf(children, pattern)];
  });

// End-to-end tests cannot import the route table, so they read this file. Update it with `--update`.
it('lists every route for the tests in Firefox and WebKit', async () => {
  const routes = appRoutes(new QueryClient(), () => {});
  const patterns = [...new Set(patternsOf(routes, ''))].toSorted();
  await expect(`${patterns.join('\n')}\n`).toMatchFileSnapshot('../../e2e/browsers/routes.txt');
});
