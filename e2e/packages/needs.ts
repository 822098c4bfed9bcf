/** The system software that tests need. */

import { existsSync, globSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export type Requirement = {
  debianPackages: readonly string[];
  /** The systemd units that the packages enable. Tests start daemons of their own. */
  units?: readonly string[];
  /** Programs on PATH, or absolute glob patterns. All of them exist if the software is installed. */
  files: readonly string[];
};

export const INTEGRATION_NEEDS = {
  chromium: { debianPackages: ['chromium'], files: ['chromium'] },
  // Optional, but browser tests take longer without it.
  headlessShell: { debianPackages: ['chromium-headless-shell'], files: ['chromium-headless-shell'] },
  lxd: {
    // The daemon needs `ip`, but its package does not depend on iproute2.
    debianPackages: ['lxd', 'lxd-client', 'iproute2'],
    units: ['lxd.socket', 'lxd.service', 'lxd-containers.service', 'lxcfs.service'],
    files: ['lxd', 'lxc', 'ip'],
  },
  pylxd: { debianPackages: ['python3-pylxd'], files: ['/usr/lib/python3/dist-packages/pylxd'] },
  curl: { debianPackages: ['curl', 'jq'], files: ['curl', 'jq'] },
} satisfies Record<string, Requirement>;

export const ALL_NEEDS = {
  ...INTEGRATION_NEEDS,
  ansible: { debianPackages: ['ansible-core'], files: ['ansible-playbook'] },
  certutil: { debianPackages: ['libnss3-tools'], files: ['certutil'] },
  firefox: { debianPackages: ['firefox-esr'], files: ['firefox-esr'] },
  webkit: { debianPackages: ['webkit2gtk-driver', 'xvfb'], files: ['WebKitWebDriver', 'Xvfb'] },
  nginx: { debianPackages: ['nginx-light'], units: ['nginx.service'], files: ['nginx'] },
  haproxy: { debianPackages: ['haproxy'], units: ['haproxy.service'], files: ['haproxy'] },
  caddy: { debianPackages: ['caddy'], units: ['caddy.service'], files: ['caddy'] },
  debootstrap: {
    debianPackages: ['debootstrap', 'systemd-container', 'dpkg-dev'],
    units: ['machines.target'],
    files: ['debootstrap', 'systemd-nspawn', 'dpkg-shlibdeps'],
  },
  prometheus: {
    debianPackages: ['prometheus', 'prometheus-alertmanager'],
    units: ['prometheus.service', 'prometheus-alertmanager.service'],
    files: ['prometheus', 'promtool', 'prometheus-alertmanager'],
  },
  postgresql: {
    debianPackages: ['postgresql'],
    units: ['postgresql.service'],
    files: ['/usr/lib/postgresql/*/bin/postgres'],
  },
  postfix: { debianPackages: ['postfix'], units: ['postfix.service'], files: ['postfix'] },
  pgbouncer: { debianPackages: ['pgbouncer'], units: ['pgbouncer.service'], files: ['pgbouncer'] },
  podman: {
    debianPackages: ['podman', 'runc'],
    units: [
      'podman.socket',
      'podman.service',
      'podman-restart.service',
      'podman-auto-update.service',
      'podman-auto-update.timer',
    ],
    files: ['podman', 'runc'],
  },
} satisfies Record<string, Requirement>;

export type Need = keyof typeof ALL_NEEDS;

export function findProgram(name: string): string | undefined {
  // Daemons are installed in sbin, which may not be on PATH.
  const directories = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/sbin'];
  return directories.map((directory) => join(directory, name)).find(existsSync);
}

export function isInstalled({ files }: Requirement): boolean {
  return files.every((file) => (file.startsWith('/') ? globSync(file)[0] : findProgram(file)) !== undefined);
}

/** The reason to skip a test, with the remedy, or undefined if everything is installed. */
export function whyMissing(...needs: readonly Need[]): string | undefined {
  const missing = needs.filter((need) => !isInstalled(ALL_NEEDS[need]));
  if (missing.length === 0) return undefined;
  const flag = missing.every((need) => need in INTEGRATION_NEEDS) ? '' : ' -- --full';
  return `${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} not installed. Run \`npm run test:install${flag}\` as root.`;
}
