import { dirname, relative, resolve } from 'node:path';
import { shellArg } from '../domain/text/shell.ts';
import { hostTimeZone } from '../util/time-zone.ts';
import { hostNameOf } from './addresses.ts';
import { type ConfigFile, parseConfigFile } from './config-file.ts';
import { type DeclaredAccount, readDeclaredAccounts } from './declared-accounts.ts';
import * as environment from './environment.ts';
import { reportShape } from './file-schema.ts';
import { type Files, readText } from './files.ts';
import { AlertOptions, readAlerts } from './options/alerts.ts';
import { AccessOptions, readAccess } from './options/auth.ts';
import { ActionsOptions, type ClusterConfig, ClusterOptions, readCluster } from './options/cluster.ts';
import { warnAboutUnusedSecret } from './options/oidc.ts';
import { RootOptions } from './options/root.ts';
import { StoreOptions, readStore } from './options/store.ts';
import { TlsOptions, readTls, warnOfUncoveredHosts } from './options/tls.ts';
import { ConfigDiagnostics, type Problem, quote } from './problems.ts';
import { Section } from './section.ts';
import { withStoredPin } from './stored-pin.ts';
import { formatListen, idFromName, isLoopback, type ListenAddress, LOOPBACK, oneOf } from './values.ts';
import { hideVariables, warnOfUnsetVariables } from './variable-problems.ts';

export type ConfigSources = {
  env: environment.Environment;
  flags: { config?: string | undefined; insecureListen?: boolean | undefined };
  cwd: string;
  files: Files;
  nowMs: number;
};

/** The validated configuration. It is never modified. Contains secrets, so never log it. */
export type Config = ReturnType<typeof readConfig>;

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
const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;

type Source = { settings: Section<typeof RootOptions>; file: ConfigFile; shown: string; path: string };

/**
 * Builds the configuration from the environment, the file and the command line, or returns all problems. The
 * environment overrides the file for `listen`, `hosts`, `tls`, `data` and `store`. Clusters must come from
 * only one of the two, because a merged list would hide which definition applies.
 */
