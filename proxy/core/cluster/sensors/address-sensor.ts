/** Finds the watched instances that run without the address that they had, from the addresses read for search. */

import type { MonitoringConfig } from '../../config/options/monitoring.ts';
import { areInstancesLive } from '../../domain/freshness.ts';
import { isWatched } from '../../domain/instances/instance-watch.ts';
import { instanceId } from '../../domain/instances/instance.ts';
import { isOpenProblem } from '../../domain/problems/record.ts';
import { RECOVERED } from '../../domain/problems/recovery.ts';
import type { Symptom } from '../../domain/problems/sensor-reading.ts';
import type { ProblemSubject } from '../../wire/incident.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { InspectionPoll } from '../inspection/inspection-poll.ts';
import { isStarted } from '../inspection/snapshot-policy.ts';
import { type Target, isBooting } from '../inspection/target.ts';
import type { Sensor } from './sensor.ts';

/** One DHCP server can fail for thousands of instances. */
const MAX_REPORTED = 100;

/** `networks` tells a network that was removed on purpose. The main address comes first. */
type Known = { addresses: readonly string[]; networks: string };

const isIpv6 = (address: string): boolean => address.includes(':');
const networksOf = ({ instance }: Target): string => (instance.networks ?? []).join('/');

/** Returns the main address if none of its family has replaced it. An interface such as docker0 keeps its own. */
function lostAddress({ addresses: before }: Known, current: readonly string[]): string | undefined {
  const [main] = before;
  if (main === undefined || current.includes(main)) return undefined;
  return current.some((each) => isIpv6(each) === isIpv6(main) && !before.includes(each)) ? undefined : main;
}

export function createAddressSensor({
  targets,
  version,
}: Pick<InspectionPoll, 'targets' | 'version'>): Sensor {
  const known = new WeakMap<Target, Known>();
  let last: { version: number; config: MonitoringConfig; symptoms: Symptom[] } | undefined;

  const symptomOf = (target: Target, reported: string | undefined): Symptom | undefined => {
    const { addresses, instance } = target;
    if (addresses === undefined) return undefined;
    const networks = networksOf(target);
    // After a restart of Rollcall, only the open problem remembers the address.
    const others = addresses.values.filter((each) => each !== reported);
    const before = known.get(target) ?? { addresses: reported ? [reported, ...others] : [], networks };
    const address = before.networks === networks ? lostAddress(before, addresses.values) : undefined;
    known.set(target, address === undefined ? { addresses: addresses.values, networks } : before);
    if (address === undefined) return undefined;
    const { name, project, location: member } = instance;
    return {
      subject: { kind: 'instance', name, project, member },
      level: 'notice',
      params: { address },
      isConfirmed: !isBooting(target, addresses.observedAtMs),
    };
  };

  const findSymptoms = ({ problems = [] }: ClusterSnapshot, { watch }: MonitoringConfig): Symptom[] => {
    const open = problems.filter((each) => each.code === 'address-lost' && isOpenProblem(each));
    const reported = new Map(open.map(({ subject, params }) => [idOf(subject), params.address]));
    return [...targets]
      .filter(([, { instance }]) => isStarted(instance) && isWatched(instance, watch))
      .flatMap(([id, target]) => symptomOf(target, reported.get(id) ?? undefined) ?? [])
      .map((each, index) => (index < MAX_REPORTED ? each : { ...each, isConfirmed: false }));
  };

  return (snapshot, config) => {
    if (last?.version !== version() || last.config !== config)
      last = { version: version(), config, symptoms: findSymptoms(snapshot, config) };
    return {
      symptoms: last.symptoms,
      recovery({ subject }) {
        const { instances: poll } = snapshot.rings;
        const target = targets.get(idOf(subject));
        if (poll.status === 'refused') return { outcome: 'unmonitored' };
        if (!areInstancesLive(poll, snapshot.observedAtMs)) return 'unobserved';
        if (target === undefined) return { outcome: 'removed' };
        const { instance, addresses } = target;
        if (instance.status === 'Stopped' || !isWatched(instance, config.watch))
          return { outcome: 'unmonitored' };
        if (addresses === undefined || !isStarted(instance)) return 'unobserved';
        return addresses.values.length > 0 ? RECOVERED : { outcome: 'unmonitored' };
      },
    };
  };
}

const idOf = ({ name, project = 'default' }: ProblemSubject): string =>
  instanceId({ project, name: name ?? '' });
