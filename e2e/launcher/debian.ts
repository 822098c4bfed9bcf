/**
 * Creates a clean Debian root directory with npm, using the host's network. Requires root, debootstrap and
 * systemd-nspawn.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { DOWNLOADS } from '../downloads.ts';

const execute = promisify(execFile);
const LARGE_OUTPUT = { maxBuffer: 64 * 1024 * 1024 };

const CACHE_DIR = join(DOWNLOADS, 'debian-12');

/** The host's CA certificates, which npm needs inside the container. */
export const CA_BUNDLE = '/etc/ssl/certs/of-the-machine.crt';

/** `path` must not exist yet. */
export async function installDebian(path: string): Promise<void> {
  if (!existsSync(CACHE_DIR)) {
    const work = `${CACHE_DIR}.unfinished`;
    await rm(work, { recursive: true, force: true });
    await mkdir(work, { recursive: true });
    const packages = '--include=systemd,systemd-sysv,ca-certificates';
    await execute('debootstrap', ['--variant=minbase', packages, 'bookworm', work], LARGE_OUTPUT);
    const settings = 'APT::Get::Assume-Yes "true";\nDpkg::Options { "--force-unsafe-io"; };\n';
    await writeFile(join(work, 'etc/apt/apt.conf.d/90test'), settings);
    const installNpm = 'apt-get update && apt-get install --no-install-recommends npm';
    await runInDebian(work, `${installNpm} && apt-get clean && rm -r /var/lib/apt/lists/*`);
    await rename(work, CACHE_DIR);
  }
  // debootstrap may leave /proc mounted in it.
  await execute('cp', ['--archive', '--one-file-system', CACHE_DIR, path]);
  await copyFile('/etc/ssl/certs/ca-certificates.crt', join(path, CA_BUNDLE));
}

/** Runs a shell command as root in /root. Returns its stdout, or throws if it fails. */
export async function runInDebian(path: string, command: string): Promise<string> {
  const options = [
    `--directory=${path}`,
    '--chdir=/root',
    '--register=no',
    '--keep-unit',
    '--quiet',
    '--pipe',
  ];
  const env = [`--setenv=NPM_CONFIG_CAFILE=${CA_BUNDLE}`, '--setenv=DEBIAN_FRONTEND=noninteractive'];
  return (await execute('systemd-nspawn', [...options, ...env, 'sh', '-c', command], LARGE_OUTPUT)).stdout;
}
