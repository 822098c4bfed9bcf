/** Decides what to remove from a server. Certificates are matched by fingerprint, because names are not unique. */

import type { AdminRequest } from '../admin/client.ts';
import { configRequest } from '../admin/installed-scriptlet.ts';
import {
  GROUPS,
  GROUP_DESCRIPTION,
  IDENTITIES,
  PENDING_IDENTITY,
  isViewerOnly,
} from '../admin/trust-store.ts';
import { isCreatedByRollcall } from '../client-pair.ts';
import { ROUTE, SCRIPTLET_REMOVAL_STEPS } from '../scriptlet-installer.ts';
import { rowOf, scriptletOwner } from '../scriptlet-source.ts';
import type { TrustInventory } from './inventory.ts';

type Removal = { label: string; request: AdminRequest };

export type ServerPlan = {
  removals: Removal[];
  /** What stays although it may belong to a Rollcall, with the reason. */
  kept: string[];
  /** Lines that describe what the user has to do afterward. */
  followUp: string[];
};

/** The names that enrollment assigns. */
const OWN_NAME = /^rollcall(?:-actions|-metrics)?(?:-\d+)?$/;

const isOfRollcall = ({ name, certificate = '' }: { name: string; certificate?: string }): boolean =>
  OWN_NAME.test(name) || isCreatedByRollcall(certificate);

const deletion = (label: string, path: string): Removal => ({ label, request: { method: 'DELETE', path } });

/** The scriptlet's route is removed last, because the scriptlet may be what limits the certificates. */
export function planServer(inventory: TrustInventory, own: ReadonlySet<string>): ServerPlan {
  const plan: Omit<ServerPlan, 'followUp'> = { removals: [], kept: [] };
  for (const { name, revokePath } of inventory.tokens)
    if (revokePath !== null && OWN_NAME.test(name))
      plan.removals.push(deletion(`pending token ${name}`, revokePath));

  const clients = [
    ...inventory.certificates.map((each) => ({
      ...each,
      id: each.fingerprint,
      kind: 'certificate',
      path: '/1.0/certificates',
    })),
    ...inventory.identities.map((each) => ({ ...each, kind: 'identity', path: IDENTITIES })),
  ];
  const removed = new Set<string>();
  for (const client of clients) {
    const { id, name, kind, path } = client;
    const isPending = client.type === PENDING_IDENTITY;
    const label = isPending ? `pending token ${name}` : `${kind} ${name} (${id.slice(0, 12)})`;
    if (isPending ? OWN_NAME.test(name) : own.has(id)) {
      removed.add(id);
      plan.removals.push(deletion(label, `${path}/${encodeURIComponent(id)}`));
    } else if (client.type !== 'server' && isOfRollcall(client))
      plan.kept.push(`${label}: it belongs to another or an earlier enrollment, or was added by hand`);
  }

  for (const group of inventory.groups.filter(({ description }) => description === GROUP_DESCRIPTION)) {
    const label = `group ${group.name}`;
    const members = [...Object.values(group.identities ?? {}).flat(), ...group.identity_provider_groups];
    if (members.some((id) => !removed.has(id))) plan.kept.push(`${label}: it has other members`);
    else if (isViewerOnly(group))
      plan.removals.push(deletion(label, `${GROUPS}/${encodeURIComponent(group.name)}`));
    else plan.kept.push(`${label}: its permissions were edited`);
  }

  const scriptlet = planScriptlet(inventory, own);
  return {
    removals: [...plan.removals, ...scriptlet.removals],
    kept: [...plan.kept, ...scriptlet.kept],
    followUp: scriptlet.followUp,
  };
}

function planScriptlet({ scriptlet, certificates }: TrustInventory, own: ReadonlySet<string>): ServerPlan {
  const { source, hasRouting, routes } = scriptlet;
  if (source === '') return { removals: [], kept: [], followUp: [] };
  const keep = (reason: string): ServerPlan => ({
    removals: [],
    kept: [`authorization scriptlet: ${reason}`],
    followUp: [],
  });
  const owner = scriptletOwner(source);
  if (owner === null) return keep('it was written or edited by hand');
  const remaining = certificates.filter(
    ({ type, fingerprint }) => type !== 'server' && !own.has(fingerprint),
  );
  if (remaining.some(({ fingerprint }) => fingerprint === owner))
    return keep(`it belongs to the certificate ${owner.slice(0, 12)}`);
  const otherRoute = routes.find((route) => route !== ROUTE);
  if (otherRoute !== undefined) return keep(`${otherRoute} uses it`);

  // These certificates were added or edited after the scriptlet copied the trust store.
  const limited = remaining.filter(
    (each) => (each.restricted ? each.projects.length > 0 : !hasRouting) && !source.includes(rowOf(each)),
  );
  const names = limited.map(({ name }) => name).join(', ');
  if (limited.some(isOfRollcall)) return keep(`removing it would widen the access of ${names}`);
  const effect = limited.length === 0 ? '' : ` (${names} will get the access that the trust store lists)`;
  const hazard = 'removing it can hang Incus while a client follows events';
  if (hasRouting)
    return {
      ...keep(`it has no effect without a route, and ${hazard}`),
      removals: routes.map((route) => ({
        label: `setting ${route}${effect}`,
        request: configRequest(route, ''),
      })),
    };
  return {
    ...keep(hazard),
    followUp: [
      'The authorization scriptlet is still active: new certificates get no projects, and new restrictions do not apply.',
      `To remove it${effect}:`,
      ...SCRIPTLET_REMOVAL_STEPS,
    ],
  };
}
