/** `npm run release [DIRECTORY]`: builds the release artifacts. */

import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { readCommit } from '../bin/commit.mjs';
import { RELEASE } from '../proxy/core/util/version.ts';
import { EXAMPLE_CONFIG } from '../proxy/features/setup/service/example-config.ts';
import { assembleApplication, finishApplication } from './application.ts';
import { formatBashCompletion } from './completion.ts';
import { buildDeb } from './deb.ts';
import { runtimeDependencies } from './dependencies.ts';
import { ROOT, ReleaseError, run, write } from './files.ts';
import { formatManPage } from './man-page.ts';
import { formatBom, formatLicenses, sha256 } from './notices.ts';
import { readRuntime } from './runtime.ts';
import { packageVersion } from './version.ts';

/** Returns the names of the files written to `outDir`. */
function buildRelease(workDir: string, outDir: string): string[] {
  if (process.platform !== 'linux') throw new ReleaseError('releases can be built only on Linux');
  run(workDir, 'dpkg-shlibdeps', '--version');
  const runtime = readRuntime();
  if (runtime.license === null)
    process.stderr.write(
      `warning: ${runtime.path} came without its LICENSE file, so these packages are not for others; to distribute them, build them with a Node.js from https://nodejs.org\n`,
    );
  const commit = readCommit(ROOT);
  if (commit === null)
    process.stderr.write(
      'warning: the commit is unknown, so apt cannot order this package; build it in a Git clone\n',
    );
  const version = packageVersion(RELEASE, commit);
  mkdirSync(outDir, { recursive: true });
  const npmPackage = `rollcall-${RELEASE}.tgz`;
  run(ROOT, 'npm', 'pack', '--ignore-scripts', '--pack-destination', outDir);

  const name = `rollcall-${version}-linux-${process.arch}`;
  const application = join(workDir, name);
  const dependencies = runtimeDependencies('');
  assembleApplication(application, join(outDir, npmPackage), dependencies, runtime);
  const bundled = [...dependencies, ...runtimeDependencies('web')];
  const notices = {
    'rollcall.cdx.json': formatBom(bundled, runtime, workDir),
    'THIRD-PARTY-LICENSES.txt': formatLicenses(bundled, runtime),
  };
  for (const [file, text] of Object.entries(notices))
    for (const directory of [application, outDir]) write(join(directory, file), text);

  const archive = buildArchive(workDir, name, outDir);
  const deb = buildDeb(application, version, workDir, outDir);
  const containerFiles = ['Containerfile', 'compose.yaml', '.dockerignore'];
  for (const file of containerFiles) copyFileSync(join(ROOT, file), join(outDir, file));

  const files = [deb, archive, npmPackage, ...Object.keys(notices), ...containerFiles];
  write(join(outDir, 'SHA256SUMS'), files.map((file) => `${sha256(join(outDir, file))}  ${file}\n`).join(''));
  return [...files, 'SHA256SUMS'];
}

/** Packs the application directory `name` in `workDir`, and returns the name of the archive. */
function buildArchive(workDir: string, name: string, outDir: string): string {
  const share = join(workDir, name, 'share');
  finishApplication(join(workDir, name), 'archive');
  write(join(share, 'rollcall.bash'), formatBashCompletion());
  write(join(share, 'rollcall.1'), formatManPage(RELEASE, new Date()));
  write(join(share, 'rollcall.yaml'), EXAMPLE_CONFIG);
  const file = `${name}.tar.gz`;
  const options = ['--create', '--gzip', '--sort=name', '--owner=0', '--group=0', '--numeric-owner'];
  run(workDir, 'tar', ...options, '--file', join(outDir, file), name);
  // The Debian package installs these files elsewhere.
  rmSync(share, { recursive: true });
  return file;
}

// The service user must be able to read every file, whatever the umask of the user who builds them.
process.umask(0o022);
const outDir = resolve(process.argv[2] ?? join(ROOT, 'release'));
// Files of an earlier version would match the patterns in the installation commands.
if (process.argv[2] === undefined) rmSync(outDir, { recursive: true, force: true });
const workDir = mkdtempSync(join(tmpdir(), 'rollcall-release-'));
try {
  for (const file of buildRelease(workDir, outDir)) process.stdout.write(`${join(outDir, file)}\n`);
} catch (error) {
  if (!(error instanceof ReleaseError)) throw error;
  process.stderr.write(`rollcall: ${error.message}\n`);
  process.exitCode = 1;
} finally {
  rmSync(workDir, { recursive: true, force: true });
}
