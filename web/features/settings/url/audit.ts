/** Audit log filters: `?days=`, `?kind=`, `?name=` and `?action=`. */

import { AuditKind } from '~wire/audit.ts';
import type { Param } from '#web/core/url/param.ts';

export const AUDIT_DAYS = [1, 7, 30, 365] as const;
type Days = (typeof AUDIT_DAYS)[number];

const DEFAULT_DAYS: Days = 7;

/**
 * `name` is a substring of the user name, and `action` is an action ID. Null or empty values match all
 * entries.
 */
export type AuditFilter = { days: Days; kind: AuditKind | null; name: string; action: string };

export const AUDIT_FILTER: Param<AuditFilter> = {
  read: (params) => ({
    days: AUDIT_DAYS.find((days) => String(days) === params.get('days')) ?? DEFAULT_DAYS,
    kind: AuditKind.options.find((kind) => kind === params.get('kind')) ?? null,
    name: params.get('name') ?? '',
    action: params.get('action') ?? '',
  }),
  write: ({ days, kind, name, action }) => ({
    days: days === DEFAULT_DAYS ? '' : String(days),
    kind: kind ?? '',
    name,
    action,
  }),
};
