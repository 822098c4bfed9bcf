import { dirname, relative, resolve } from 'node:path';
import { shellArg } from '../domain/text/shell.ts';
import { isTimeZone } from '../history/stored/wall-clock.ts';
import { DEFAULT_RETENTION } from '../history/upkeep/retention.ts';
import { hostTimeZone } from '../util/time-zone.ts';
import { readAccess } from './auth.ts';
import { DEFAULT_ALERTS, readAlerts } from './alerts.ts';
import { readCluster, type ClusterSection } from './cluster.ts';
import { withStoredPin } from './stored-pin.ts';
import { type ClusterConfig, type Config, type ListenAddress, LOG_LEVELS, type LogLevel } from './config.ts';
import { type DeclaredAccount, readDeclaredAccounts } from './declared-accounts.ts';
import * as environment from './environment.ts';
import { reportShape, type Settings } from './file-schema.ts';
import { type Files, readText } from './files.ts';
import { hostNameOf, parseHostName, parseCidr, parsePublicUrl } from './addresses.ts';
import { readRetention } from './history.ts';
import { warnAboutUnusedSecret } from './oidc.ts';
import { ConfigDiagnostics, type Problem, quote } from './problems.ts';
import { Section } from './section.ts';
import { type ConfigFile, parseConfigFile } from './config-file.ts';
import { readStore } from './store.ts';
import { readTls, warnOfUncoveredHosts } from './tls.ts';
import {
  formatListen,
  idFromName,
  invalid,
  isLoopback,
  LOOPBACK,
  oneOf,
  type Parsed,
  parseDuration,
  parseListen,
} from './values.ts';
import { hideVariables, warnOfUnsetVariables } from './variable-problems.ts';

export type ConfigSources = {
  env: environment.Environment;
  flags: { config?: string | undefined; insecureListen?: boolean | undefined };
  cwd: string;
  files: Files;
  nowMs: number;
};

export type ConfigResult =
  | { ok: true; config: Config; warnings: Problem[] }
  | {
      ok: false;
      problems: Problem[];
      warnings: Problem[];
      /**
       * The partial configuration, with defaults for invalid values and without invalid clusters. Use it only
       * for diagnostics.
       */
      partial: Config;
      /** Null if the file is too damaged to show its accounts. */
      declaredAccounts: DeclaredAccount[] | null;
    };

/** Relative to the working directory. */
export const DEFAULT_FILE = 'rollcall.yaml';
const DEFAULT_LISTEN: ListenAddress = { host: LOOPBACK, port: 8484 };
const DEFAULT_INTERVAL_MS = 2_000;
const MIN_INTERVAL_MS = 500;
const MAX_INTERVAL_MS = 300_000;

type Source = { settings: Section<Settings>; file: ConfigFile; shown: string; path: string };

/**
 * Builds the configuration from the environment, the file and the command line, or returns all problems. The
 * environment overrides the file for `listen`, `hosts`, `tls`, `data` and `store`. Clusters must come from
 * only one of the two, because a merged list would hide which definition applies.
 */
