/** Lists a member's comparable facts: its LXD fields, probe results and metrics. */
import { type Fact, type Told, isoTime, measured, measuredShare, yesNo } from './difference.ts';
import { totalInstances } from '~domain/instance.ts';
import { plainMessage } from '~domain/plain-message.ts';
import { LxdMember, type Member, type SnapshotFrame } from '~wire/snapshot.ts';
import type { InstanceCounts } from '~wire/vitals.ts';
import { share } from '~domain/vitals.ts';
import { type OurWord, failureWord, formatLatency, ourWord, shapeOf } from '~domain/witness.ts';

/** `config` is compared key by key. */
const LXD_FIELDS = Object.keys(LxdMember.shape).filter((name) => name !== 'config');

const OUR_WORDS: Readonly<Record<OurWord['state'], string | null>> = {
  answering: 'yes',
  silent: 'no',
  wrong: 'unexpected response',
  pending: null,
  unknown: null,
};

/** Clock adjustments shift the computed boot time, but by less than this. */
const BOOT_TOLERANCE_MS = 60_000;
/** A load change is significant at a quarter of the CPU count, or at 2 if the CPU count is unknown. */
const FAR_OF_CPUS = 0.25;
const FAR_LOAD = 2;
/** A latency change is significant only if it reaches both this ratio and the absolute threshold. */
const FAR_TIMES = 3;
const FAR_LATENCY_MS = 50;

const isFarLatency = (was: number, is: number): boolean =>
  Math.max(was, is) >= FAR_TIMES * Math.min(was, is) && Math.abs(is - was) >= FAR_LATENCY_MS;

/** `other` is the same member in the other snapshot. `name` is the name to list the facts under. */
export function memberFacts(member: Member, frame: SnapshotFrame, other: Member, name: string): Fact[] {
  const { probe, vitals } = member;
  const config = new Map(Object.entries(member.config));
  const { load, memory, fullestPool: pool, instances, stateAtMs, uptimeS } = vitals;
  const cpuThreads = vitals.cpuThreads ?? other.vitals.cpuThreads;
  const farLoad = cpuThreads === null ? FAR_LOAD : cpuThreads * FAR_OF_CPUS;
  const failure = probe.failure === null ? null : failureWord(probe.failure.kind);
  const fact = (path: readonly string[], label: string, told: Told): Fact => ({
    path: ['members', name, ...path],
    member: name,
    label,
    ...told,
  });
  return [
    ...LXD_FIELDS.map((field) => fact([field], field.replaceAll('_', ' '), lxdTold(member, field))),
    fact(['probe', 'state'], 'reachable', {
      text: OUR_WORDS[ourWord(probe, frame, frame.observedAtMs).state],
      measured: true,
    }),
    // A timeout is already covered by the "reachable" fact.
    fact(['probe', 'failure'], 'probe error', { text: failure === failureWord('timeout') ? null : failure }),
    fact(['probe', 'version'], 'server version', { text: probe.version, measured: true }),
    fact(['vitals', 'cpuThreads'], 'logical CPUs', {
      text: vitals.cpuThreads === null ? null : String(vitals.cpuThreads),
      measured: true,
    }),
    ...Object.keys({ ...member.config, ...other.config })
      .toSorted()
      .map((key) => fact(['config', key], `config ${key}`, { text: config.get(key) ?? null })),
    fact(
      ['vitals', 'uptimeS'],
      'host booted',
      measured(
        stateAtMs === null || uptimeS === null ? null : stateAtMs - uptimeS * 1000,
        isoTime,
        (was, is) => Math.abs(is - was) > BOOT_TOLERANCE_MS,
      ),
    ),
    fact(['vitals', 'load'], 'load', {
      ...measured(
        load?.[0] ?? null,
        (value) => value.toFixed(2),
        (was, is) => Math.abs(is - was) >= farLoad,
      ),
      kind: 'number',
    }),
    fact(
      ['vitals', 'memory'],
      'memory used',
      measuredShare(memory && memory.usedBytes && share(memory.usedBytes, memory.totalBytes)),
    ),
    fact(['vitals', 'fullestPool'], 'fullest pool', poolTold(pool)),
    fact(['vitals', 'instances'], 'instances', {
      text: instances && instanceWords(instances),
      data: instances,
      measured: true,
      kind: 'number',
    }),
    fact(['probe', 'latencyMs'], 'latency', {
      ...measured(probe.latencyMs, formatLatency, isFarLatency),
      kind: 'number',
    }),
  ];
}

/** Arrays such as roles and groups are sorted, because their order is irrelevant. */
function lxdTold(member: Member, field: string): Told {
  const value = new Map<string, unknown>(Object.entries(member)).get(field);
  if (field === 'message') return { text: messageOf(member) };
  if (typeof value === 'boolean') return { text: yesNo(value) };
  if (!Array.isArray(value)) return { text: typeof value === 'string' ? value : null };
  const data = value.map(String).toSorted();
  return { text: data.join(', '), data };
}

/** The message is omitted for `Online` and `Evacuated`, where it only repeats the status. */
function messageOf({ status, message }: Member): string | null {
  const shape = shapeOf(status);
  return shape === 'online' || shape === 'evacuated' ? null : plainMessage(message);
}

/** A different pool counts as a change, regardless of its usage. */
function poolTold(pool: Member['vitals']['fullestPool']): Told {
  const told = measuredShare(pool && share(pool.usedBytes, pool.totalBytes));
  return pool === null ? told : { ...told, text: `${pool.name}, ${told.text}`, data: pool.name };
}

const instanceWords = (counts: InstanceCounts): string =>
  [
    String(totalInstances(counts)),
    ...(['running', 'stopped', 'frozen', 'error', 'other'] as const).flatMap((status) =>
      counts[status] === 0 ? [] : `${counts[status]} ${status}`,
    ),
  ].join(', ');
