/** Finds the watched instances that run without the address that they had, from the addresses read for search. */

import type { MonitoringConfig } from '#core/config/options/monitoring.ts';
import { areInstancesLive } from '#core/domain/freshness.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import type { AddressesFact } from '#core/history/stored/instance.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { InspectionPoll } from '../inspection/inspection-poll.ts';
import { isStarted } from '../inspection/snapshot-policy.ts';
import { type Target, isBooting } from '../inspection/target.ts';
import type { Instances } from '../state/instances.ts';
import type { Sensor } from './sensor.ts';

/** One DHCP server can fail for thousands of instances. */
const MAX_REPORTED = 100;

const isIpv6 = (address: string): boolean => address.includes(':');

/** Returns the main address if none of its family has replaced it. An interface such as docker0 keeps its own. */
function lostAddress(before: readonly string[], current: readonly string[]): string | undefined {
  const [main] = before;
  if (main === undefined || current.includes(main)) return undefined;
  return current.some((each) => isIpv6(each) === isIpv6(main) && !before.includes(each)) ? undefined : main;
}

/** Returns what to expect of the instance from now on, and the address that it has lost, if any. */
function compare(
  { instance, addresses, isHostSide }: Target,
  before: AddressesFact | undefined,
): { expected: AddressesFact | undefined; lost?: string } {
  if (addresses === undefined || isHostSide || !isStarted(instance)) return { expected: before };
  const { project, name, createdAtMs, networks = [] } = instance;
  // Only the family of the main address is compared, so a change in the other one need not be stored.
  const expecting = (all: readonly string[]): AddressesFact => ({
    project,
    name,
    createdAtMs,
    networks,
    addresses: [...new Set(all)].filter((each) => isIpv6(each) === isIpv6(all[0] ?? '')),
  });
  const known = before ?? expecting([]);
  const isComparable = known.createdAtMs === createdAtMs && jsonEqual(known.networks, networks);
  const lost = isComparable ? lostAddress(known.addresses, addresses.values) : undefined;
  if (lost !== undefined) return { expected: known, lost };
  const current = addresses.values.length === 0 ? undefined : expecting(addresses.values);
  return { expected: jsonEqual(current, before) ? before : current };
}

export function createAddressSensor(
  { targets, version }: Pick<InspectionPoll, 'targets' | 'version'>,
  instances: Pick<Instances, 'expectedAddresses' | 'setExpectedAddresses'>,
): Sensor {
  let last: { version: number; config: MonitoringConfig; symptoms: Symptom[] } | undefined;
  /** Most scans follow the reading of a single instance. */
  const results = new WeakMap<Target, ReturnType<typeof compare> & Pick<Target, 'instance' | 'addresses'>>();

  const findSymptoms = ({ watch }: MonitoringConfig): Symptom[] => {
    const before = new Map(instances.expectedAddresses().map((each) => [instanceId(each), each]));
    const next: AddressesFact[] = [];
    const symptoms: Symptom[] = [];
    for (const [id, target] of targets) {
      const { instance, addresses } = target;
      if (!isWatched(instance, watch)) continue;
      let result = results.get(target);
      if (
        result?.instance !== instance ||
        result.addresses !== addresses ||
        result.expected !== before.get(id)
      )
        result = { ...compare(target, before.get(id)), instance, addresses };
      results.set(target, result);
      if (result.expected) next.push(result.expected);
      if (result.lost === undefined || addresses === undefined) continue;
      symptoms.push({
        subject: {
          kind: 'instance',
          name: instance.name,
          project: instance.project,
          member: instance.location,
        },
        level: 'notice',
        params: { address: result.lost },
        isConfirmed: symptoms.length < MAX_REPORTED && !isBooting(target, addresses.observedAtMs),
      });
    }
    // After a start of Rollcall, there are no targets until the instances have been listed.
    if (targets.size > 0) instances.setExpectedAddresses(next);
    return symptoms;
  };

  return (snapshot, config) => {
    if (last?.version !== version() || last.config !== config)
      last = { version: version(), config, symptoms: findSymptoms(config) };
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
        if (addresses === undefined || target.isHostSide || !isStarted(instance)) return 'unobserved';
        return addresses.values.length > 0 ? RECOVERED : { outcome: 'unmonitored' };
      },
    };
  };
}

const idOf = ({ name, project = 'default' }: ProblemSubject): string =>
  instanceId({ project, name: name ?? '' });
