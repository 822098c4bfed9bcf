import { expect, it, vi } from 'vitest';
import { parseAt } from './at.tsx';
import { permalinkAt } from './permalink.ts';

it('links to the exact millisecond and preserves other parameters', () => {
  vi.stubGlobal('location', { href: 'https://rollcall.example/clusters/prod?sort=name' });
  const atMs = Date.parse('2026-11-20T03:12:07.940Z');
  const { pathname, searchParams } = new URL(permalinkAt(atMs));
  expect([pathname, searchParams.get('sort'), parseAt(searchParams)]).toEqual([
    '/clusters/prod',
    'name',
    atMs,
  ]);
});
