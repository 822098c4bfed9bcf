/** `npm run sbom [DIRECTORY]`: writes bills of materials for production dependencies and for all dependencies. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ROOT } from './files.ts';

type Package = { dev?: boolean; devDependencies?: Record<string, string> };
type Lock = { packages: Record<string, Package> };

const manifest: Package = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const lock: Lock = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'));

const directory = resolve(process.argv[2] ?? join(ROOT, 'sbom'));
mkdirSync(directory, { recursive: true });
writeBom('rollcall-development.cdx.json', manifest, lock);

// npm's `--omit dev` also drops production packages that a development tool uses, such as vite and zod.
// Instead, pass npm a package without development dependencies.
const shipped = Object.entries(lock.packages)
  .filter(([, { dev }]) => dev !== true)
  .map(([path, each]) => [path, { ...each, devDependencies: {} }]);
writeBom(
  'rollcall.cdx.json',
  { ...manifest, devDependencies: {} },
  { ...lock, packages: Object.fromEntries(shipped) },
);

function writeBom(file: string, packageJson: Package, packageLock: Lock): void {
  const temporary = mkdtempSync(join(tmpdir(), 'rollcall-sbom-'));
  try {
    // npm names the application after its directory.
    const cwd = join(temporary, 'rollcall');
    mkdirSync(cwd);
    writeFileSync(join(cwd, 'package.json'), JSON.stringify(packageJson));
    writeFileSync(join(cwd, 'package-lock.json'), JSON.stringify(packageLock));
    // With NODE_ENV=production npm would leave out the development dependencies.
    const args =
      'sbom --sbom-format=cyclonedx --sbom-type=application --package-lock-only --offline --include=dev';
    const options = { cwd, maxBuffer: Infinity, shell: process.platform === 'win32' };
    writeFileSync(join(directory, file), execFileSync('npm', args.split(' '), options));
    process.stdout.write(`${join(directory, file)}\n`);
  } finally {
    rmSync(temporary, { recursive: true });
  }
}
