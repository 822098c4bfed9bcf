import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../program.ts';

type Package = { integrity?: string; hasInstallScript?: boolean; link?: boolean; inBundle?: boolean };
type Lock = { packages: Record<string, Package> };

it('has a hash for every package and no install scripts', () => {
  const lock: Lock = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'));
  const packages = Object.entries(lock.packages).filter(
    ([path, { link }]) => path.includes('node_modules/') && link !== true,
  );
  expect(packages.length).toBeGreaterThan(100);
  // The hash of a package covers the packages that it bundles.
  const downloaded = packages.filter(([, { inBundle }]) => inBundle !== true);
  expect(downloaded.filter(([, { integrity }]) => integrity?.startsWith('sha512-') !== true)).toEqual([]);
  expect(packages.filter(([, { hasInstallScript }]) => hasInstallScript === true)).toEqual([]);
});
