import { closableClock, systemClock } from '../core/util/clock.ts';
import type { Clock } from '../core/util/clock.ts';
import { P256, P384, selfSigned } from '../core/util/self-signed.ts';
import type { CertifiedKey } from '../core/util/self-signed.ts';
import { createControl } from './control.ts';
import { Delays } from './delays.ts';
import { EventSockets } from './event-sockets.ts';
import { Fleet, urlOf, urlsOf } from './fleet.ts';
import { scheduleHealing } from './healing.ts';
import { Instances } from './instances/instances.ts';
import { ListCache } from './instances/list-cache.ts';
import { EventBus } from './lifecycle.ts';
import { Networks } from './networks.ts';
import { Operations } from './operations.ts';
import { PlacementGroups } from './placement-groups.ts';
import { Projects } from './projects.ts';
import { seededRandom } from './random.ts';
import type { Services, Cluster } from './request.ts';
import { SharedServer } from './shared-server.ts';
import type { SharedServerOptions, LoggedRequest } from './shared-server.ts';
import { Pools, type SharedDriver } from './storage/pools.ts';
import { Volumes } from './storage/volumes.ts';
import { scheduleSynchronization } from './synchronization.ts';
import { timingsAt } from './timings.ts';
import { TrustStore, viewers } from './trust.ts';
import type { Grant, TrustedCertificate } from './trust.ts';
import { chooseVersion } from './versions.ts';
import type { VersionName, Product } from './versions.ts';
import { updateHeartbeatWarning, raiseStartupWarnings, Warnings } from './warnings.ts';
import { World } from './world.ts';

export type SimOptions = {
  /** Overrides the timings of the version. */
  timings?: Parameters<typeof timingsAt>[1];
  /** The cluster name. Only the control API exposes it. */
  name?: string;
  /** Defaults to the length of `memberNames`, or 5. */
  members?: number;
  /** Runs one server that is not clustered. Its host name is the first of `memberNames`, or `node-1`. */
  standalone?: boolean;
  /** The driver of the pool `remote`. Defaults to `ceph`. */
  sharedDriver?: SharedDriver;
  product?: Product;
  /** Defaults to `lxd-5.21`, or `incus-6` if `product` is Incus. */
  version?: VersionName;
  /** The same seed gives the same metrics, elections and heartbeats. */
  seed?: number;
  /**
   * The simulation speed. The durations of thresholds, heartbeats, elections and timeouts are divided by it.
   */
  speed?: number;
  /** The listen address of all members. Defaults to 127.0.0.1. */
  host?: '127.0.0.1' | '::1';
  /**
   * Gives members a `cluster.https_address` that differs from `core.https_address` and that clients cannot
   * reach.
   */
  clusterNetwork?: boolean;
  /** Host names by member, which replace the IP address in the member list. The simulator does not resolve them. */
  hostNames?: Readonly<Record<string, string>>;
  /** Names of members that clients cannot connect to. */
  unreachable?: readonly string[];
  /** Members use consecutive ports starting here. Defaults to any free ports. */
  basePort?: number;
  /** Spreads members over the failure domains `rack-1`, `rack-2` and so on. With 1, all are in `default`. */
  failureDomains?: number;
  /** The names of the first members. Any remaining members are named `node-N`. */
  memberNames?: readonly string[];
  /** The total number of instances. Defaults to 6 per member. */
  instances?: number;
  /** The user whom events name for changes made through the control API. Defaults to `simulation`. */
  username?: string;
  services?: Services;
  /** Uses P-384 keys like real servers. The default is P-256, which has much faster handshakes. */
  realKeys?: boolean;
  clock?: Clock;
};

export type PemPair = { certPem: string; keyPem: string };

const trustEntry = (
  name: string,
  { fingerprint, certPem }: CertifiedKey,
  grant: Grant,
): [string, TrustedCertificate] => [fingerprint, { name, certPem, grant }];

const pairOf = ({ certPem, keyPem }: PemPair): PemPair => ({ certPem, keyPem });

export type Sim = Awaited<ReturnType<typeof startSim>>;

