import type { TLSSocket } from 'node:tls';

/**
 * A client's access level. `viewer` is a read-only identity, and `powerless` is an identity without
 * permissions.
 */
export type Trust = 'untrusted' | 'restricted' | 'viewer' | 'powerless' | 'admin';

/**
 * Rollcall's authorization scriptlet on Incus. The `outdated` one grants neither `can_view_sensitive` nor any volume,
 * and the `current` one denies the project by which Rollcall recognizes it.
 */
export type Scriptlet = 'current' | 'outdated';

export type Client = {
  trust: Trust;
  /** SHA-256 of the client certificate in lowercase hex, or undefined if none was presented. */
  fingerprint: string | undefined;
  certPem: string | undefined;
  /** The projects that a restricted certificate can access. */
  projects: readonly string[];
  /** Set for a certificate of type `metrics`, which is untrusted everywhere except on `/1.0/metrics`. */
  metrics?: { projects: readonly string[] | null };
  /** Set for a restricted certificate that a scriptlet makes a `viewer`. */
  scriptlet?: Scriptlet;
  /** The client's `HOST:PORT`. */
  address: string;
};

/** The permissions of a certificate in the trust store. */
export type Grant =
  | { trust: 'admin' }
  | { trust: 'restricted'; projects: readonly string[] }
  /** `projects` is null unless the certificate is restricted. */
  | { trust: 'metrics'; projects: readonly string[] | null }
  /** A fine-grained LXD identity, which gets its permissions from its groups. */
  | { trust: 'identity'; groups: readonly string[] };

export type TrustedCertificate = { name: string; certPem: string; grant: Grant };

type PendingIdentity = { name: string; groups: readonly string[] };

/** The group with read access to all resources. Other groups grant no permissions. */
export const viewers = 'viewers';

export class TrustStore {
  /** Keyed by fingerprint. */
  readonly trusted: Map<string, TrustedCertificate>;
  /** Identities that have no certificate yet, keyed by token secret. */
  readonly pendingIdentities = new Map<string, PendingIdentity>();
  readonly #peerCertificates = new WeakMap<TLSSocket, { fingerprint: string; certPem: string }>();
  /** While true, every client is untrusted. */
  refusesAll = false;
  /** Applies to the restricted certificates without projects. */
  scriptlet: Scriptlet | null = null;

  constructor(trusted: Map<string, TrustedCertificate>) {
    this.trusted = trusted;
  }

  clientOf(socket: TLSSocket, hasTrustStore: boolean): Client {
    const presented = this.#peerCertificate(socket);
    const isUntrusted = presented === undefined || this.refusesAll || !hasTrustStore;
    const grant = isUntrusted ? undefined : this.trusted.get(presented.fingerprint)?.grant;
    const scriptlet = grant?.trust === 'restricted' && grant.projects.length === 0 ? this.scriptlet : null;
    return {
      ...accessOf(grant),
      ...(scriptlet !== null && { trust: 'viewer', scriptlet }),
      fingerprint: presented?.fingerprint,
      certPem: presented?.certPem,
      address: `${socket.remoteAddress}:${socket.remotePort}`,
    };
  }

  #peerCertificate(socket: TLSSocket): { fingerprint: string; certPem: string } | undefined {
    const cached = this.#peerCertificates.get(socket);
    if (cached !== undefined) return cached;
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) return undefined;
    const presented = {
      fingerprint: certificate.fingerprint256.replaceAll(':', '').toLowerCase(),
      certPem: certificate.toString(),
    };
    this.#peerCertificates.set(socket, presented);
    return presented;
  }
}

function accessOf(grant: Grant | undefined): Pick<Client, 'trust' | 'projects' | 'metrics'> {
  if (grant?.trust === 'metrics')
    return { trust: 'untrusted', projects: [], metrics: { projects: grant.projects } };
  if (grant === undefined) return { trust: 'untrusted', projects: [] };
  if (grant.trust !== 'identity') return { projects: [], ...grant };
  return { trust: grant.groups.includes(viewers) ? 'viewer' : 'powerless', projects: [] };
}
