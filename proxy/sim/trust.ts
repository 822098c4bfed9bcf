import type { TLSSocket } from 'node:tls';

import type { Member } from './member.ts';

/**
 * A client's access level. `viewer` is a read-only identity, and `powerless` is an identity without
 * permissions.
 */
export type Trust = 'untrusted' | 'restricted' | 'viewer' | 'powerless' | 'admin';

export type Client = {
  trust: Trust;
  /** SHA-256 of the client certificate in lowercase hex, or undefined if none was presented. */
  fingerprint: string | undefined;
  certPem: string | undefined;
  /** The projects that a restricted certificate can access. */
  projects: readonly string[];
  /** The client's `HOST:PORT`. */
  address: string;
};

/** The permissions of a certificate in the trust store. */
export type Grant =
  | { trust: 'admin' }
  | { trust: 'restricted'; projects: readonly string[] }
  /** A fine-grained LXD identity, which gets its permissions from its groups. */
  | { trust: 'identity'; groups: readonly string[] };

export type Trusted = { name: string; certPem: string; grant: Grant };

type Expected = { name: string; groups: readonly string[] };

/** The group with read access to all resources. Other groups grant no permissions. */
export const viewers = 'viewers';

export class TrustStore {
  /** Keyed by fingerprint. */
  readonly trusted: Map<string, Trusted>;
  /** Identities that have no certificate yet, keyed by token secret. */
  readonly expected = new Map<string, Expected>();
  readonly #shown = new WeakMap<TLSSocket, { fingerprint: string; certPem: string }>();
  /** While true, every client is untrusted. */
  refusesAll = false;

  constructor(trusted: Map<string, Trusted>) {
    this.trusted = trusted;
  }

  clientOf(socket: TLSSocket, member: Member): Client {
    const shown = this.#shownOn(socket);
    const isStranger = shown === undefined || this.refusesAll || !member.knowsTrusted;
    const grant = isStranger ? undefined : this.trusted.get(shown.fingerprint)?.grant;
    return {
      ...reachOf(grant),
      fingerprint: shown?.fingerprint,
      certPem: shown?.certPem,
      address: `${socket.remoteAddress}:${socket.remotePort}`,
    };
  }

  #shownOn(socket: TLSSocket): { fingerprint: string; certPem: string } | undefined {
    const known = this.#shown.get(socket);
    if (known !== undefined) return known;
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) return undefined;
    const shown = {
      fingerprint: certificate.fingerprint256.replaceAll(':', '').toLowerCase(),
      certPem: certificate.toString(),
    };
    this.#shown.set(socket, shown);
    return shown;
  }
}

function reachOf(grant: Grant | undefined): Pick<Client, 'trust' | 'projects'> {
  if (grant === undefined) return { trust: 'untrusted', projects: [] };
  if (grant.trust !== 'identity') return { projects: [], ...grant };
  return { trust: grant.groups.includes(viewers) ? 'viewer' : 'powerless', projects: [] };
}