export function parseConfig(sources: ConfigSources): ConfigResult {
  const { env, cwd, files, flags } = sources;
  const findings = new ConfigDiagnostics();
  environment.reportMisspelled(env, findings);
  const before = findings.problems.length;
  const source = readSource(sources, findings);
  const isUnread = source === null && findings.problems.length > before;
  const inEnvironment = environment.environmentSource(env, cwd);
  const envSection = new Section<Settings>(inEnvironment, findings);
  // If there is no configuration file, read from the environment instead. Options that only the file supports
  // are then unset.
  const file = source?.settings ?? envSection;
  const sectionFor = (key: 'listen' | 'hosts' | 'data') => (envSection.has(key) ? envSection : file);

  const data = sectionFor('data').path('data');
  const dataDir = resolve(data?.directory ?? cwd, data?.path ?? 'data');
  const clusters = readClusters(sources, source, findings).map((cluster) =>
    withStoredPin(cluster, dataDir, files),
  );
  const publicUrl = file.read('publicUrl', parsePublicUrl) ?? null;
  const keys = clusters.map(({ key }) => key);
  const access = readAccess(file, sources, publicUrl, keys);
  // Skip the warning if an unreadable file might configure OIDC, or if an OIDC error was already reported.
  const mayHaveProvider = isUnread || file.section('access')?.has('oidc') === true;
  if (!mayHaveProvider) warnAboutUnusedSecret(env, findings);
  const tls = readTls(new Section(inEnvironment, findings, ['tls']), file.section('tls'), sources);
  const encrypted = tls !== null || publicUrl?.startsWith('https:') === true;
  const listen = readListen(sectionFor('listen'), {
    access: file.section('access') !== undefined,
    encrypted,
    insecure: flags.insecureListen === true,
  });
  const hosts = [
    ...sectionFor('hosts').list('hosts', parseHostName),
    ...(publicUrl === null ? [] : hostNameOf(new URL(publicUrl).hostname)),
  ];
  if (tls !== null) warnOfUncoveredHosts(tls, hosts, findings);
  if (access === null) rejectAnonymousActions(source, isLoopback(listen.host) && publicUrl === null);
  const alerts = file.section('alerts');
  const intervals = file.section('intervals');
  const readInterval = (key: 'rollCall' | 'probe') =>
    intervals?.read(key, (text) => parseDuration(text, MIN_INTERVAL_MS, MAX_INTERVAL_MS)) ??
    DEFAULT_INTERVAL_MS;
  const history = file.section('history');
  const config: Config = {
    listen,
    // The names in the certificate are allowed implicitly, because no other site can present a valid
    // certificate for them.
    hosts: [...new Set([...hosts, ...(tls?.pair.names ?? []), ...hostNameOf(listen.host)])],
    tls,
    publicUrl,
    trustedProxies: file.list('trustedProxies', parseCidr),
    access,
    alerts: alerts === undefined ? DEFAULT_ALERTS : readAlerts(alerts, keys, files),
    timeZone: file.read('timeZone', parseTimeZone) ?? hostTimeZone(),
    insecureListen: flags.insecureListen ?? false,
    dataDir,
    store: readStore(new Section(inEnvironment, findings, ['store']), file.section('store'), files),
    logLevel: readLogLevel(env, findings),
    rollCallIntervalMs: readInterval('rollCall'),
    probeIntervalMs: readInterval('probe'),
    history: { retention: history === undefined ? DEFAULT_RETENTION : readRetention(history) },
    clusters,
    file: source?.path ?? null,
    source:
      [source?.shown ?? [], environment.isUsed(env) ? 'environment' : []].flat().join(', ') || 'defaults',
  };
  const hide = (found: Problem[]): Problem[] => (source === null ? found : hideVariables(found, source.file));
  const [problems, warnings] = [hide(findings.problems), hide(findings.warnings)];
  return problems.length > 0
    ? {
        ok: false,
        problems,
        warnings,
        partial: config,
        declaredAccounts: source && readDeclaredAccounts(source.settings),
      }
    : { ok: true, config, warnings };
}

function readSource({ env, flags, cwd, files }: ConfigSources, findings: ConfigDiagnostics): Source | null {
  const path = resolve(cwd, flags.config ?? DEFAULT_FILE);
  const near = relative(cwd, path);
  const shown = near.startsWith('..') ? path : near;
  const text = readText(files, path, shown);
  if (!text.ok) {
    if (text.missing && flags.config === undefined) {
      warnIfMisnamed(cwd, files, findings);
      return null;
    }
    const spot =
      flags.config === undefined ? { where: shown, key: '' } : { where: 'command line', key: '--config' };
    findings.problem(spot, text.what, 'use the path of a readable configuration file');
    return null;
  }
  const file = parseConfigFile(text.text, { name: shown, directory: dirname(path), env }, findings);
  if (file === null) return null;
  warnOfUnsetVariables(file, findings);
  reportShape(file, findings);
  return { settings: new Section(file, findings), file, shown, path };
}

/**
 * Common mistakes in the name of the configuration file. Without a warning, the demo would start with no
 * explanation.
 */
const OTHER_NAMES = ['rollcall.yml', 'rollcall.yaml.txt'];

function warnIfMisnamed(cwd: string, files: Files, findings: ConfigDiagnostics): void {
  const found = OTHER_NAMES.find((name) => readText(files, resolve(cwd, name), name).ok);
  if (found === undefined) return;
  const what = `is ignored: the configuration is read from ${DEFAULT_FILE}`;
  findings.warning(
    { where: found, key: '' },
    what,
    `rename it, or start Rollcall with --config ${shellArg(found, 'FILE')}`,
  );
}