/**
 * Starts a simulated cluster on loopback and resolves when all members are listening. Throws a RangeError for
 * invalid options, or EADDRINUSE if a port is taken.
 */
export async function startSim(options: SimOptions = {}) {
  const { seed = 1, speed = 1, memberNames = [], failureDomains = 1, clusterNetwork = false } = options;
  const members = options.members ?? (options.standalone ? 1 : memberNames.length || 5);
  if (options.standalone && members !== 1) throw new RangeError('a standalone server has exactly 1 member');
  const { instances = 6 * members } = options;
  if (!Number.isInteger(members) || members < 1)
    throw new RangeError('members must be an integer of at least 1');
  if (!Number.isInteger(instances) || instances < 0)
    throw new RangeError('instances must be an integer of at least 0');
  if (!(speed > 0)) throw new RangeError('speed must be above 0');
  const version = chooseVersion(options.product, options.version);
  const timings = timingsAt(speed, { ...version.timings, ...options.timings });
  const clock = closableClock(options.clock ?? systemClock);
  const random = seededRandom(seed);

  const fromMs = clock.nowMs();
  const organization = version.product === 'incus' ? 'Linux Containers' : 'LXD';
  const algorithm = options.realKeys === true ? P384 : P256;
  const serverCertificate = (commonName: string) =>
    selfSigned({ commonName, organization, algorithm, usage: 'server', fromMs, years: 10 });
  const clientCertificate = (commonName: string) =>
    selfSigned({ commonName, algorithm, usage: 'client', fromMs, years: 1 });
  const [server, admin, restricted, restrictedWithProjects, viewer, metrics] = await Promise.all([
    serverCertificate('root@sim'),
    clientCertificate('admin'),
    clientCertificate('restricted'),
    clientCertificate('restricted-with-projects'),
    clientCertificate('viewer'),
    clientCertificate('metrics'),
  ]);
  const sharedServer = new SharedServer(server);
  const fleet = new Fleet(options.host ?? '127.0.0.1', (socket) => sharedServer.accept(socket));
  const failureDomainOf = (index: number) =>
    failureDomains > 1 ? `rack-${(index % failureDomains) + 1}` : 'default';

  const ports = Array.from({ length: members }, (_, index) =>
    options.basePort ? options.basePort + index : 0,
  );
  const launched = await Promise.allSettled(ports.map((port) => fleet.launch(port)));
  const daemons = launched.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failed = launched.find((result) => result.status === 'rejected');
  if (failed) {
    await fleet.close();
    throw failed.reason;
  }

  const delays = new Delays(seed);
  const events = new EventBus(clock, version, options.username);
  const warnings = new Warnings(clock, seededRandom(seed));
  const world = new World({
    clock,
    timings,
    random,
    version,
    events,
    onHeartbeat: (leader, member, isHeard) =>
      updateHeartbeatWarning({ warnings, version }, leader, member, isHeard),
    members: daemons.map((daemon, index) => {
      const name = memberNames[index] ?? `node-${index + 1}`;
      const urls = urlsOf(daemon, clusterNetwork, options.hostNames?.[name]);
      return { name, ...urls, failureDomain: failureDomainOf(index) };
    }),
  });
  for (const [index, member] of world.members().entries()) {
    const daemon = daemons[index];
    if (daemon) fleet.assign(daemon, member);
  }

  if (options.standalone) world.makeStandalone();
  raiseStartupWarnings(warnings, world.actor());

  const operations = new Operations({
    clock,
    random,
    version,
    retentionMs: timings.operationRetentionMs,
    onChange: (entry) => events.operation(entry),
  });
  const trust = new TrustStore(
    new Map([
      trustEntry('admin', admin, { trust: 'admin' }),
      trustEntry('restricted', restricted, { trust: 'restricted', projects: [] }),
      trustEntry('projects', restrictedWithProjects, { trust: 'restricted', projects: ['default'] }),
      trustEntry('viewer', viewer, { trust: 'identity', groups: [viewers] }),
      trustEntry('metrics', metrics, { trust: 'metrics', projects: null }),
    ]),
  );
  const log: LoggedRequest[] = [];
  const pools = new Pools({ clock, seed, memberCount: members }, options.sharedDriver);
  const projects = new Projects(events, version.product);
  const cluster: Cluster = {
    name: options.name ?? 'sim',
    seed,
    world,
    clock,
    events,
    delays,
    operations,
    pools,
    warnings,
    trust,
    projects,
    networks: new Networks(projects),
    volumes: new Volumes(),
    placementGroups: new PlacementGroups(options.services?.placementGroups),
    serverConfig: {},
    instances: new Instances(
      {
        clock,
        events,
        version,
        seed,
        count: instances,
        pools: pools.list(),
        memberOf: (id) => world.get(id),
      },
      world.members(),
    ),
    instanceLists: new ListCache({ seed, clock, pools, world }),
    services: options.services ?? {},
    serverCertPem: server.certPem,
    serverFingerprint: server.fingerprint,
    removeMember: (member) => control.remove(member.name),
    crash: (member) => void control.kill(member.name),
    async whenRunning(member) {
      await fleet.nodeOf(member)?.daemon.whenRunning();
      await world.upgrades.whenServing(member);
    },
  };
  scheduleHealing(cluster);
  scheduleSynchronization(cluster);
  const eventSockets = new EventSockets({
    clock,
    events,
    delays,
    projects: cluster.projects,
    version,
    pingIntervalMs: timings.pingIntervalMs,
  });
  const served: SharedServerOptions = { fleet, cluster, eventSockets, log };
  sharedServer.open(served);
  for (const name of options.unreachable ?? []) {
    const member = world.find(name);
    if (member !== undefined) await fleet.nodeOf(member)?.daemon.close();
  }

  const daemonAt = (origin: string) => fleet.nodes().find(({ daemon }) => urlOf(daemon) === origin)?.daemon;

  const control = createControl({
    cluster,
    fleet,
    log,
    async giveOwnCertificate(node) {
      const own = new SharedServer(await serverCertificate(`root@${node.member.name}`));
      own.open(served);
      node.accept = (socket) => own.accept(socket);
    },
    async updateCertificate() {
      const next = await serverCertificate('root@sim');
      sharedServer.present(next);
      cluster.serverCertPem = next.certPem;
      cluster.serverFingerprint = next.fingerprint;
    },
    failureDomainOf,
    clusterNetwork,
  });

  return {
    /** The URLs of the initial members, in join order. */
    endpoints: daemons.map(urlOf),
    get serverCertPem() {
      return cluster.serverCertPem;
    },
    /** The SHA-256 fingerprint of the cluster certificate, in lowercase hex. */
    get serverFingerprint() {
      return cluster.serverFingerprint;
    },
    /** A client certificate with full access. */
    admin: pairOf(admin),
    /** A restricted certificate without projects. It can only read cluster information. */
    restricted: pairOf(restricted),
    /** A restricted certificate that can also read and modify the `default` project. */
    restrictedWithProjects: pairOf(restrictedWithProjects),
    /** A read-only identity that can view all resources. Real servers support this from LXD 5.21. */
    viewer: pairOf(viewer),
    /** A certificate of type `metrics`. It can only read `/1.0/metrics`. */
    metrics: pairOf(metrics),
    /** Creates and trusts another client certificate with full access. */
    async addAdmin(name: string): Promise<PemPair> {
      const added = await clientCertificate(name);
      trust.trusted.set(...trustEntry(name, added, { trust: 'admin' }));
      return pairOf(added);
    },
    control,
    /**
     * Returns the number of pending responses of the daemon at `origin`, or Infinity if it is frozen. A
     * response that is still pending after one event loop iteration is waiting for a timer or for an injected
     * fault to end.
     */
    unanswered(origin: string): number {
      const daemon = daemonAt(origin);
      return daemon?.frozen ? Number.POSITIVE_INFINITY : (daemon?.pendingResponses.size ?? 0);
    },
    async close(): Promise<void> {
      clock.close();
      await fleet.close();
    },
  };
}
