/** Tells the endpoints of former members from those that the cluster still depends on. */

import { type KnownAddresses, type ListedMember, originOf } from '#core/lxd/endpoints.ts';
import type { Finding } from './finding.ts';

/** `cutOff` names the members that are running, but to which no address leads from this machine. */
export type Membership = { members: readonly ListedMember[]; cutOff: readonly string[] };

export const presentsPin = (findings: readonly Finding[]): boolean =>
  findings.some(({ check, finding }) => check === 'pin' && finding === 'ok');

/** `overrides` is the `members` option. A failed endpoint may be the gateway of a member that is cut off. */
export function mayLeadToMember(
  origin: string,
  { members, cutOff }: Membership,
  { routes, shared }: KnownAddresses,
  overrides: Readonly<Record<string, string>>,
): boolean {
  const origins = members.flatMap(({ server_name, url }) => {
    const route = routes[url];
    return [originOf(url), overrides[server_name], route?.via === 'none' ? null : route?.origin];
  });
  const hasUnknownRoute = members.some(
    ({ server_name, url }) => cutOff.includes(server_name) && routes[url] === undefined,
  );
  return hasUnknownRoute || [...shared, ...origins].includes(origin);
}

/** `replacement` is an origin that responded. `isConfigured` is set if it is an endpoint already. */
export function asFormerMember(finding: Finding, replacement: string, isConfigured: boolean): Finding {
  if (finding.finding !== 'problem') return finding;
  const edit = isConfigured ? 'remove it from endpoints' : `replace it in endpoints with ${replacement}`;
  return {
    ...finding,
    finding: 'warning',
    what: `no member is listed at this address (${finding.what})`,
    remedy: `if it belonged to a former member, ${edit}; if it is a gateway or an alias, check where it leads`,
  };
}
