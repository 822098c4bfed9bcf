/** The options of a cluster that apply without reconnecting, such as `watch` and `thresholds`. */

import { z } from 'zod';
import type { WatchRules } from '#core/domain/instances/instance-watch.ts';
import { isUserKey } from '#core/domain/instances/user-filter.ts';
import { QUIET_CODES, type QuietCode } from '#core/domain/problems/sensor-reading.ts';
import { HOUR_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Files } from '../files.ts';
import { quote } from '../problems.ts';
import { type Section, withoutUnset } from '../section.ts';
import { type Parsed, invalid } from '../values.ts';
import { type CephOptions, readCeph } from './ceph.ts';
import { type MaintenanceOptions, readMaintenanceChecks } from './maintenance-checks.ts';
import { anyCase, duration, flag, listOf, scalarOf } from './option.ts';
import { ThresholdOptions, toThresholds } from './thresholds.ts';

const patterns = listOf(parsePattern, 'list a pattern, such as shop/db-*, or remove the line').default([]);
const WatchOptions: z.ZodType<WatchRules> = z.strictObject({
  include: patterns.describe('Instances to watch, as NAME or PROJECT/NAME with the wildcards * and ?.'),
  exclude: patterns.describe('Instances not to watch, as NAME or PROJECT/NAME with the wildcards * and ?.'),
});

export const MonitoringOptions = z.strictObject({
  allowWriteAccess: flag.describe('Turns off the warning that clientCert can modify the cluster.'),
  ignore: listOf(parseQuietCode, 'list the code of a problem, or remove the line', QUIET_CODES)
    .optional()
    .describe('The quiet failures to turn off.'),
  uiUrl: scalarOf(parseUiUrl).optional().describe("URL of the server's own web UI, for links to instances."),
  runsOn: scalarOf(parseRunsOn).optional().describe('Where Rollcall runs: MEMBER, PROJECT/INSTANCE or none.'),
  watch: WatchOptions.optional().describe('Changes which instances are watched.'),
  visibleUserKeys: listOf(parseUserKey, 'list a key, such as user.team, or remove the line')
    .optional()
    .describe('The user.* keys of instances and members whose values every viewer can read.'),
  thresholds: ThresholdOptions.optional().describe('Limits for pools, memory and evacuations.'),
  healing: scalarOf(parseOnOff, { enum: ['on', 'off', true, false] }, anyCase('on', 'off', 'true', 'false'))
    .optional()
    .describe('Whether cluster.healing_threshold is set, for servers on which Rollcall cannot read it.'),
  offlineThreshold: duration(11 * SECOND_MS, HOUR_MS)
    .optional()
    .describe('The value of cluster.offline_threshold, for servers on which Rollcall cannot read it.'),
});

/** Contains secrets. Never log this object. */
export type MonitoringConfig = ReturnType<typeof readMonitoring>;

export function readMonitoring(
  section: Section<typeof MonitoringOptions>,
  {
    maintenance,
    ceph,
  }: {
    maintenance: Section<typeof MaintenanceOptions> | undefined;
    ceph: Section<typeof CephOptions> | undefined;
  },
  files: Files,
) {
  const { thresholds, allowWriteAccess, offlineThreshold, ...values } = section.values();
  return withoutUnset({
    ...values,
    allowWriteAccess: allowWriteAccess || undefined,
    offlineThresholdMs: offlineThreshold,
    thresholds: thresholds && toThresholds(thresholds),
    /** Used fractions, from 0 to 1. */
    instanceMemoryThreshold: thresholds?.instanceMemory,
    instanceDiskThreshold: thresholds?.instanceDisk,
    maintenanceWaitMs: maintenance?.get('wait'),
    maintenanceChecks: maintenance && readMaintenanceChecks(maintenance, files),
    ceph: ceph && readCeph(ceph, files),
  });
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

function parseQuietCode(text: string): Parsed<QuietCode> {
  const code = QUIET_CODES.find((each) => each === text.toLowerCase());
  return code === undefined
    ? invalid(
        `${quote(text)} is not a problem that can be turned off`,
        `use one of ${QUIET_CODES.join(', ')}`,
      )
    : { ok: true, value: code };
}

export type RunsOn =
  | { kind: 'none' }
  | { kind: 'member'; name: string }
  | { kind: 'instance'; project: string; name: string };

/** The servers reserve the member name `none`, and reject names with a slash. */
function parseRunsOn(text: string): Parsed<RunsOn> {
  if (text.toLowerCase() === 'none') return { ok: true, value: { kind: 'none' } };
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
