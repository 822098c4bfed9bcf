/** A Rollcall installation in a temporary directory, with real configuration, key and data files. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemFiles } from '#core/config/files.ts';
import { type ConfigResult, parseConfig } from '#core/config/parse-config.ts';
import type { DoctorTimeouts } from '../context.ts';
import type { Lookup } from '../dns.ts';
import { runChecks } from '../doctor.ts';
import type { Check, Finding, Level } from '../finding.ts';

const PID = 4711;

export type TestInstallation = {
  dir: string;
  path(name: string): string;
  /** The default mode is 0600. */
  write(name: string, text: string, mode?: number): Promise<void>;
  /** Parses the current `rollcall.yaml`. */
  settings(): ConfigResult;
  /** Pass short timeouts for steps that are expected to hang. */
  examine(timeouts?: Partial<DoctorTimeouts>, lookup?: Lookup): Promise<Finding[]>;
  dispose(): Promise<void>;
};

/** Long enough that a slow test machine never hits it. */
const LONG_MS = 100_000;
const LONG_TIMEOUTS: DoctorTimeouts = {
  totalMs: LONG_MS,
  dnsMs: LONG_MS,
  tcpMs: LONG_MS,
  tlsMs: LONG_MS,
  responseMs: LONG_MS,
  clockMs: LONG_MS,
  sampleIntervalMs: 0,
  listMs: LONG_MS,
  providerMs: LONG_MS,
};

const failingLookup: Lookup = async (host) => {
  throw Object.assign(new Error(host), { code: 'ENOTFOUND' });
};

export async function createInstallation(): Promise<TestInstallation> {
  return installationIn(await mkdtemp(join(tmpdir(), 'rollcall-doctor-')));
}

export function installationIn(dir: string): TestInstallation {
  const path = (name: string): string => join(dir, name);
  const settings = (): ConfigResult =>
    parseConfig({ env: {}, flags: {}, cwd: dir, files: systemFiles, nowMs: Date.now() });
  return {
    dir,
    path,
    settings,
    write: (name, text, mode = 0o600) => writeFile(path(name), text, { mode }),
    examine: (timeouts, lookup = failingLookup) =>
      runChecks({
        settings: settings(),
        settingsFile: path('rollcall.yaml'),
        pid: PID,
        now: Date.now,
        lookup,
        timeouts: { ...LONG_TIMEOUTS, ...timeouts },
      }),
    dispose: () => rm(dir, { recursive: true }),
  };
}

/** Connection details of a simulated cluster. */
type Reachable = {
  restricted: { certPem: string; keyPem: string };
  serverCertPem: string;
  endpoints: readonly string[];
};

/** Writes a configuration with one cluster, and its certificate files. */
export async function configureCluster(
  installation: TestInstallation,
  { restricted, serverCertPem, endpoints }: Reachable,
  more = '',
): Promise<void> {
  await installation.write('client.crt', restricted.certPem);
  await installation.write('client.key', restricted.keyPem);
  await installation.write('cluster.crt', serverCertPem);
  await installation.write('rollcall.yaml', `${more}clusters:\n${clusterLines('prod', endpoints)}`);
}

export const clusterLines = (
  name: string,
  endpoints: readonly string[],
  pin = 'serverCert: cluster.crt',
): string =>
  [
    `  - name: ${name}`,
    `    endpoints: [${endpoints.map((each) => `"${each}"`).join(', ')}]`,
    '    clientCert: client.crt',
    '    clientKey: client.key',
    `    ${pin}`,
    '',
  ].join('\n');

/** Formats the findings of the given checks as `ok prod https://...: message`. */
export const messagesOf = (findings: readonly Finding[], ...checks: Check[]): string[] =>
  findings
    .filter(({ check }) => checks.includes(check))
    .map(({ finding, subject, what }) => `${finding} ${subject}: ${what}`);

/** Formats the findings with the given levels as `problem tls prod https://...`. */
export const findingsAtLevel = (findings: readonly Finding[], ...levels: Level[]): string[] =>
  findings
    .filter(({ finding }) => levels.includes(finding))
    .map(({ finding, check, subject }) => `${finding} ${check} ${subject}`);
