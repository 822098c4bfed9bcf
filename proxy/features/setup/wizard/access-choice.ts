/** Asks how Rollcall should see the instances of a server that has no read-only identities. */

import { readScriptlet } from '../enroll/admin/installed-scriptlet.ts';
import { scriptletOwner } from '../enroll/scriptlet-source.ts';
import type { Dialog } from './dialog.ts';
import { orThrow } from './error.ts';
import type { Target } from './target.ts';

type Method = 'scriptlet' | 'unrestricted';
type Offer = { method: Method; label: string; risk: readonly [string, string] };

const UNRESTRICTED: Offer = {
  method: 'unrestricted',
  label: 'Unrestricted certificate',
  risk: [
    'Rollcall only reads with it, but anyone who obtains its key',
    'has full control of the cluster and its hosts.',
  ],
};
const ROUTED_SCRIPTLET: Offer = {
  method: 'scriptlet',
  label: 'Read-only scriptlet',
  risk: [
    'It also authorizes other restricted certificates. After you add or edit',
    'one, run setup again, or it may be denied or keep its old projects.',
  ],
};
const GLOBAL_SCRIPTLET: Offer = {
  method: 'scriptlet',
  label: 'Read-only scriptlet',
  risk: [
    'On this version, any certificate that you add or edit may have the wrong',
    'rights until you run setup again, and removing it can hang Incus.',
  ],
};

/**
 * The first method is the recommended one. Without routing, a scriptlet changes the rights of every other client
 * and is hard to remove, so it is not a safe default.
 */
export const methodsFor = (hasScriptlets: boolean, hasRouting: boolean): [Offer, ...Offer[]] => {
  if (!hasScriptlets) return [UNRESTRICTED];
  return hasRouting ? [ROUTED_SCRIPTLET, UNRESTRICTED] : [UNRESTRICTED, GLOBAL_SCRIPTLET];
};

export async function askAccess(
  dialog: Dialog,
  { client, server }: NonNullable<Target['admin']>,
): Promise<string> {
  const { source, hasRouting } = orThrow(await readScriptlet(client));
  // The installer does not replace a scriptlet that someone else wrote.
  const canInstall = server.hasScriptlets && (source === '' || scriptletOwner(source) !== null);
  const offers = methodsFor(canInstall, hasRouting);
  const titleOf = (offer: Offer): string => `${offer.label}${offer === offers[0] ? ' (recommended)' : ''}`;
  dialog.section('Access to instances', [
    'Rollcall needs more access to report a stopped instance.',
    ...offers.flatMap((offer) => ['', `${titleOf(offer)}:`, ...offer.risk]),
    '',
    'Details: docs/enrollment.md#which-token',
  ]);
  const labels = {
    ...Object.fromEntries(offers.map((offer) => [offer.method, titleOf(offer)])),
    none: 'No access: monitor only members and storage',
  };
  return dialog.select('How should Rollcall see instances?', labels, offers[0].method);
}
