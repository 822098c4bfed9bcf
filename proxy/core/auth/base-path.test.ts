import { expect, it } from 'vitest';
import { stripBasePath, basePathOf } from './base-path.ts';

it.each([
  [null, ''],
  ['https://board.example.org', ''],
  ['https://tools.example.org/rollcall', '/rollcall'],
])('the base path of %s is "%s"', (publicUrl, root) => expect(basePathOf(publicUrl)).toBe(root));

it.each([
  ['/rollcall', '/rollcall/api/clusters?at=now', '/api/clusters?at=now'],
  ['/rollcall', '/rollcall', '/'],
  ['/rollcall', '/rollcall/', '/'],
  ['/rollcall', '/rollcall?sort=name', '/?sort=name'],
  ['/rollcall', '/rollcalls/1.0', '/rollcalls/1.0'],
  ['/rollcall', '/api/clusters', '/api/clusters'],
  ['', '/api/clusters', '/api/clusters'],
])('under "%s", %s resolves to %s', (root, url, asked) => expect(stripBasePath(root, url)).toBe(asked));
