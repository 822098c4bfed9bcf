import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** System dependencies of the tests. */
export type Need =
  | 'lxd'
  | 'pylxd'
  | 'curl'
  | 'ansible'
  | 'chromium'
  | 'certutil'
  | 'firefox'
  | 'webkit'
  | 'nginx'
  | 'haproxy'
  | 'caddy'
  | 'debootstrap'
  | 'podman'
  | 'prometheus'
  | 'pgbouncer'
  | 'postfix'
  | 'postgresql';

type Requirement = {
  title: string;
  debianPackages: readonly string[];
  /** Services to disable after installation, so that they do not start at boot. */
  services?: readonly string[];
  isPresent(): Promise<boolean>;
};

const REQUIREMENTS: Record<Need, Requirement> = {
  lxd: {
    title: 'LXD',
    // The daemon needs `ip`, but its package does not depend on iproute2.
    debianPackages: ['lxd', 'lxd-client', 'iproute2'],
    isPresent: async () => ['lxd', 'lxc', 'ip'].every(inPath),
  },
  pylxd: {
    title: 'pylxd',
    debianPackages: ['python3-pylxd'],
    // Only Debian's Python can import Debian's packages.
    isPresent: () => succeeds('/usr/bin/python3', ['-c', 'import pylxd']),
  },
  curl: {
    title: 'curl or jq',
    debianPackages: ['curl', 'jq'],
    isPresent: async () => inPath('curl') && inPath('jq'),
  },
  ansible: {
    title: 'Ansible',
    debianPackages: ['ansible-core'],
    isPresent: async () => inPath('ansible-playbook'),
  },
  chromium: {
    title: 'Chromium',
    debianPackages: ['chromium'],
    isPresent: async () =>
      process.env['ROLLCALL_CHROMIUM'] !== undefined || inPath('chromium') || (await hasPlaywrightBrowser()),
  },
  certutil: {
    title: 'certutil',
    debianPackages: ['libnss3-tools'],
    isPresent: async () => inPath('certutil'),
  },
  firefox: {
    title: 'Firefox ESR',
    debianPackages: ['firefox-esr'],
    isPresent: async () => inPath('firefox-esr'),
  },
  webkit: {
    title: 'WebKitGTK',
    debianPackages: ['webkit2gtk-driver', 'xvfb'],
    isPresent: async () => inPath('WebKitWebDriver') && inPath('Xvfb'),
  },
  nginx: {
    title: 'nginx',
    debianPackages: ['nginx-light'],
    services: ['nginx'],
    isPresent: async () => inPath('nginx'),
  },
  haproxy: {
    title: 'HAProxy',
    debianPackages: ['haproxy'],
    services: ['haproxy'],
    isPresent: async () => inPath('haproxy'),
  },
  caddy: {
    title: 'Caddy',
    debianPackages: ['caddy'],
    services: ['caddy'],
    isPresent: async () => inPath('caddy'),
  },
  debootstrap: {
    title: 'debootstrap',
    debianPackages: ['debootstrap', 'systemd-container', 'dpkg-dev'],
    isPresent: async () => ['debootstrap', 'systemd-nspawn', 'dpkg-shlibdeps'].every(inPath),
  },
  prometheus: {
    title: 'Prometheus',
    debianPackages: ['prometheus', 'prometheus-alertmanager'],
    services: ['prometheus', 'prometheus-node-exporter', 'prometheus-alertmanager'],
    isPresent: async () => ['prometheus', 'promtool', 'prometheus-alertmanager'].every(inPath),
  },
  postgresql: {
    title: 'PostgreSQL',
    debianPackages: ['postgresql'],
    services: ['postgresql'],
    // Debian installs these programs outside PATH.
    isPresent: async () => existsSync('/usr/lib/postgresql'),
  },
  postfix: {
    title: 'Postfix',
    debianPackages: ['postfix'],
    services: ['postfix'],
    isPresent: async () => inPath('postfix'),
  },
  pgbouncer: {
    title: 'PgBouncer',
    debianPackages: ['pgbouncer'],
    services: ['pgbouncer'],
    isPresent: async () => inPath('pgbouncer'),
  },
  podman: {
    title: 'Podman',
    debianPackages: ['podman', 'runc'],
    services: ['podman.socket', 'podman', 'podman-restart'],
    isPresent: async () => inPath('podman') && inPath('runc'),
  },
};

export const ALL_NEEDS = Object.keys(REQUIREMENTS).filter((name): name is Need => name in REQUIREMENTS);

export type Prepared = {
  /** The unavailable dependencies and the reason for each. */
  missing: ReadonlyMap<Need, string>;
  /** Installations that were attempted and failed. These count as test failures. */
  failures: string[];
};

/**
 * Installs missing packages when run as root on Debian or Ubuntu, without starting their daemons. Otherwise
 * prints the install command and reports the missing dependencies.
 */
export async function preparePackages(
  needs: readonly Need[],
  log: (line: string) => void,
): Promise<Prepared> {
  const prepared = await installMissing(needs, log);
  if (needs.includes('chromium') && !prepared.missing.has('chromium')) await addHeadlessShell(log);
  return prepared;
}

