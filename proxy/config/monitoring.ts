/** Reads the options of a cluster that apply without reconnecting, such as `watch` and `thresholds`. */
import { isUserKey } from '../domain/instances/user-filter.ts';
import { SENSED_CODES, type SensedCode } from '../domain/problems/sensed.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../domain/time.ts';
import type { Thresholds, UsageLimits } from '../wire/thresholds.ts';
import { DEFAULT_THRESHOLDS } from '../domain/resources/thresholds.ts';
import type { ClusterConfig, RunsOn } from './config.ts';
import type { Settings } from './file-schema.ts';
import type { Files } from './files.ts';
import { readMaintenanceChecks } from './maintenance-checks.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { type Parsed, invalid, parseBoolean, parseDuration } from './values.ts';

type ClusterSection = Section<NonNullable<Settings['clusters']>[number]>;
type LimitsSection = Section<{ notice?: string | undefined; degraded?: string | undefined }>;

/** Returns undefined if the cluster sets none of these options. */
export function readMonitoring(section: ClusterSection, files: Files): ClusterConfig['monitoring'] {
  const watch = section.section('watch');
  const visibleUserKeys = section.list('visibleUserKeys', parseUserKey);
  const thresholds = readThresholds(section);
  const instanceMemoryThreshold = section.section('thresholds')?.read('instanceMemory', parsePercent);
  const instanceDiskThreshold = section.section('thresholds')?.read('instanceDisk', parsePercent);
  const ignore = section.list('ignore', parseSensedCode);
  const uiUrl = section.read('uiUrl', parseUiUrl);
  const runsOn = section.read('runsOn', parseRunsOn);
  const allowWriteAccess = section.read('allowWriteAccess', parseBoolean);
  const healing = section.read('healing', parseOnOff);
  const maintenance = section.section('maintenance');
  const maintenanceWaitMs = maintenance?.read('wait', (text) => parseDuration(text, SECOND_MS, DAY_MS));
  const monitoring: ClusterConfig['monitoring'] = {
    ...(watch && {
      watch: { include: watch.list('include', parsePattern), exclude: watch.list('exclude', parsePattern) },
    }),
    ...(visibleUserKeys.length > 0 && { visibleUserKeys }),
    ...(thresholds && { thresholds }),
    ...(instanceMemoryThreshold === undefined ? {} : { instanceMemoryThreshold }),
    ...(instanceDiskThreshold === undefined ? {} : { instanceDiskThreshold }),
    ...(ignore.length > 0 && { ignore }),
    ...(uiUrl === undefined ? {} : { uiUrl }),
    ...(runsOn && { runsOn }),
    ...(allowWriteAccess === true ? { allowWriteAccess } : {}),
    ...(healing === undefined ? {} : { healing }),
    ...(maintenanceWaitMs === undefined ? {} : { maintenanceWaitMs }),
    ...(maintenance && { maintenanceChecks: readMaintenanceChecks(maintenance.sections('checks'), files) }),
  };
  return Object.keys(monitoring).length === 0 ? undefined : monitoring;
}

function readThresholds(cluster: ClusterSection): Thresholds | undefined {
  const section = cluster.section('thresholds');
  if (section === undefined) return undefined;
  const pool = readLimits(section.section('pool'), DEFAULT_THRESHOLDS.pool);
  const pools = section.section('pools');
  return {
    pool,
    pools: pools?.keys().map((name) => ({ name, ...readLimits(pools.section(name), pool) })) ?? [],
    memory: readLimits(section.section('memory'), DEFAULT_THRESHOLDS.memory),
    evacuatedMs:
      section.read('evacuated', (text) => parseDuration(text, MINUTE_MS, 3650 * DAY_MS)) ??
      DEFAULT_THRESHOLDS.evacuatedMs,
  };
}

/** If only one limit is set, the default of the other one moves as far as needed to keep their order. */
function readLimits(section: LimitsSection | undefined, defaults: UsageLimits): UsageLimits {
  const notice = section?.read('notice', parsePercent);
  const degraded = section?.read('degraded', parsePercent);
  if (notice !== undefined && degraded !== undefined && notice > degraded)
    section?.problem('is higher than degraded', 'lower it, or raise degraded', 'notice');
  return {
    notice: notice ?? Math.min(defaults.notice, degraded ?? 1),
    degraded: degraded ?? Math.max(defaults.degraded, notice ?? 0),
  };
}

/** Also accepts `true` and `false`, because YAML 1.1 tools such as Ansible rewrite `on` and `off` as booleans. */
function parseOnOff(text: string): Parsed<boolean> {
  const value = text.toLowerCase();
  return ['on', 'off', 'true', 'false'].includes(value)
    ? { ok: true, value: value === 'on' || value === 'true' }
    : invalid(
        `${quote(text)} is neither on nor off`,
        'use on if cluster.healing_threshold is set, otherwise off',
      );
}

/** Values below 1 are rejected, because `0.9` almost certainly means 90%. */
function parsePercent(text: string): Parsed<number> {
  const percent = Number(/^(\d+(?:[.,]\d+)?)\s*%?$/.exec(text)?.[1]?.replace(',', '.'));
  return percent >= 1 && percent <= 100
    ? { ok: true, value: percent / 100 }
    : invalid(`${quote(text)} is not a percentage from 1 to 100`, 'use a value such as 90%');
}

/** Returns the pattern as `PROJECT/NAME`. A pattern without a project matches in every project. */
function parsePattern(text: string): Parsed<string> {
  if (!/^(?:[^\s/,]+\/)?[^\s/,]+$/.test(text))
    return invalid(
      `${quote(text)} is not an instance pattern`,
      'use NAME or PROJECT/NAME, such as shop/db-*',
    );
  return { ok: true, value: text.includes('/') ? text : `*/${text}` };
}

/** The error omits a value after `=`, which may be a secret. */
function parseUserKey(text: string): Parsed<string> {
  if (isUserKey(text) && !/[*?,]/.test(text)) return { ok: true, value: text };
  return invalid(
    `${quote(text.replace(/=.*/s, '=...'))} is not the name of a user.* key`,
    'list each full name, without a value or wildcard, such as user.team',
  );
}

function parseSensedCode(text: string): Parsed<SensedCode> {
  const code = SENSED_CODES.find((each) => each === text);
  return code === undefined
    ? invalid(
        `${quote(text)} is not a problem that can be turned off`,
        `use one of ${SENSED_CODES.join(', ')}`,
      )
    : { ok: true, value: code };
}

/** The servers reserve the member name `none`, and reject names with a slash. */
function parseRunsOn(text: string): Parsed<RunsOn> {
  if (text === 'none') return { ok: true, value: { kind: 'none' } };
  const [, project, name] = /^(?:([^\s/]+)\/)?([^\s/]+)$/.exec(text) ?? [];
  if (name === undefined)
    return invalid(`${quote(text)} is not a member or an instance`, 'use MEMBER, PROJECT/INSTANCE or none');
  return {
    ok: true,
    value: project === undefined ? { kind: 'member', name } : { kind: 'instance', project, name },
  };
}

/** Returns the URL without a trailing slash or `/ui`, which the links add. */
function parseUiUrl(text: string): Parsed<string> {
  const url = URL.parse(text);
  if (url === null || !['https:', 'http:'].includes(url.protocol) || url.username + url.password !== '')
    return invalid(
      'is not an HTTP or HTTPS URL without a password',
      'use a URL such as https://lxd.example.org:8443',
    );
  return { ok: true, value: url.origin + url.pathname.replace(/\/ui(?:\/.*)?$|\/+$/, '') };
}
