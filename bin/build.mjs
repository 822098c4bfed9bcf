import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readCommit } from './commit.mjs';
import { fail, step } from './step.mjs';

const BUILDS = [
  {
    title: 'building the web pages',
    outDir: 'dist',
    inputs: [
      'web',
      'docs',
      'proxy/core/wire',
      'proxy/core/domain',
      'proxy/features',
      'index.html',
      'vite.config.ts',
      'tsconfig.base.json',
      'package-lock.json',
    ],
    configs: ['vite.config.ts', 'web/vite.render.config.ts'],
  },
  {
    // Node can run the TypeScript source directly, but that needs much more memory.
    title: 'compiling the proxy',
    outDir: 'compiled',
    inputs: ['proxy', 'package-lock.json'],
    configs: ['proxy/vite.config.ts'],
  },
];
const STAMP = '.inputs';

/**
 * Builds the web app and the proxy, skipping a build whose inputs have not changed.
 *
 * @param {string} root the package directory
 */
export async function ensureBuilds(root) {
  for (const { title, outDir: name, inputs: paths, configs } of BUILDS) {
    const inputs = hashInputs(root, paths);
    const target = join(root, name);
    if (readStamp(join(target, STAMP)) === inputs) continue;
    await step(title, async (run) => {
      // Build in a temporary directory and rename it, so that a running server never serves a partial build.
      const temporary = join(root, `.cache/${name}-${process.pid}`);
      try {
        const vite = join(root, 'node_modules/vite/bin/vite.js');
        const args = [vite, 'build', '--outDir', temporary, '--logLevel', 'warn'];
        // Override NODE_ENV, because a development build is three times as large.
        const env = { ...process.env, NODE_ENV: 'production' };
        for (const config of configs)
          await run(process.execPath, [...args, '--config', config], { cwd: root, env });
        writeFileSync(join(temporary, STAMP), inputs);
        rmSync(target, { recursive: true, force: true });
        renameSync(temporary, target);
      } finally {
        rmSync(temporary, { recursive: true, force: true });
      }
    });
  }
  recordCommit(root);
}

/** The commit is kept out of the compiled code, so that a commit alone does not cause a build. */
function recordCommit(root) {
  const file = join(root, 'compiled/commit.txt');
  const id = readCommit(root)?.id;
  try {
    if (id !== undefined && id !== readStamp(file)) writeFileSync(file, id);
  } catch (error) {
    fail('recording the commit', error);
  }
}

/** Hashes the names and contents of the input files, excluding tests and screenshots. */
function hashInputs(root, inputs) {
  const hash = createHash('sha256');
  for (const input of inputs) {
    for (const file of listFiles(root, input))
      hash
        .update(`${file}\0`)
        .update(readFileSync(join(root, file)))
        .update('\0');
  }
  return hash.digest('hex');
}

function listFiles(root, path) {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats === undefined || /\.test\.tsx?$|^docs\/screenshots$/.test(path)) return [];
  if (!stats.isDirectory()) return [path];
  return readdirSync(join(root, path))
    .toSorted()
    .flatMap((name) => listFiles(root, `${path}/${name}`));
}

function readStamp(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
