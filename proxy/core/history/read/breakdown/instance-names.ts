/** Follows instances through renames, and tells them from later instances with the same name. */

import { instanceName } from '#core/history/facts.ts';
import { type InstanceIdentity, isSameInstance } from '#core/history/usage-summary.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Period } from './axis.ts';

/** A period in which an instance had one name. */
export type IdentityPeriod = Period & { identity: InstanceIdentity };

/** Returns the last name of the instance that had `ref` at `atMs`. Its key differs from that of a later namesake. */
export type Identify = (ref: InstanceRef, atMs: number) => { key: string; ref: InstanceRef };

/** When a name passed to `to`, or to a new instance. */
type NameEnd = { atMs: number; to: InstanceRef | null };

/** The reverse of `instanceName`. */
export function parseRef(name: string): InstanceRef {
  const slash = name.indexOf('/');
  return { project: name.slice(0, slash), name: name.slice(slash + 1) };
}

export function followNames(periods: readonly IdentityPeriod[]): Identify {
  const ends = new Map<string, NameEnd[]>();
  // An instance can have had its former name only on another member, of which there are no periods.
  const former: IdentityPeriod[] = [];
  for (const { identity } of periods) {
    if (identity.formerly === undefined) continue;
    const { atMs, ...ref } = identity.formerly;
    ends.getOrInsert(instanceName(ref), []).push({ atMs, to: identity });
    former.push({ fromMs: atMs, toMs: atMs, identity: { ...identity, ...ref } });
  }
  const latest = new Map<string, IdentityPeriod>();
  for (const period of [...former, ...periods].toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (period.identity.createdAtMs === null) continue;
    const name = instanceName(period.identity);
    const previous = latest.get(name);
    latest.set(name, period);
    if (previous === undefined || isSameInstance(previous.identity, period.identity)) continue;
    const own = ends.getOrInsert(name, []);
    const wasRenamed = own.some(({ atMs, to }) => to && atMs >= previous.fromMs && atMs <= previous.toMs);
    if (!wasRenamed) own.push({ atMs: previous.toMs, to: null });
  }
  for (const own of ends.values()) own.sort((a, b) => a.atMs - b.atMs);

  const identify: Identify = ({ project, name }, atMs) => {
    const key = instanceName({ project, name });
    const end = ends.get(key)?.find((each) => each.atMs > atMs);
    if (end?.to) return identify(end.to, end.atMs);
    return { key: end === undefined ? key : `${key}\n${end.atMs}`, ref: { project, name } };
  };
  return identify;
}
