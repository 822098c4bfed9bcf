/** Converts a placement plan into the table rows and messages of a preview. */

import { compareInstances, instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import { isRootDisk } from '#core/domain/placement/instance.ts';
import { shortfallRisk } from '#core/domain/placement/risks.ts';
import type { MemoryShortfall, PlacementState, Plan, PlannedInstance } from '#core/domain/placement/types.ts';
import { INSTANCE_OUTCOMES, type InstanceOutcome, type InstancePlan } from '#core/wire/instance-plan.ts';
import { type Effect, listNames, plain, risksAt, warning } from './findings.ts';

const rankOf = ({ outcome }: PlannedInstance): number => INSTANCE_OUTCOMES.indexOf(outcome);

const worstFirst = (plans: readonly PlannedInstance[]): PlannedInstance[] =>
  plans.toSorted(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      Number(b.caveat !== null) - Number(a.caveat !== null) ||
      compareInstances(a.instance, b.instance),
  );

export const rowsOf = ({ instances }: Plan): InstancePlan[] =>
  worstFirst(instances).map(
    ({ instance, outcome, reason, caveat, eligible, possibleTargets, startedByServer }) => ({
      project: instance.project,
      name: instance.name,
      status: instance.status,
      location: instance.location,
      outcome,
      reason: caveat === null ? reason : `${reason} ${caveat.text}`,
      target: possibleTargets.length === 1 ? (possibleTargets[0] ?? null) : null,
      eligible,
      ...(startedByServer && { startedByServer }),
    }),
  );

type Wording = { weight: Effect['weight']; one: string; many: string };

/** In these messages, `{to}` is replaced with the target member. */
const MOVING: Partial<Record<InstanceOutcome, Wording>> = {
  restarts: {
    weight: 'warning',
    one: 'moves to {to} and restarts there',
    many: 'move to {to} and restart there',
  },
  starts: {
    weight: 'warning',
    one: 'moves to {to} and is started there',
    many: 'move to {to} and are started there',
  },
  'live-migrates': {
    weight: 'plain',
    one: 'moves to {to} while running',
    many: 'move to {to} while running',
  },
  'moves-stopped': { weight: 'plain', one: 'moves to {to}', many: 'move to {to}' },
};

const IN_PLACE: Partial<Record<InstanceOutcome, Wording>> = {
  deleted: { weight: 'loss', one: 'is deleted', many: 'are deleted' },
  fails: { weight: 'loss', one: 'causes an error', many: 'cause an error' },
  unknown: { weight: 'loss', one: 'has an unknown outcome', many: 'have an unknown outcome' },
  stops: { weight: 'loss', one: 'stops', many: 'stop' },
  restarts: { weight: 'plain', one: 'restarts', many: 'restart' },
  starts: { weight: 'plain', one: 'starts', many: 'start' },
};

/**
 * If `isStopIntended` is true, the user requested the stop, so stopped instances are not reported as a risk.
 */
export function effectsOfPlan(plan: Plan, state: PlacementState, isStopIntended: boolean): Effect[] {
  const plans = worstFirst(plan.instances);
  const namesOf = (group: readonly PlannedInstance[]): string =>
    listNames(group.map(({ instance }) => instanceLabel(instance, state.instances)));

  const sentences = [...Map.groupBy(plans, groupKey).values()].flatMap((group): Effect[] => {
    const [first] = group;
    const wording = first && wordingOf(first);
    if (first === undefined || wording === undefined) return [];
    const verb = (group.length === 1 ? wording.one : wording.many).replace('{to}', () => targetOf(first));
    const weight = isStopIntended && first.outcome === 'stops' ? 'plain' : wording.weight;
    const reason = weight === 'loss' ? ` ${first.reason}` : '';
    const risks = risksAt(group.filter(({ cause }) => cause !== null).map(causeKey), 1);
    return [{ weight, text: `${namesOf(group)} ${verb}.${reason}`, summary: true, risks }];
  });
  const caveats = [...Map.groupBy(plans, ({ caveat }) => caveat?.text)].flatMap(([text, group]) =>
    text === undefined
      ? []
      : warning(
          group.map(({ caveat, instance }) => `caveat ${caveat?.kind} ${instanceId(instance)}`),
          `${namesOf(group)}: ${text}`,
        ),
  );
  return [
    ...sentences,
    ...caveats,
    ...plan.memoryShortfalls.map(memoryEffect),
    ...plan.limits.map(({ kind, text, major }) => (major ? warning(`limit ${kind}`, text) : plain(text))),
    ...copiedDisks(plans, state),
  ];
}

export const causeKey = ({ outcome, cause, instance }: PlannedInstance): string =>
  `${outcome} ${cause ?? 'other'} ${instanceId(instance)}`;

const wordingOf = ({ outcome, possibleTargets }: PlannedInstance): Wording | undefined =>
  (possibleTargets.length > 0 ? MOVING[outcome] : undefined) ?? IN_PLACE[outcome];

const targetOf = ({ possibleTargets: [first = '', second] }: PlannedInstance): string =>
  second === undefined ? first : 'another member';

const groupKey = (plan: PlannedInstance): string =>
  `${plan.outcome} ${wordingOf(plan)?.weight === 'loss' ? plan.reason : targetOf(plan)}`;

const gib = (bytes: number): string => `${Number((bytes / 1024 ** 3).toPrecision(3))} GiB`;

export function memoryEffect({
  member,
  neededBytes,
  freeBytes,
  isCertain,
  hugePages,
}: MemoryShortfall): Effect {
  const resource = hugePages ? 'huge pages' : 'memory';
  const need = isCertain
    ? `the instances that will run there need ${gib(neededBytes)}`
    : `in the worst case it receives instances that need ${gib(neededBytes)}`;
  const text = `${member} may run out of ${resource}: ${need}, and it has ${gib(freeBytes)} available.`;
  const key = `${resource} ${member}`;
  const risks = { [key]: isCertain ? 2 : 1, ...shortfallRisk(key, neededBytes - freeBytes) };
  return { weight: 'warning', text, risks };
}

function copiedDisks(plans: readonly PlannedInstance[], { pools }: PlacementState): Effect[] {
  const isLocal = (pool: string | undefined): boolean =>
    pools.some(({ name, remote }) => name === pool && remote === false);
  const { length } = plans.filter(
    ({ instance, possibleTargets }) =>
      possibleTargets.length > 0 &&
      Object.values(instance.expanded_devices).some(
        (device) => isRootDisk(device) && isLocal(device['pool']),
      ),
  );
  if (length === 0) return [];
  return [
    plain(`${length === 1 ? '1 root disk is' : `${length} root disks are`} copied from local storage.`),
  ];
}