export function parseConfig(sources: ConfigSources): ConfigResult {
  const findings = new ConfigDiagnostics();
  environment.reportMisspelled(sources.env, findings);
  const before = findings.problems.length;
  const source = readSource(sources, findings);
  // An unreadable file might configure OIDC.
  const isUnread = source === null && findings.problems.length > before;
  const config = readConfig(sources, source, findings);
  if (!isUnread && !source?.settings.at(AccessOptions, 'access').has('oidc'))
    warnAboutUnusedSecret(sources.env, findings);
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

function readConfig(sources: ConfigSources, source: Source | null, findings: ConfigDiagnostics) {
  const { env, cwd, files, flags } = sources;
  const envSection = new Section(RootOptions, environment.environmentSource(env, cwd), findings);
  // If there is no configuration file, read from the environment instead. Options that only the file supports
  // are then unset.
  const file = source?.settings ?? envSection;
  const sectionFor = (key: 'listen' | 'hosts' | 'data') => (envSection.has(key) ? envSection : file);

  const data = sectionFor('data').path('data');
  const dataDir = resolve(data?.directory ?? cwd, data?.path ?? 'data');
  const clusters = readClusters(sources, source, findings).map((cluster) =>
    withStoredPin(cluster, dataDir, files),
  );
  const publicUrl = file.get('publicUrl') ?? null;
  const keys = clusters.map(({ key }) => key);
  const accessSection = file.section(AccessOptions, 'access');
  const access = accessSection ? readAccess(accessSection, sources, publicUrl, keys) : null;
  const tls = readTls(envSection.at(TlsOptions, 'tls'), file.at(TlsOptions, 'tls'), sources);
  const encrypted = tls !== null || publicUrl?.startsWith('https:') === true;
  const listen = readListen(sectionFor('listen'), {
    access: access !== null,
    encrypted,
    insecure: flags.insecureListen === true,
  });
  const hosts = [
    ...sectionFor('hosts').get('hosts'),
    ...(publicUrl === null ? [] : hostNameOf(new URL(publicUrl).hostname)),
  ];
  if (tls !== null) warnOfUncoveredHosts(tls, hosts, findings);
  if (access === null) rejectAnonymousActions(source, isLoopback(listen.host) && publicUrl === null);
  const intervals = file.get('intervals');
  return {
    listen,
    // The names in the certificate are allowed implicitly, because no other site can present a valid
    // certificate for them.
    hosts: [...new Set([...hosts, ...(tls?.pair.names ?? []), ...hostNameOf(listen.host)])],
    tls,
    publicUrl,
    trustedProxies: file.get('trustedProxies'),
    /** Null disables login, which gives every client full access. */
    access,
    alerts: readAlerts(file.at(AlertOptions, 'alerts'), keys, files),
    timeZone: file.get('timeZone') ?? hostTimeZone(),
    insecureListen: flags.insecureListen ?? false,
    /** An absolute path, which might not exist yet. */
    dataDir,
    store: readStore(envSection.at(StoreOptions, 'store'), file.at(StoreOptions, 'store'), files),
    logLevel: readLogLevel(env, findings),
    rollCallIntervalMs: intervals.rollCall,
    probeIntervalMs: intervals.probe,
    history: file.get('history'),
    clusters,
    /** The absolute path of the configuration file. */
    file: source?.path ?? null,
    /** Where the options came from, for the log. */
    source:
      [source?.shown ?? [], environment.isUsed(env) ? 'environment' : []].flat().join(', ') || 'defaults',
  };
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
    findings.problem(spot, text.what, text.remedy ?? 'use the path of a readable configuration file');
    return null;
  }
  const file = parseConfigFile(text.text, { name: shown, directory: dirname(path), env }, findings);
  if (file === null) return null;
  warnOfUnsetVariables(file, findings);
  reportShape(file, findings);
  return { settings: new Section(RootOptions, file, findings), file, shown, path };
}

/**
 * Common mistakes in the name of the configuration file. Without a warning, the demo would start with no
 * explanation.
 */
const OTHER_NAMES = ['rollcall.yml', 'rollcall.yaml.txt'];

function warnIfMisnamed(cwd: string, files: Files, findings: ConfigDiagnostics): void {
  const found = OTHER_NAMES.find((name) => {
    const file = readText(files, resolve(cwd, name), name);
    return file.ok || !file.missing;
  });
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
  const sections = source?.settings.sections(ClusterOptions, 'clusters') ?? [];
  if (variables !== '') {
    environment.reportMissing(env, findings);
    if (source !== null && sections.length > 0) {
      const remedy = `unset ${variables}, or remove clusters from ${source.shown}`;
      source.settings.problem('clusters are defined both here and in the environment', remedy, 'clusters');
    }
    sections.unshift(
      new Section(ClusterOptions, environment.environmentSource(env, cwd), findings, ['clusters', 0]),
    );
  }
  reportDuplicateNames(sections);
  return sections.flatMap((cluster) => readCluster(cluster, { files, nowMs }) ?? []);
}

function reportDuplicateNames(clusters: readonly Section<typeof ClusterOptions>[]): void {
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
  for (const cluster of source?.settings.sections(ClusterOptions, 'clusters') ?? []) {
    const actions = cluster.section(ActionsOptions, 'actions');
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
  settings: Section<typeof RootOptions>,
  { access, encrypted, insecure }: ListenSecurity,
): ListenAddress {
  const listen = settings.get('listen');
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

function readLogLevel(
  env: environment.Environment,
  findings: ConfigDiagnostics,
): (typeof LOG_LEVELS)[number] {
  const name = 'ROLLCALL_LOG_LEVEL';
  const level = oneOf(LOG_LEVELS, 'not a log level')(environment.read(env, name) ?? 'info');
  if (level.ok) return level.value;
  findings.problem(environment.variable(name), level.what, level.remedy);
  return 'info';
}
