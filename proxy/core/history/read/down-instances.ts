/** Chooses the instances whose spans a range shows, and sums up the outages of those that do not fit. */

import { downtimeOf } from '#core/domain/instances/downtime.ts';
import { compareInstances, instanceId } from '#core/domain/instances/instance.ts';
import { MAX_SPAN_INSTANCES } from '#core/domain/instances/spans.ts';
import type { InstanceSpans, OmittedOutage } from '#core/wire/instance-history.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { type Readability, lossOf } from './instance-spans.ts';
import { verdictOf } from './span-conditions.ts';
import type { Interruption } from './transitions.ts';

type DownInstances = { refs: InstanceRef[] } & Pick<InstanceSpans, 'omitted' | 'omittedOutages'>;

/** Omits the instances that only kept running or were stopped on request. */
const mayHaveBeenDown = ({ diagnosis, record: { state, by } }: Interruption): boolean =>
  diagnosis !== undefined ||
  (state.is === 'running' ? state.result !== 'keptRunning' : state.is !== 'idle' || by !== undefined);

/** Judges by the record alone, because the spans take two more reads for each instance. */
function outageOf(interruption: Interruption, readability: readonly Readability[]): OmittedOutage[] {
  const { record, diagnosis } = interruption;
  const span = downtimeOf(record, diagnosis);
  if (lossOf(interruption, readability).length > 0) return [{ ...span, kind: 'lost' }];
  const { condition, cause } = verdictOf(interruption, { fromMs: Infinity, status: null });
  if (condition !== 'down') return [];
  const isKnown =
    diagnosis !== undefined || cause?.kind === 'host' || record.evidence.seenDownAtMs !== undefined;
  return [{ ...span, kind: isKnown ? 'down' : 'unknown' }];
}

/** Those with a problem come first. If they are too many, those that are known to have been down are kept. */
export function downInstancesOf(
  interruptions: readonly Interruption[],
  readability: readonly Readability[],
  lastNameOf: (ref: InstanceRef, atMs: number) => InstanceRef,
): DownInstances {
  const named = interruptions
    .filter(mayHaveBeenDown)
    .toSorted((a, b) => Number(!a.diagnosis) - Number(!b.diagnosis) || compareInstances(a.record, b.record))
    .map((each) => ({ ref: lastNameOf(each.record, each.record.noticedAtMs), each }));
  const all = [...Map.groupBy(named, ({ ref }) => instanceId(ref)).values()].flatMap((own) =>
    own.slice(0, 1).map(({ ref: { project, name } }) => ({
      project,
      name,
      outages: own.flatMap(({ each }) => outageOf(each, readability)),
    })),
  );
  if (all.length <= MAX_SPAN_INSTANCES) return { refs: all, omitted: 0 };
  const isKnown = ({ outages }: (typeof all)[number]): number =>
    Number(outages.some(({ kind }) => kind !== 'unknown'));
  const ranked = all.toSorted((a, b) => isKnown(b) - isKnown(a));
  const rest = ranked.slice(MAX_SPAN_INSTANCES);
  return {
    refs: ranked.slice(0, MAX_SPAN_INSTANCES),
    omitted: rest.length,
    omittedOutages: rest.filter(({ outages }) => outages.length > 0),
  };
}
