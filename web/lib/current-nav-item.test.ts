import { expect, test } from 'vitest';
import { currentNavItem } from './current-nav-item.ts';

const ITEMS = [
  { name: 'overview', to: '/clusters/prod?at=2026-11-20T03:12:07Z' },
  { name: 'instances', to: '/clusters/prod/instances' },
  { name: 'timeline', to: '/clusters/prod/timeline', alsoOn: /\/compare$/ },
  { name: 'settings', to: '/settings' },
];

test.each([
  ['/clusters/prod', 'overview'],
  ['/clusters/prod/members/node-1/instances', 'overview'],
  ['/clusters/prod/instances/default/web-1', 'instances'],
  ['/clusters/prod/compare', 'timeline'],
  ['/settings/audit', 'settings'],
  ['/clusters/prod-2', undefined],
  ['/', undefined],
])('the current item on %s is %s', (pathname, name) => {
  expect(currentNavItem(ITEMS, pathname)?.name).toBe(name);
});
