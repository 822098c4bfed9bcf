import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { step } from './progress.mjs';
import { npm } from './run-quietly.mjs';

/**
 * Installs the dependencies if any are missing or outdated.
 *
 * @param {string} root the package directory
 * @param {'production' | 'full'} scope `full` includes the development dependencies
 * @param {NodeJS.ProcessEnv} env
 */
export async function ensureDependencies(root, scope, env) {
  if (isInstalled(root, scope)) return;
  const title = scope === 'full' ? 'installing all dependencies' : 'installing dependencies';
  // No dependency needs an install script, and Rollcall's own prepare script would run a needless build.
  // --include=dev overrides NODE_ENV=production.
  const args = ['ci', '--ignore-scripts', scope === 'full' ? '--include=dev' : '--omit=dev'];
  await step(title, () => npm('install the dependencies', args, { cwd: root, env }));
}

/**
 * Compares the lockfile with npm's record of the installed packages. npm writes that record last, so an
 * interrupted install is detected and a manual install is accepted.
 */
function isInstalled(root, scope) {
  const locked = readPackages(join(root, 'package-lock.json'));
  const installed = readPackages(join(root, 'node_modules', '.package-lock.json'));
  if (locked === undefined || installed === undefined) return false;
  return Object.entries(locked).every(([path, entry]) => {
    const isRequired =
      path !== '' && !entry.optional && !entry.devOptional && (scope === 'full' || !entry.dev);
    return !isRequired || installed[path]?.version === entry.version;
  });
}

function readPackages(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8')).packages;
  } catch {
    return undefined;
  }
}
