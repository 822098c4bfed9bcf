/** A cluster's `maintenance` options. */

import { z } from 'zod';
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Files } from '../files.ts';
import { quote } from '../problems.ts';
import { type Section, withoutUnset } from '../section.ts';
import { type Parsed, formatDuration, invalid } from '../values.ts';
import { hasSecret, parseUrl, readSecret, withoutLogin } from './channel-secrets.ts';
import { TargetOptions, parseToken, readCa, readLogin } from './credentials.ts';
import { duration, optionalScalar, scalarOf } from './option.ts';

export const DEFAULT_MAINTENANCE_WAIT_MS = 15 * MINUTE_MS;

const CheckOptions = z.strictObject({
  name: scalarOf(parseName).describe('Unique name of the check. Viewers can see it.'),
  ...TargetOptions.shape,
  timeout: duration(SECOND_MS, MINUTE_MS).prefault('10s').describe('How long to wait for the response.'),
  interval: duration(10 * SECOND_MS, HOUR_MS)
    .optional()
    .describe('Also runs the check outside maintenance, at this interval.'),
  member: optionalScalar.describe('The member that the check concerns. Defaults to the whole cluster.'),
});

export const MaintenanceOptions = z.strictObject({
  checks: z
    .array(CheckOptions)
    .min(1, 'list at least one, with a name and a url, or remove maintenance')
    .optional()
    .describe('URLs that must return 2xx before a member is evacuated.'),
  wait: duration(SECOND_MS, DAY_MS)
    .optional()
    .meta({ default: formatDuration(DEFAULT_MAINTENANCE_WAIT_MS) })
    .describe('How long a run waits for a gate before it pauses.'),
});

/** Contains secrets. Never log this object. */
export type MaintenanceCheck = ReturnType<typeof readMaintenanceChecks>[number];

/** Invalid checks are reported and omitted. */
export function readMaintenanceChecks(maintenance: Section<typeof MaintenanceOptions>, files: Files) {
  const seen = new Set<string | undefined>();
  return maintenance.sections(CheckOptions, 'checks').flatMap((check) => {
    const { name, timeout: timeoutMs, interval: intervalMs, member } = check.values();
    if (name !== undefined && seen.has(name))
      check.problem(
        `${quote(name)} is already used by another check`,
        'give each check a unique name',
        'name',
      );
    seen.add(name);
    if (!hasSecret(check, 'url')) check.problem('is missing', 'set url or urlFile', 'url');
    const url = readSecret(check, 'url', parseUrl(['https:', 'http:']), files) ?? null;
    const login = readLogin(check.at(TargetOptions), url, files);
    const token = readSecret(check, 'token', parseToken, files) ?? null;
    if (login !== null && token !== null)
      check.problem('has both a token and a password', 'remove one of them');
    const caPem = readCa(check.at(TargetOptions), files);
    if (name === undefined || url === null) return [];
    return withoutUnset({ name, url: withoutLogin(url), login, token, caPem, timeoutMs, intervalMs, member });
  });
}

/** Every viewer sees the name, so the error does not quote it: it may be a misplaced URL with a secret. */
function parseName(text: string): Parsed<string> {
  return /^[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()-]{0,63}$/u.test(text)
    ? { ok: true, value: text }
    : invalid(
        'is not a valid check name',
        'use up to 64 letters, digits, spaces, dots, hyphens and underscores, such as ceph',
      );
}
