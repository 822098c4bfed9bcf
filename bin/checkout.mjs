import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBuilds } from './build.mjs';
import { step } from './step.mjs';

const ROOT = join(import.meta.dirname, '..');

const NPM_FLAGS = [
  // No dependency needs an install script, and Rollcall's own prepare script would run a needless build.
  '--ignore-scripts',
  // During `npm install --global` from a Git URL, the environment says that every installation is global.
  '--global=false',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
  // These retries survive a brief network failure, but fail quickly when offline.
  '--fetch-retries=2',
  '--fetch-retry-mintimeout=1000',
  '--fetch-retry-maxtimeout=5000',
];

/**
 * Installs the dependencies and builds, unless they are current. Ends the process if that fails.
 *
 * @param {{ dev?: boolean, build: boolean }} options `dev` includes the development dependencies
 */
export async function prepareCheckout({ dev = false, build }) {
  // --include=dev overrides NODE_ENV=production.
  const args = ['ci', dev ? '--include=dev' : '--omit=dev', ...NPM_FLAGS];
  // On Windows, npm is a batch file and needs a shell.
  const options = { cwd: ROOT, shell: process.platform === 'win32' };
  const title = dev ? 'installing all dependencies' : 'installing dependencies';
  if (!isInstalled(dev)) await step(title, (run) => run('npm', args, options));
  if (build) await ensureBuilds(ROOT);
}

/**
 * Compares the lockfile with npm's record of the installed packages. npm writes that record last, so an
 * interrupted install is detected and a manual install is accepted.
 */
function isInstalled(dev) {
  const locked = readPackages('package-lock.json');
  const installed = readPackages('node_modules/.package-lock.json');
  if (locked === undefined || installed === undefined) return false;
  return Object.entries(locked).every(([path, entry]) => {
    const isRequired = path !== '' && !entry.optional && !entry.devOptional && (dev || !entry.dev);
    return !isRequired || installed[path]?.version === entry.version;
  });
}

function readPackages(path) {
  try {
    return JSON.parse(readFileSync(join(ROOT, path), 'utf8')).packages;
  } catch {
    return undefined;
  }
}
