/** Whether the cluster lists the same of a member as before. Looked at for each of a thousand members with every view. Pure. */
import type { Member } from '../wire/snapshot.ts';

/** What the cluster lists of a member; the rest comes from elsewhere, and far more often. One by one, as a loop over names takes ten times as long. */
const LISTED: readonly ((member: Member) => unknown)[] = /* @__PURE__ */ Object.values({
  server_name: (member) => member.server_name,
  url: (member) => member.url,
  database: (member) => member.database,
  status: (member) => member.status,
  message: (member) => member.message,
  architecture: (member) => member.architecture,
  roles: (member) => member.roles,
  failure_domain: (member) => member.failure_domain,
  description: (member) => member.description,
  config: (member) => member.config,
  groups: (member) => member.groups,
  statusSince: (member) => member.statusSince,
  evacuatedBy: (member) => member.evacuatedBy,
  maintenance: (member) => member.maintenance,
  leftRunning: (member) => member.leftRunning,
} satisfies Record<Exclude<keyof Member, 'probe' | 'vitals'>, (member: Member) => unknown>);
const withoutOurs = (member: Member) => ({ ...member, probe: null, vitals: null });

/** By content. Members and probes are plain JSON, built with their keys in one order. */
export const same = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** By reference first: what has not changed is mostly the very same. */
export const isListedAlike = (was: Member, is: Member): boolean =>
  was === is || LISTED.every((part) => part(was) === part(is)) || same(withoutOurs(was), withoutOurs(is));
