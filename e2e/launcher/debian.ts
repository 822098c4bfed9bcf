/**
 * Creates a clean Debian root directory, using the host's network. Requires root, debootstrap and
 * systemd-nspawn.
 */

import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { copyFile, mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { DOWNLOADS } from '../downloads.ts';
import { whyMissing } from '../packages/needs.ts';

const execute = promisify(execFile);
const LARGE_OUTPUT = { maxBuffer: 64 * 1024 * 1024 };

/** The host's CA certificates, which npm needs inside the container. */
export const CA_BUNDLE = '/etc/ssl/certs/of-the-machine.crt';

export const DEBIAN_SKIP_REASON =
  process.getuid?.() === 0 && process.platform === 'linux' && process.arch === 'x64'
    ? whyMissing('debootstrap')
    : 'creating a Debian requires root on x86-64 Linux';

/** The packages that each variant adds to the base system. None contains Node. */
const VARIANTS = { minimal: '', lxd: 'lxd lxd-client iproute2 sudo' } as const;
export type DebianVariant = keyof typeof VARIANTS;

/** Writes a tar archive of a root file system, with the files of the directory `overlay` added. */
export async function packDebian(archive: string, variant: DebianVariant, overlay: string): Promise<void> {
  await mkdir(dirname(join(overlay, CA_BUNDLE)), { recursive: true });
  await copyFile('/etc/ssl/certs/ca-certificates.crt', join(overlay, CA_BUNDLE));
  const base = await cachedDebian(variant);
  // Podman rejects an archive that lists a directory twice.
  const addedIn = (directory: string): string[] =>
    readdirSync(join(overlay, directory))
      .map((name) => `${directory}/${name}`)
      .flatMap((path) => (existsSync(join(base, path)) ? addedIn(path) : [path]));
  const sources = ['--directory', base, '.', '--directory', overlay, ...addedIn('.')];
  await execute('tar', ['--create', '--one-file-system', '--file', archive, ...sources]);
}

/** Only catches hangs: on a busy machine, the first build of a root directory can take 20 minutes. */
export const BOOTSTRAP_TIMEOUT_MS = 1_800_000;

/** Returns the root directory of a variant, and builds it on first use. */
export async function cachedDebian(variant: DebianVariant): Promise<string> {
  const cache = join(DOWNLOADS, `debian-12-${variant}`);
  if (existsSync(cache)) return cache;
  // Several test files may build the same variant at once. The first to finish provides the cache.
  const work = `${cache}.${process.pid}`;
  await mkdir(DOWNLOADS, { recursive: true });
  try {
    if (variant === 'minimal') await bootstrap(work);
    else {
      await copyRoot(await cachedDebian('minimal'), work);
      await runInDebian(
        work,
        `apt-get update && apt-get install --no-install-recommends ${VARIANTS[variant]}`,
      );
    }
    await runInDebian(work, 'apt-get clean && rm -rf /var/lib/apt/lists/*');
    if (!existsSync(cache)) await rename(work, cache);
  } finally {
    await execute('rm', ['--recursive', '--force', '--one-file-system', work]);
  }
  return cache;
}

async function bootstrap(path: string): Promise<void> {
  const packages = '--include=systemd,systemd-sysv,ca-certificates,libatomic1';
  await execute('debootstrap', ['--variant=minbase', packages, 'bookworm', path], LARGE_OUTPUT);
  const settings = 'APT::Get::Assume-Yes "true";\nDpkg::Options { "--force-unsafe-io"; };\n';
  await writeFile(join(path, 'etc/apt/apt.conf.d/90test'), settings);
}

/** debootstrap may leave /proc mounted in the source. */
async function copyRoot(from: string, to: string): Promise<void> {
  await execute('cp', ['--archive', '--one-file-system', from, to]);
}

/** Runs a shell command as root in /root. Returns its stdout, or throws if it fails. */
async function runInDebian(path: string, command: string): Promise<string> {
  const options = [
    `--directory=${path}`,
    '--chdir=/root',
    '--register=no',
    '--keep-unit',
    '--quiet',
    '--pipe',
  ];
  const env = ['--setenv=DEBIAN_FRONTEND=noninteractive'];
  return (await execute('systemd-nspawn', [...options, ...env, 'sh', '-c', command], LARGE_OUTPUT)).stdout;
}
