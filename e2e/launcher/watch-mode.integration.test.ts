import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

/** Prints the projects that select each file. It has its own process, because Vitest changes global state. */
const SCRIPT = `
  import { resolve } from 'node:path';
  import { createVitest } from 'vitest/node';
  const vitest = await createVitest({ mode: 'test', watch: false });
  const projectsOf = (file) =>
    vitest.projects.filter((project) => project.matchesTestGlob(resolve(file))).map(({ name }) => name);
  console.log(JSON.stringify(Object.fromEntries(process.argv.slice(1).map((file) => [file, projectsOf(file)]))));
  await vitest.close();
`;

it('selects a new file in watch mode only if it is a test of the tier', async () => {
  const expected = {
    'proxy/new.test.ts': ['unit'],
    'proxy/new.ts': [],
    'e2e/new.system.ts': [],
  };
  const args = ['--input-type=module', '--eval', SCRIPT, ...Object.keys(expected)];
  const cwd = join(import.meta.dirname, '../..');
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd });
  expect(JSON.parse(stdout)).toEqual(expected);
});
