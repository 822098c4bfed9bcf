/** Finds the member or the instance that hosts this process. */

import type { RunsOn } from '#core/config/config.ts';
import { isLoopback } from '#core/config/values.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import type { NetworkIdentity } from '#core/util/network-identity.ts';
import type { OwnHost } from '#core/wire/own-host.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';

export type OwnHostDeps = {
  runsOn(): RunsOn | undefined;
  /** Without it, only `runsOn` applies. */
  networkIdentity?: (() => NetworkIdentity) | undefined;
  /** The last known instances, from history until the cluster responds. A change must give a new array. */
  instances(): readonly MonitoredInstance[];
  warn(message: string): void;
};

type Candidate = Pick<MonitoredInstance, 'project' | 'name' | 'location' | 'status' | 'lastKnown' | 'macs'>;

export type OwnHostLocator = {
  /**
   * Sets `cluster.ownHost`. The value that the snapshot already has is not trusted by itself, because another
   * process that shares the store may have recorded it.
   */
  apply(snapshot: ClusterSnapshot): ClusterSnapshot;
  /** Searches the given instances instead of the monitored ones. */
  find(snapshot: ClusterSnapshot, instances: readonly Candidate[]): OwnHost | undefined;
};

export function createOwnHostLocator(deps: OwnHostDeps): OwnHostLocator {
  // An interface disappears when it loses its link, which is when the location matters most.
  const addresses = new Set<string>();
  const macs = new Set<string>();
  let lastWarning: string | null = null;
  let scanned: { instances: unknown; macCount: number; own: Candidate | undefined } | undefined;

  const findByMac = (instances: readonly Candidate[]): Candidate | undefined => {
    if (scanned?.instances === instances && scanned.macCount === macs.size) return scanned.own;
    // A stopped instance with the same MAC address is a copy.
    const own = only(instances.filter((each) => each.macs?.some((mac) => macs.has(mac)) && !isStopped(each)));
    scanned = { instances, macCount: macs.size, own };
    return own;
  };

  const detect: OwnHostLocator['find'] = ({ members, cluster }, instances) => {
    const identity = deps.networkIdentity?.();
    if (identity === undefined) return undefined;
    for (const address of identity.addresses) if (!isLoopback(address)) addresses.add(address);
    for (const mac of identity.macs) macs.add(mac);
    const recorded = cluster.ownHost?.instance === undefined ? cluster.ownHost?.member : undefined;
    const local = members.filter((member) => addresses.has(addressOf(member)));
    // Members come first, because a host also has the MAC addresses of its macvlan VMs.
    if (local.length > 0) {
      const member = only(local);
      // Private addresses repeat across sites, so the member must have responded at this one.
      const isConfirmed = member?.probe.state === 'answering' || member?.server_name === recorded;
      return member && isConfirmed ? { member: member.server_name } : undefined;
    }
    const instance = findByMac(instances);
    if (instance !== undefined) return hostOf(instance);
    // After a start without a link, only the host name shows that this machine made the record.
    return identity.hostname === recorded ? { member: recorded } : undefined;
  };

  const find: OwnHostLocator['find'] = (snapshot, instances) => {
    const runsOn = deps.runsOn();
    const found = runsOn === undefined ? detect(snapshot, instances) : configuredHost(runsOn, instances);
    return snapshot.members.some(({ server_name }) => server_name === found?.member) ? found : undefined;
  };

  const apply: OwnHostLocator['apply'] = (snapshot) => {
    const ownHost = find(snapshot, deps.instances());
    const warning = ownHost === undefined ? describeMissing(deps.runsOn(), snapshot) : null;
    if (warning !== null && warning !== lastWarning) deps.warn(warning);
    lastWarning = warning;
    const { ownHost: _previous, ...cluster } = snapshot.cluster;
    return { ...snapshot, cluster: { ...cluster, ...(ownHost && { ownHost }) } };
  };

  return { apply, find };
}

const only = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

/** The address at which Rollcall reaches the member, without the brackets of IPv6. */
const addressOf = ({ probe, url }: Member): string =>
  URL.parse(probe.url ?? url)?.hostname.replaceAll(/[[\]]/g, '') ?? '';

const isStopped = ({ status, lastKnown }: Candidate): boolean => (lastKnown?.status ?? status) === 'Stopped';

const hostOf = ({ location, project, name }: Candidate): OwnHost => ({
  member: location,
  instance: { project, name },
});

function configuredHost(runsOn: RunsOn, instances: readonly Candidate[]): OwnHost | undefined {
  if (runsOn.kind === 'none') return undefined;
  if (runsOn.kind === 'member') return { member: runsOn.name };
  const instance = instances.find(({ project, name }) => project === runsOn.project && name === runsOn.name);
  return instance && hostOf(instance);
}

/** Returns null until the cluster has responded to the request for the list that would contain the name. */
function describeMissing(
  runsOn: RunsOn | undefined,
  { parts, rings: slowPolls }: ClusterSnapshot,
): string | null {
  if (runsOn?.kind === 'member' && parts.members.status === 'ok')
    return `runsOn: there is no member ${runsOn.name}; use the name of a member, PROJECT/INSTANCE or none`;
  if (runsOn?.kind === 'instance' && ['ok', 'refused'].includes(slowPolls.instances.status))
    return `runsOn: instance ${instanceId(runsOn)} was not found; correct the name, or let Rollcall read its project`;
  return null;
}
