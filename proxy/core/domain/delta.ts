/**
 * Computes the incremental updates (deltas) that the proxy streams to the browser, and applies them to a
 * `ClusterView`.
 */

import type { ClusterView, Delta } from '../wire/delta.ts';
import type { Member, Probe } from '../wire/snapshot.ts';
import { MAX_CHANGES, MAX_EVENTS } from './activity/limits.ts';
import { hasSameListing, jsonEqual } from './members/same-listing.ts';

export function deltaOf(before: ClusterView, after: ClusterView): Delta {
  const { members, operations, warnings, instanceProblems = [], problems, ...frame } = after.snapshot;
  const listed = before.snapshot.members;
  const isInOrder =
    listed.length === members.length &&
    members.every(({ server_name }, index) => server_name === listed[index]?.server_name);
  const old = isInOrder ? null : new Map(listed.map((member) => [member.server_name, member]));
  const delta: Delta = {
    from: before.seq,
    seq: after.seq,
    frame,
    order: isInOrder ? null : members.map((member) => member.server_name),
    members: [],
    probes: {},
    pulses: {},
    vitals: {},
    operations: jsonEqual(before.snapshot.operations, operations) ? null : operations,
    warnings: jsonEqual(before.snapshot.warnings, warnings) ? null : warnings,
    ...(!jsonEqual(before.snapshot.instanceProblems ?? [], instanceProblems) && { instanceProblems }),
    ...(problems !== undefined && !jsonEqual(before.snapshot.problems, problems) && { problems }),
    changes: addedTo(before.changes, after.changes),
    events: addedTo(before.events, after.events),
    flapping: jsonEqual(before.flapping, after.flapping) ? null : after.flapping,
  };
  for (const [index, member] of members.entries()) {
    const previous = old === null ? listed[index] : old.get(member.server_name);
    if (previous === undefined || !hasSameListing(previous, member)) {
      delta.members.push(member);
      continue;
    }
    if (previous.probe.observedAtMs !== member.probe.observedAtMs || !jsonEqual(previous.probe, member.probe))
      addProbe(delta, member, previous.probe);
    if (previous.vitals.stateAtMs !== member.vitals.stateAtMs || !jsonEqual(previous.vitals, member.vitals))
      delta.vitals[member.server_name] = member.vitals;
  }
  return delta;
}

/** Probe fields that rarely change between probes. */
const STABLE_PROBE_FIELDS: readonly ((probe: Probe) => unknown)[] = /* @__PURE__ */ Object.values({
  state: (probe) => probe.state,
  version: (probe) => probe.version,
  failure: (probe) => probe.failure,
  since: (probe) => probe.since,
  url: (probe) => probe.url,
  slow: (probe) => probe.slow,
  database: (probe) => probe.database,
} satisfies Record<Exclude<keyof Probe, 'latencyMs' | 'observedAtMs'>, (probe: Probe) => unknown>);

function addProbe(delta: Delta, { server_name, probe }: Member, previous: Probe): void {
  const { latencyMs, observedAtMs } = probe;
  if (
    STABLE_PROBE_FIELDS.every((part) => part(previous) === part(probe)) ||
    jsonEqual({ ...previous, latencyMs, observedAtMs }, probe)
  )
    delta.pulses[server_name] = [latencyMs, observedAtMs];
  else delta.probes[server_name] = probe;
}

function addedTo<T extends { id: number }>(before: readonly T[], after: readonly T[]): T[] {
  const newest = before[0]?.id ?? -Infinity;
  return after === before ? [] : after.filter(({ id }) => id > newest);
}

/**
 * Returns null if the delta was computed from a different version of the view. The caller must then fetch the
 * full view.
 */
export function applyDelta(view: ClusterView, delta: Delta): ClusterView | null {
  if (delta.from !== view.seq) return null;
  const members = new Map(view.snapshot.members.map((member) => [member.server_name, member]));
  for (const member of delta.members) members.set(member.server_name, member);
  for (const [name, probe] of Object.entries(delta.probes)) {
    const member = members.get(name);
    if (member !== undefined) members.set(name, { ...member, probe });
  }
  for (const [name, [latencyMs, observedAtMs]] of Object.entries(delta.pulses)) {
    const member = members.get(name);
    if (member !== undefined) {
      members.set(name, { ...member, probe: { ...member.probe, latencyMs, observedAtMs } });
    }
  }
  for (const [name, vitals] of Object.entries(delta.vitals)) {
    const member = members.get(name);
    if (member !== undefined) members.set(name, { ...member, vitals });
  }
  const { snapshot } = view;
  const instanceProblems = delta.instanceProblems ?? snapshot.instanceProblems ?? [];
  const problems = delta.problems ?? snapshot.problems;
  const names = delta.order ?? snapshot.members.map((member) => member.server_name);
  return {
    seq: delta.seq,
    snapshot: {
      ...delta.frame,
      members: names.flatMap((name) => members.get(name) ?? []),
      operations: delta.operations ?? snapshot.operations,
      warnings: delta.warnings ?? snapshot.warnings,
      ...(problems && { problems }),
      ...(instanceProblems.length > 0 && { instanceProblems }),
    },
    changes: prepend(delta.changes, view.changes, MAX_CHANGES),
    events: prepend(delta.events, view.events, MAX_EVENTS),
    flapping: delta.flapping ?? view.flapping,
  };
}

/** An unchanged list keeps its identity, so that pages do not derive everything from it again. */
const prepend = <T>(added: T[], list: T[], max: number): T[] =>
  added.length === 0 ? list : [...added, ...list].slice(0, max);
