/**
 * Describes the permissions of Rollcall's certificate, and lists the commands that create a token with fewer
 * permissions.
 */

import type { Grant } from '#core/wire/grant.ts';
import { shellArg } from '../text/shell.ts';

/**
 * Creates a token for an identity that replaces the `current` certificate. That one stays trusted meanwhile, and
 * LXD rejects a second identity with its name. `rollcall-2` shows that `rollcall` was taken, too.
 */
export function viewerToken(current: Grant | null): string {
  const own = current?.identity ?? '';
  const name = /^rollcall(?:-\d+)?$/.test(own) ? `${own}-viewer` : 'rollcall';
  return `lxc auth identity create tls/${name} --group viewers`;
}

export const VIEWER_TOKEN = viewerToken(null);

export const RESTRICTED_TOKEN = {
  lxd: 'lxc config trust add --name rollcall --restricted',
  incus: 'incus config trust add rollcall --restricted',
} as const;

const createViewerGroup = (group: string): string =>
  `lxc auth group create ${group} && lxc auth group permission add ${group} server viewer`;

export const VIEWERS_GROUP = createViewerGroup('viewers');

/** Gives an existing identity read access. */
export function joinViewersCommand({ identity = 'NAME', groups }: Grant): string {
  // A `viewers` group that grants too little is not edited, because that would affect its other identities.
  const group = groups.includes('viewers') ? 'rollcall-viewers' : 'viewers';
  return `${createViewerGroup(group)}; lxc auth identity group add ${shellArg(`tls/${identity}`, 'tls/NAME')} ${group}`;
}

export const joinViewersAdvice = (grant: Grant): string =>
  `a read-only group lets this identity see instances, events and warnings. Run this on an LXD server: ${joinViewersCommand(grant)}`;

export const SCRIPTLET_EXTENSION = 'authorization_scriptlet';

/**
 * A restricted client can neither read the scriptlet nor ask for its entitlements. The current scriptlet therefore
 * denies this project, which no server can have. One that merely allows every project does not pass for it.
 */
export const SCRIPTLET_MARKER = 'rollcall_scriptlet_2';

/** `id` is a cluster ID, which needs no quoting. `rollcall` is the command that runs this installation. */
export const scriptletCommand = (id: string, rollcall: string): string =>
  `${rollcall} enroll --scriptlet --name ${id} > rollcall-access.sh`;
export const installScriptletCommand = (id: string, rollcall: string): string =>
  `${rollcall} enroll --scriptlet --name ${id} --local`;
export const scriptletUpdateAdvice = (id: string, rollcall: string): string =>
  `run "${scriptletCommand(id, rollcall)}", then "sh rollcall-access.sh" on an Incus server; if you wrote the scriptlet yourself, allow the certificate there`;
export const metricsCommand = (id: string, rollcall: string): string =>
  `${rollcall} enroll --metrics --name ${id}`;

/** The way to see more than a restricted certificate does, without write access. */
export type ReadOnlyMethod = 'identity' | 'scriptlet' | 'metrics';

type AccessServer = { product: 'lxd' | 'incus' | null; hasIdentities?: boolean | undefined };

/** Incus releases without scriptlets are rare, and `enroll --scriptlet` names the alternative for them. */
export function readOnlyMethod({ product, hasIdentities }: AccessServer): ReadOnlyMethod {
  if (hasIdentities === true) return 'identity';
  return product === 'incus' ? 'scriptlet' : 'metrics';
}

/** Explains in one sentence how to see more of the cluster `id` without write access. */
export function readOnlyAdvice(
  server: AccessServer,
  grant: Grant | null,
  id: string,
  rollcall: string,
): string {
  if (grant?.kind === 'identity') return joinViewersAdvice(grant);
  switch (readOnlyMethod(server)) {
    case 'identity':
      return `an identity in a read-only group also shows instances, events and warnings, without write access. Create a token with "${VIEWERS_GROUP}; ${viewerToken(grant)}", then run: ${rollcall} enroll --renew ${id} TOKEN`;
    case 'scriptlet':
      return `an authorization scriptlet also shows instances, events and operations, without write access: ${scriptletCommand(id, rollcall)}`;
    case 'metrics':
      return `a metrics certificate shows the CPU and memory of running instances, which is all that this version offers without write access: ${metricsCommand(id, rollcall)}`;
  }
}

export const hidesUserKeys = (grant: Grant | null): boolean =>
  grant?.scriptletLacks?.includes('user-keys') === true;

/** Says what an outdated scriptlet costs, without a capital or a final period. Null if it costs nothing. */
export function describeOutdatedScriptlet(grant: Grant | null): string | null {
  const names = {
    operations: 'the errors of evacuations',
    'user-keys': 'the user.* keys of instances',
    volumes: 'custom volumes',
  };
  const lacks = grant?.scriptletLacks?.map((each) => names[each]);
  if (lacks === undefined) return null;
  const list = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(lacks);
  const effect = hidesUserKeys(grant) ? ', and misses changes to user.rollcall.watch' : '';
  return `the authorization scriptlet is outdated, so Rollcall cannot read ${list}${effect}`;
}

/** Whether the certificate sees only the projects that it lists. */
export const isLimitedToProjects = (grant: Grant | null): boolean =>
  grant?.kind === 'restricted' && grant.scriptlet !== true;

/** Describes the permissions as a phrase to put after the word "certificate". */
export function describeGrant(grant: Grant | null): string {
  if (grant === null) return 'trusted, with unknown permissions';
  const { kind, projects, groups } = grant;
  switch (kind) {
    case 'unrestricted':
      return 'unrestricted';
    case 'identity':
      return groups.length === 0
        ? 'an identity in no group'
        : `an identity in the group ${groups.join(', ')}`;
    case 'restricted':
      if (grant.scriptlet === true) return 'restricted, with a scriptlet that lets it view every project';
      return projects.length === 0 ? 'restricted, with no project' : `restricted to ${projects.join(', ')}`;
  }
}