async function installMissing(needs: readonly Need[], log: (line: string) => void): Promise<Prepared> {
  const missing = await missingOf(needs);
  if (missing.length === 0) return { missing: new Map(), failures: [] };
  const packages = missing.flatMap((need) => REQUIREMENTS[need].debianPackages);
  const command = `apt-get install --no-install-recommends ${packages.join(' ')}`;
  if (!(await canInstall())) {
    log(`Some optional test dependencies are missing. On Debian: sudo ${command}`);
    return { missing: withReason(missing, 'is not installed'), failures: [] };
  }
  log(`Installing ${packages.join(', ')} (${command})`);
  const installError = await install(packages);
  await disable(missing.flatMap((need) => REQUIREMENTS[need].services ?? []));
  const stillMissing = withReason(await missingOf(missing), 'could not be installed');
  const failure = `apt-get could not install ${packages.join(', ')}: ${installError ?? 'still missing after the installation'}`;
  return { missing: stillMissing, failures: stillMissing.size === 0 ? [] : [failure] };
}

/** The headless shell is optional, but speeds up browser tests. It is rarely installed with Chromium. */
async function addHeadlessShell(log: (line: string) => void): Promise<void> {
  const shell = 'chromium-headless-shell';
  if (process.env['ROLLCALL_CHROMIUM'] !== undefined || !inPath('chromium') || inPath(shell)) return;
  const command = `apt-get install --no-install-recommends ${shell}`;
  if (await canInstall()) {
    log(`Installing ${shell} (${command})`);
    await install([shell]);
  }
  if (!inPath(shell)) log(`Browser tests take longer without ${shell}. On Debian: sudo ${command}`);
}

/** Environment variables that make tests skip, such as `ROLLCALL_SKIP_LXD=LXD is not installed`. */
export function skipEnvironment(missing: ReadonlyMap<Need, string>): Record<string, string> {
  return Object.fromEntries(
    Array.from(missing, ([need, reason]) => [`ROLLCALL_SKIP_${need.toUpperCase()}`, reason]),
  );
}

function withReason(missing: readonly Need[], why: string): Map<Need, string> {
  return new Map(missing.map((need) => [need, `${REQUIREMENTS[need].title} ${why}`]));
}

async function missingOf(needs: readonly Need[]): Promise<Need[]> {
  const present = await Promise.all(needs.map((need) => REQUIREMENTS[need].isPresent()));
  return needs.filter((_need, index) => present[index] === false);
}

async function canInstall(): Promise<boolean> {
  if (process.getuid?.() !== 0 || !inPath('apt-get')) return false;
  const release = await readFile('/etc/os-release', 'utf8').catch(() => '');
  return /^ID(?:_LIKE)?="?.*\b(?:debian|ubuntu)\b/m.test(release);
}

/** Returns apt's error, or null on success. Updates the package lists only if they are out of date. */
async function install(packages: readonly string[]): Promise<string | null> {
  return withoutStartingDaemons(async () => {
    // Postfix would otherwise replace the machine's mail server.
    const args = ['install', '--yes', '--no-remove', '--no-install-recommends', ...packages];
    if ((await aptGet(args)) === null) return null;
    return (await aptGet(['update'])) ?? (await aptGet(args));
  });
}

/** Prevents systemd from starting newly installed services at boot. */
async function disable(services: readonly string[]): Promise<void> {
  for (const service of services) await succeeds('systemctl', ['disable', '--quiet', service]);
}

async function aptGet(args: readonly string[]): Promise<string | null> {
  try {
    const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
    await execute('apt-get', ['--quiet', ...args], { env, maxBuffer: 64 * 1024 * 1024 });
    return null;
  } catch (error) {
    const output = error instanceof Error && 'stderr' in error ? String(error.stderr) : String(error);
    return output.trim().split('\n').at(-1) ?? '';
  }
}

const POLICY = '/usr/sbin/policy-rc.d';
const FORBID_ALL = '#!/bin/sh\n# Tests bring up daemons of their own.\nexit 101\n';

/** Uses Debian's policy-rc.d to block service starts, then restores the previous policy. */
async function withoutStartingDaemons<T>(work: () => Promise<T>): Promise<T> {
  const saved = `${POLICY}.before-rollcall`;
  const hadPolicy = existsSync(POLICY);
  if (hadPolicy) await rename(POLICY, saved);
  try {
    await writeFile(POLICY, FORBID_ALL);
    await chmod(POLICY, 0o755);
    return await work();
  } finally {
    if (hadPolicy) await rename(saved, POLICY);
    else await rm(POLICY, { force: true });
  }
}

function inPath(program: string): boolean {
  // Daemons are installed in sbin, which may not be in PATH.
  const directories = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/sbin'];
  return directories.some((directory) => existsSync(join(directory, program)));
}

async function succeeds(program: string, args: readonly string[]): Promise<boolean> {
  try {
    await execute(program, args);
    return true;
  } catch {
    return false;
  }
}

async function hasPlaywrightBrowser(): Promise<boolean> {
  const { chromium } = await import('playwright');
  return existsSync(chromium.executablePath());
}
