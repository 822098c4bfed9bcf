/** A client certificate and its private key (PKCS#8), both PEM. */
export type Identity = { certPem: string; keyPem: string };

export type Product = 'lxd' | 'incus';

/** Paths of the restricted identity and the pinned certificate, for `npm start`. */
export type ClusterFiles = {
  dir: string;
  clientCert: string;
  clientKey: string;
  serverCert: string;
};

/** The project defaults to `default`. */
export type InstanceName = { name: string; project?: string };

/** An operation that runs until it is canceled. */
export type Cancellable = {
  /** `/1.0/operations/UUID` */
  operation: string;
  /** Resolves when the operation has ended. Safe to call twice. */
  cancel(): Promise<void>;
};

/** A join or trust token. Its secret is valid until the operation is canceled. */
export type Token = Cancellable & { secret: string };

/**
 * A real or simulated cluster with fault injection. Faults resolve once they are applied to the daemon, so
 * tests must wait for effects such as `Offline` or a new leader. Unknown member names throw.
 */
export type TestCluster = {
  /** For test titles: `LXD 5.0.2`, `Incus 6.0.4`, `simulated lxd-5.0`. */
  readonly label: string;
  readonly product: Product;
  /** `https://host:port` of each current member, in join order like `memberNames`. */
  readonly endpoints: readonly string[];
  readonly memberNames: readonly string[];
  /** The cluster certificate, which every member presents. */
  readonly serverCertPem: string;
  readonly serverFingerprint: string;
  readonly admin: Identity;
  /** Restricted with no projects, as recommended for Rollcall. */
  readonly restricted: Identity;
  /** Restricted to the project `default`. */
  readonly restrictedWithProjects: Identity;
  readonly files: ClusterFiles;
  /** Also works for a removed member whose daemon is still running. */
  endpointOf(name: string): string;
  /** The member listed as `database-leader`. Waits for an election to finish. */
  leader(): Promise<string>;
  /** Sends SIGTERM and waits for the exit. */
  stop(name: string): Promise<void>;
  kill(name: string): Promise<void>;
  /** Stops the member's instances and then its daemon, as a clean host shutdown does. */
  shutdown(name: string): Promise<void>;
  /** Sends SIGSTOP. Sockets stay open but get no response. */
  freeze(name: string): Promise<void>;
  thaw(name: string): Promise<void>;
  /** Restarts a member and resolves when it accepts connections, which does not require quorum. */
  start(name: string): Promise<void>;
  evacuate(name: string): Promise<void>;
  restore(name: string): Promise<void>;
  /** The removed member's daemon continues as a standalone server. */
  remove(name: string): Promise<void>;
  add(name: string): Promise<void>;
  rename(name: string, newName: string): Promise<void>;
  setDescription(name: string, description: string): Promise<void>;
  setFailureDomain(name: string, failureDomain: string): Promise<void>;
  /** Assigns the member to these groups and `default`. Missing groups are created and never deleted. */
  setGroups(name: string, groups: readonly string[]): Promise<void>;
  /**
   * Creates a stopped container with a `user.password` key. A missing project is created and never deleted.
   * `stopsAfterS` is the shutdown time; simulated instances stop immediately. Without `devices`, only a simulated
   * instance has a NIC.
   */
  createInstance(
    instance: InstanceName & {
      member: string;
      stopsAfterS?: number;
      devices?: Record<string, Record<string, string>>;
    },
  ): Promise<void>;
  deleteInstance(instance: InstanceName): Promise<void>;
  /** Sends SIGKILL to the init process of a running container. */
  killInit(instance: InstanceName): Promise<void>;
  /** Makes every start of a running instance fail, until the returned function is called. */
  breakStart(instance: InstanceName): Promise<() => Promise<void>>;
  /** Like `breakStart`, but the start fails inside LXC, which cannot execute the init program `/missing`. */
  removeInit(instance: InstanceName): Promise<() => Promise<void>>;
  makeJoinToken(memberName: string): Promise<Token>;
  makeTrustToken(clientName: string): Promise<Token>;
  /** Returns a trust token as `lxc` or `incus` prints it. Null `projects` means unrestricted. */
  printTrustToken(clientName: string, projects: readonly string[] | null): Promise<string>;
  distrust(certPem: string): Promise<void>;
  /**
   * Replaces the cluster certificate and returns the new fingerprint. `serverCertPem` and the values derived
   * from it are not updated.
   */
  updateCertificate(): Promise<string>;
  /** Starts an operation that reports progress. */
  startLongOperation(): Promise<Cancellable>;
  /** Stops every daemon and removes all files. Safe to call twice. */
  close(): Promise<void>;
};
