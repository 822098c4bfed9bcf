import type { TestCluster } from './cluster.ts';
import { whyNoDaemons } from './privilege.ts';
import { startReal, type RealOptions } from './real.ts';
import { run, type MaybeAvailable, type Software } from './software.ts';

export async function findLxd(): Promise<MaybeAvailable<Software>> {
  const reason = await whyNoDaemons();
  if (reason !== undefined) return { missing: reason };
  let version: string;
  try {
    version = (await run(['lxd', '--version'], process.env)).trim();
  } catch {
    return {
      missing: 'LXD is not installed. Run `npm run test:install` as root.',
    };
  }
  return {
    product: 'lxd',
    label: `LXD ${version}`,
    daemon: ['lxd'],
    client: ['lxc'],
    dirVariable: 'LXD_DIR',
    clientDirVariable: 'LXD_CONF',
    init: ['lxd', 'init', '--preseed'],
    trust: (certFile, name) => ['config', 'trust', 'add', certFile, '--name', name],
  };
}

/** Starts a real LXD cluster. Throws if LXD is unavailable. */
export async function startLxd(options: RealOptions = {}): Promise<TestCluster> {
  const software = await findLxd();
  if ('missing' in software) throw new Error(software.missing);
  return startReal(software, options);
}
