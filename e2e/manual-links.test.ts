// web/features/manual/manual.test.tsx checks that the app serves each of these pages.

import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { anchorGenerator } from '../proxy/core/domain/text/heading-anchors.ts';

const ROOT = join(import.meta.dirname, '..');

/** The source files of the app and the proxy, without tests and comment lines. */
const SOURCES = ['web', 'proxy'].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && !/\.test\.|node_modules/.test(file))
    .map((file) => readFileSync(join(ROOT, folder, file), 'utf8').replaceAll(/^ *(?:\/\/|\/?\*).*$/gm, '')),
);

const findAll = (pattern: RegExp): RegExpExecArray[] =>
  SOURCES.flatMap((text) => [...text.matchAll(pattern)]);

/** `target` is a page name with an optional anchor. */
function isServed(target: string): boolean {
  const [page = '', anchor] = target.split('#');
  const file = [`${page}.md`, `${page}/README.md`].map((name) => join(ROOT, 'docs', name)).find(existsSync);
  if (file === undefined || page === 'architecture') return false;
  const prose = readFileSync(file, 'utf8').replaceAll(/```.*?```/gs, '');
  const headings = [...prose.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => heading);
  return anchor === undefined || headings.map(anchorGenerator()).includes(anchor);
}

test('every DocLink has a served page and anchor', () => {
  const targets = findAll(/<DocLink\s[^>]*?page=("[^"]+"|\{[^}]+\})/g).flatMap(([, value = '']) =>
    [...value.matchAll(/(?<!== )["']([a-z][\w#-]*)["']/g)].map(([, target = '']) => target),
  );
  expect(targets).toContain('enrollment#which-token');
  expect(targets.filter((target) => !isServed(target))).toEqual([]);
});

test('every reference in a message has a served page and anchor', () => {
  const targets = findAll(/(?<![\w/])docs\/([\w-]+)\.md(#[\w-]+)?/g).map(
    ([, page, hash = '']) => page + hash,
  );
  expect(targets).toContain('actions');
  expect(targets.filter((target) => !isServed(target))).toEqual([]);
});

test('the README links every manual page by its title', () => {
  const readme = readFileSync(join(ROOT, 'README.md'), 'utf8');
  const links = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `[${/^# (.+)/.exec(readFileSync(join(ROOT, 'docs', file), 'utf8'))?.[1]}](docs/${file})`);
  expect(links).toContain('[Setup](docs/setup.md)');
  expect(links.filter((link) => !readme.includes(link))).toEqual([]);
});
