import type { Member } from '#core/wire/snapshot.ts';
import type { Warning } from '#core/wire/warning.ts';

const MEMBER_PATH = /^\/1\.0\/cluster\/members\/([^/?]+)/;

type MemberAddress = Pick<Member, 'server_name' | 'url'>;

/**
 * Returns the member that a warning refers to, or null. `location` is only the reporting member: the leader
 * raises offline warnings without an entity, and identifies the member only by its address in the message.
 */
export function memberOfWarning(warning: Warning, members: readonly MemberAddress[]): string | null {
  const [, entity] = MEMBER_PATH.exec(warning.entity_url) ?? [];
  const byPath = members.find(({ server_name }) => encodeURIComponent(server_name) === entity);
  const byAddress = members.find(
    ({ url }) =>
      url !== '' && [`${url}/`, `${url}"`].some((address) => warning.last_message.includes(address)),
  );
  return (byPath ?? byAddress)?.server_name ?? (warning.location === '' ? null : warning.location);
}

/** Groups the copies of a warning that several members have raised. */
export function groupWarnings(warnings: readonly Warning[]): Warning[][] {
  const groups = Map.groupBy(warnings, ({ type, severity, status, last_message, project, entity_url }) =>
    JSON.stringify([
      type,
      severity,
      status,
      last_message,
      project,
      entity_url.replace(MEMBER_PATH, '').split('?')[0],
    ]),
  );
  return [...groups.values()];
}
