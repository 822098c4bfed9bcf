/** Lists the values of a member that the comparison covers: its LXD fields, probe results and metrics. */

import { isHarmlessKey } from '~domain/edits/harmless-keys.ts';
import { unreachableSinceMs } from '~domain/instances/unknown-instances.ts';
import { isChangedValue } from '~domain/members/hidden-value.ts';
import {
  type ProbeStatus,
  WAITING_LABEL,
  failureLabel,
  formatLatency,
  isWaiting,
  probeStatusOf,
  shapeOf,
} from '~domain/members/member-status.ts';
import { share } from '~domain/resources/usage.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { LxdMember, type Member, type SnapshotFrame } from '~wire/snapshot.ts';
import { versionOf } from '#web/lib/status/member-version.ts';
import { formatMemberLoad } from '#web/lib/text/units.ts';
import { type Zone, formatFull } from '#web/lib/time/instant.ts';
import { type Fact, type FactValue, measured, measuredShare, yesNo } from './difference.ts';

function configValue(key: string, value: string | undefined, otherValue: string | undefined): FactValue {
  if (value === undefined) return { text: null };
  const isChanged = otherValue === undefined || isChangedValue(value, otherValue);
  return { text: isHarmlessKey(key) ? value : 'value not shown', data: isChanged ? value : '' };
}

/** `config` is excluded here because it is compared key by key. */
const LXD_FIELDS = Object.keys(LxdMember.shape).filter((name) => name !== 'config');

const REACHABLE_LABELS: Readonly<Record<ProbeStatus['state'], string | null>> = {
  answering: 'yes',
  silent: 'no',
  wrong: 'unexpected response',
  pending: null,
  unknown: null,
};

/** Clock adjustments shift the computed boot time, but by less than this. */
const BOOT_TOLERANCE_MS = 60_000;
/** A load change is significant at a quarter of the CPU count, or at 2 if the CPU count is unknown. */
const LOAD_THRESHOLD_PER_CPU = 0.25;
const DEFAULT_LOAD_THRESHOLD = 2;
/** A latency change is significant only if it reaches both this ratio and the absolute threshold. */
const LATENCY_RATIO_THRESHOLD = 3;
const LATENCY_THRESHOLD_MS = 50;

const isSignificantLatencyChange = (previous: number, next: number): boolean =>
  Math.max(previous, next) >= LATENCY_RATIO_THRESHOLD * Math.min(previous, next) &&
  Math.abs(next - previous) >= LATENCY_THRESHOLD_MS;

/**
 * Returns the member's values to compare, listed under `name`. `other` is the same member in the other
 * snapshot.
 */
export function memberFacts(
  member: Member,
  frame: SnapshotFrame,
  other: Member,
  name: string,
  zone: Zone,
): Fact[] {
  const { probe, vitals } = member;
  const config = new Map(Object.entries(member.config));
  const { load, memory, fullestPool: pool, stateAtMs, uptimeS } = vitals;
  const cpuThreads = vitals.cpuThreads ?? other.vitals.cpuThreads;
  const loadThreshold = cpuThreads === null ? DEFAULT_LOAD_THRESHOLD : cpuThreads * LOAD_THRESHOLD_PER_CPU;
  const waits = isWaiting(member, frame, frame.observedAtMs);
  const failure = probe.failure === null || waits ? null : failureLabel(probe.failure.kind);
  const fact = (path: readonly string[], label: string, factValue: FactValue): Fact => ({
    path: ['members', name, ...path],
    member: name,
    label,
    ...factValue,
  });
  return [
    ...LXD_FIELDS.map((field) =>
      fact([field], field.replaceAll('_', ' '), lxdFieldValue(member, field, zone)),
    ),
    fact(['probe', 'state'], 'reachable', {
      text: waits ? WAITING_LABEL : REACHABLE_LABELS[probeStatusOf(probe, frame, frame.observedAtMs).state],
      measured: true,
    }),
    // Omit timeouts, because the "reachable" row already shows them.
    fact(['probe', 'failure'], 'probe error', { text: failure === failureLabel('timeout') ? null : failure }),
    fact(['probe', 'version'], 'server version', { text: versionOf(member), measured: true }),
    fact(['vitals', 'cpuThreads'], 'logical CPUs', {
      text: vitals.cpuThreads === null ? null : String(vitals.cpuThreads),
      measured: true,
    }),
    ...Object.keys({ ...member.config, ...other.config })
      .toSorted()
      .map((key) =>
        fact(['config', key], `config ${key}`, configValue(key, config.get(key), other.config[key])),
      ),
    fact(
      ['vitals', 'uptimeS'],
      'host booted',
      measured(
        stateAtMs === null || uptimeS === null ? null : stateAtMs - uptimeS * 1000,
        (atMs) => formatFull(atMs, zone),
        (previous, next) => Math.abs(next - previous) > BOOT_TOLERANCE_MS,
      ),
    ),
    fact(['vitals', 'load'], 'load', {
      ...measured(
        // As in the member table, an unreachable member has no load, and the unit is the share of its CPUs.
        unreachableSinceMs(member) === null ? (load?.[0] ?? null) : null,
        (value) => formatMemberLoad(value, cpuThreads),
        (previous, next) => Math.abs(next - previous) >= loadThreshold,
      ),
      kind: 'number',
    }),
    fact(
      ['vitals', 'memory'],
      'memory used',
      measuredShare(memory && memory.usedBytes && share(memory.usedBytes, memory.totalBytes)),
    ),
    fact(['vitals', 'fullestPool'], 'fullest pool', poolValue(pool)),
    fact(['probe', 'latencyMs'], 'latency', {
      ...measured(probe.latencyMs, formatLatency, isSignificantLatencyChange),
      kind: 'number',
    }),
  ];
}

/** Arrays such as roles and groups are sorted, because their order is irrelevant. */
function lxdFieldValue(member: Member, field: string, zone: Zone): FactValue {
  const value = new Map<string, unknown>(Object.entries(member)).get(field);
  if (field === 'message') return { text: messageOf(member, zone) };
  if (typeof value === 'boolean') return { text: yesNo(value) };
  if (!Array.isArray(value)) return { text: typeof value === 'string' ? value : null };
  const data = value.map(String).toSorted();
  return { text: data.join(', '), data };
}

/** The message is omitted for `Online` and `Evacuated`, where it only repeats the status. */
function messageOf({ status, message }: Member, zone: Zone): string | null {
  const shape = shapeOf(status);
  return shape === 'online' || shape === 'evacuated'
    ? null
    : plainMessage(message, (atMs) => formatFull(atMs, zone));
}

/**
 * Returns the usage of the fullest pool. If a different pool is now the fullest, that counts as a change
 * regardless of usage.
 */
function poolValue(pool: Member['vitals']['fullestPool']): FactValue {
  const factValue = measuredShare(pool && share(pool.usedBytes, pool.totalBytes));
  return pool === null
    ? factValue
    : { ...factValue, text: `${pool.name}, ${factValue.text}`, data: pool.name };
}