function readClusters(
  { env, cwd, files, nowMs }: ConfigSources,
  source: Source | null,
  findings: ConfigDiagnostics,
): ClusterConfig[] {
  const variables = environment.clusterVariablesIn(env).join(', ');
  const sections: ClusterSection[] = source?.settings.sections('clusters') ?? [];
  if (variables !== '') {
    environment.reportMissing(env, findings);
    if (source !== null && sections.length > 0) {
      const remedy = `unset ${variables}, or remove clusters from ${source.shown}`;
      source.settings.problem('clusters are defined both here and in the environment', remedy, 'clusters');
    }
    sections.unshift(new Section(environment.environmentSource(env, cwd), findings, ['clusters', 0]));
  }
  reportDuplicateNames(sections);
  return sections.flatMap((cluster) => readCluster(cluster, { files, nowMs }) ?? []);
}

function reportDuplicateNames(clusters: readonly ClusterSection[]): void {
  const names = new Set<string>();
  const byId = new Map<string, string>();
  for (const cluster of clusters) {
    const name = cluster.text('name');
    if (name === undefined) continue;
    const id = cluster.text('id') ?? idFromName(name);
    const other = byId.get(id);
    if (names.has(name))
      cluster.problem(`${quote(name)} is already the name of another cluster`, 'rename one of them', 'name');
    else if (other !== undefined) {
      const what = `${quote(id)} is the id of both ${quote(name)} and ${quote(other)}`;
      cluster.problem(what, 'give one of them another id', 'id');
    }
    names.add(name);
    byId.set(id, name);
  }
}

/** Rejects `withoutLogIn` unless Rollcall is reachable only from this machine. */
function rejectAnonymousActions(source: Source | null, isLocalOnly: boolean): void {
  if (isLocalOnly) return;
  for (const cluster of source?.settings.sections('clusters') ?? []) {
    const actions = cluster.section('actions');
    if (actions?.text('withoutLogIn')?.toLowerCase() !== 'true') continue;
    const remedy = `listen on ${LOOPBACK} without publicUrl, or set access and remove this line`;
    actions.problem('would let anyone who can reach Rollcall run actions', remedy, 'withoutLogIn');
  }
}

/**
 * `access` is true if login is configured. `encrypted` is true if browsers use HTTPS, directly or through a
 * reverse proxy. `insecure` is true if --insecure-listen was passed.
 */
type ListenSecurity = { access: boolean; encrypted: boolean; insecure: boolean };

function readListen(
  settings: Section<Settings>,
  { access, encrypted, insecure }: ListenSecurity,
): ListenAddress {
  const listen = settings.read('listen', parseListen) ?? DEFAULT_LISTEN;
  if (isLoopback(listen.host) || (access && encrypted)) return listen;
  const open = `${quote(formatListen(listen))} is open to other machines`;
  const warn = (what: string, remedy: string) =>
    settings.findings.warning(settings.spot('listen'), what, remedy);
  if (access) {
    const remedy = 'set tls, or use an HTTPS reverse proxy and set publicUrl';
    warn(`${open} over HTTP, so passwords are sent unencrypted`, remedy);
  } else if (insecure) {
    warn(`INSECURE: ${open}, without login`, 'anyone who can reach this address can see all data');
  } else {
    const remedy = `listen on ${LOOPBACK}, set access, or override with --insecure-listen`;
    settings.problem(`${open}, without login`, remedy, 'listen');
  }
  return listen;
}

/** `Intl` accepts some abbreviations, but they are ambiguous: it takes BST to mean Bangladesh. */
const ZONE_ABBREVIATION = /^(?!UTC|GMT)[a-z]{3}$/i;

function parseTimeZone(text: string): Parsed<string> {
  const remedy = 'use an IANA name such as Europe/Berlin, or UTC';
  if (!isTimeZone(text)) return invalid(`${quote(text)} is not a time zone name`, remedy);
  if (ZONE_ABBREVIATION.test(text)) return invalid(`${quote(text)} is an abbreviation`, remedy);
  return { ok: true, value: text };
}

function readLogLevel(env: environment.Environment, findings: ConfigDiagnostics): LogLevel {
  const name = 'ROLLCALL_LOG_LEVEL';
  const level = oneOf(LOG_LEVELS, 'not a log level')(environment.read(env, name)?.toLowerCase() ?? 'info');
  if (level.ok) return level.value;
  findings.problem(environment.variable(name), level.what, level.remedy);
  return 'info';
}
