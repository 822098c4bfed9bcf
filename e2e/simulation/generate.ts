/** Derives a cluster and a schedule of overlapping steps from a seed. */

import { hashOf, pick, seededRandom } from '#sim/random.ts';
import type { Random } from '#sim/random.ts';
import { versionNames, versions } from '#sim/versions.ts';
import { isVisible } from './check/observability.ts';
import { quietStepsOf } from './quiet/step.ts';
import type { Access, InstanceSetup, Scenario, Setup, Step } from './scenario.ts';

export type Kind = Exclude<
  Step['kind'],
  'quiet' | 'unwatch' | 'restore' | 'command' | 'change' | 'upgrade' | 'incomplete-lists' | `clock-${string}`
>;

/** A seed of the profile `clock` is that of `main` with one step of Rollcall's clock. */
export const PROFILES = ['main', 'clock'] as const;
export type Profile = (typeof PROFILES)[number];

type Limits = { setup?: Partial<Setup>; kinds?: readonly Kind[]; profile?: Profile };

/** The relative frequency of each kind of step. */
const WEIGHTS: Record<Kind, number> = {
  crash: 5,
  restart: 2,
  freeze: 3,
  reboot: 4,
  partition: 3,
  block: 3,
  'power-loss': 9,
  'force-remove': 3,
  'instance-dies': 4,
  'qemu-killed': 3,
  'qemu-hangs': 3,
  'start-fails': 4,
  'instance-reboots': 2,
  'pool-fills': 3,
  'pool-runs-out': 2,
  'pool-unavailable': 2,
  stop: 3,
  start: 6,
  rename: 1,
  delete: 1,
  move: 2,
  evacuate: 7,
  maintenance: 5,
  silence: 3,
  acknowledge: 1,
  react: 5,
  'lose-events': 2,
  'lose-network': 4,
  'slow-responses': 1,
  'slow-lists': 2,
  'failing-lists': 2,
  'reject-certificate': 1,
  'receiver-down': 2,
  'restart-rollcall': 5,
};

/** The share of steps that act on the scenario's main instance or its member, so that faults interact. */
const RELATED_SHARE = 0.6;

/** The share of seeds in which Rollcall runs in the cluster, and the share of those with an instance. */
const OWN_HOST_SHARE = 1 / 3;
const OWN_INSTANCE_SHARE = 0.25;

/** The share of the other clusters that Rollcall reaches through one address. */
const GATEWAY_SHARE = 0.1;

/** The seeds up to this one must cause no violation, and most failures of a member behind a gateway cause one. */
export const LAST_TESTED_SEED = 50;

/**
 * The share of seeds with a command that should start its instance again, and the share of those that fail.
 * A change between a stop and a start has the same shares.
 */
const COMMAND_SHARE = 0.25;
const FAILING_SHARE = 0.7;

/** The share of seeds with an upgrade, and the share of instances that are slow to stop. */
const UPGRADE_SHARE = 0.1;
const SLOW_STOP_SHARE = 0.3;

/** The share of seeds with incomplete lists, among those with an LXD identity. */
const OMISSION_SHARE = 0.6;

const MAX_STEPS = 7;

const HEARTBEAT_S = 10;

/** These are possible only after certain other steps, so they get an extra chance in a finished schedule. */
const REACTIONS: readonly Kind[] = ['force-remove', 'start', 'lose-network'];
const REACTION_SHARE = 0.4;

const isKind = (name: string): name is Kind => name in WEIGHTS;

const between = (random: Random, min: number, max: number): number =>
  min + Math.floor(random() * (max - min + 1));

/** Repeating a choice makes it more likely. */
function oneOf<Choice>(random: Random, choices: readonly Choice[]): Choice {
  const choice = pick(random, choices);
  if (choice === undefined) throw new RangeError('The limits of the scenario leave nothing to choose from.');
  return choice;
}

const memberNames = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => `node-${index + 1}`);

/**
 * `limits.setup` overrides parts of the setup, and leaves Rollcall outside the cluster with a route to every member
 * unless it has `runsOn` or `gateway`. `limits.kinds` lists the permitted steps.
 */
export function scenarioOf(seed: number, limits: Limits = {}): Scenario {
  const random = seededRandom(hashOf(`scenario/${seed}`));
  const setup = setupOf(seed, random, limits.setup ?? {});
  const kinds = (limits.kinds ?? Object.keys(WEIGHTS).filter(isKind)).flatMap((kind) =>
    Array.from({ length: WEIGHTS[kind] }, () => kind),
  );
  const focus = pick(random, setup.instances);
  const count = between(random, 2, MAX_STEPS);
  const steps: Step[] = [];
  while (steps.length < count) {
    const draw = drawFor(random, setup, focus, steps);
    steps.push(
      oneOf(
        random,
        kinds.flatMap((kind) => stepOf(kind, draw) ?? []),
      ),
    );
  }
  const draw = drawFor(random, setup, focus, steps);
  const reactions = REACTIONS.filter((kind) => kinds.includes(kind)).flatMap(
    (kind) => stepOf(kind, draw) ?? [],
  );
  if (reactions.length > 0 && count < MAX_STEPS && random() < REACTION_SHARE)
    steps.push(oneOf(random, reactions));
  if (limits.kinds === undefined) {
    steps.push(...quietStepsOf(seed, setup), ...commandOf(seed, setup, focus, steps));
    steps.push(...upgradeOf(seed, setup, focus, steps));
    steps.push(...omissionOf(seed, setup, steps));
    steps.push(...changeOf(seed, setup, focus, steps));
    setup.instances = withSlowStops(seed, setup, steps);
  }
  if (limits.profile === 'clock') steps.push(clockStepOf(seed, setup, steps));
  const runsOn = limits.setup === undefined ? ownHostOf(seed, setup, focus, steps) : undefined;
  const gateway =
    limits.setup === undefined && runsOn === undefined ? gatewayOf(seed, setup, steps) : undefined;
  return {
    seed,
    setup: { ...setup, ...(runsOn !== undefined && { runsOn }), ...(gateway !== undefined && { gateway }) },
    steps: steps.toSorted((one, other) => one.atS - other.atS),
  };
}

/** Has its own random sequence, so that the other steps of a seed do not depend on it. */
function commandOf(seed: number, setup: Setup, focus: InstanceSetup | undefined, steps: Step[]): Step[] {
  const random = seededRandom(hashOf(`command/${seed}`));
  if (random() >= COMMAND_SHARE || steps.length >= MAX_STEPS) return [];
  const { atS, forS, instance, variant } = drawFor(random, setup, focus, steps);
  const command = oneOf(random, ['restart', 'restore'] as const);
  const fails = variant < FAILING_SHARE;
  return instance ? [{ kind: 'command', atS, command, fails, instance: instance.id, forS }] : [];
}

/** Has its own random sequence, like `commandOf`. */
function changeOf(seed: number, setup: Setup, focus: InstanceSetup | undefined, steps: Step[]): Step[] {
  const random = seededRandom(hashOf(`change/${seed}`));
  if (random() >= COMMAND_SHARE || steps.length >= MAX_STEPS) return [];
  const { atS, forS, instance, variant } = drawFor(random, setup, focus, steps);
  const change = oneOf(random, ['edit', 'rebuild', 'replace'] as const);
  const fails = variant < FAILING_SHARE ? oneOf(random, ['early', 'late'] as const) : null;
  const stoppedS = oneOf(random, [0, 3, 40]);
  return instance ? [{ kind: 'change', atS, change, fails, instance: instance.id, stoppedS, forS }] : [];
}

/** Has its own random sequence, like `commandOf`. */
function upgradeOf(seed: number, setup: Setup, focus: InstanceSetup | undefined, steps: Step[]): Step[] {
  const random = seededRandom(hashOf(`upgrade/${seed}`));
  if (random() >= UPGRADE_SHARE || steps.length >= MAX_STEPS) return [];
  const { atS, member } = drawFor(random, setup, focus, steps);
  return [
    { kind: 'upgrade', atS, first: member, downS: between(random, 2, 10), pauseS: between(random, 1, 30) },
  ];
}

/** Has its own random sequence, like `commandOf`. */
function omissionOf(seed: number, setup: Setup, steps: Step[]): Step[] {
  const random = seededRandom(hashOf(`omission/${seed}`));
  const hasIdentity = setup.access === 'viewer' && versions[setup.version].product === 'lxd';
  if (!hasIdentity || random() >= OMISSION_SHARE || steps.length >= MAX_STEPS) return [];
  const { atS, forS } = drawFor(random, setup, undefined, steps);
  // It lasts long enough for a routine list.
  return [{ kind: 'incomplete-lists', atS, share: oneOf(random, [0.3, 0.6, 1]), forS: forS + 60 }];
}

/** The times lie on both sides of the offline threshold and of the daemon's timeout. Only a shutdown uses them. */
function withSlowStops(seed: number, { instances }: Setup, steps: Step[]): InstanceSetup[] {
  if (!steps.some(({ kind }) => kind === 'reboot' || kind === 'maintenance')) return instances;
  const random = seededRandom(hashOf(`slow-stops/${seed}`));
  return instances.map((each) =>
    random() < SLOW_STOP_SHARE ? { ...each, stopS: between(random, 3, 40) } : each,
  );
}

function clockStepOf(seed: number, setup: Setup, steps: Step[]): Step {
  const { atS, forS, variant } = drawFor(seededRandom(hashOf(`clock/${seed}`)), setup, undefined, steps);
  return variant < 0.5 ? { kind: 'clock-ahead', atS } : { kind: 'clock-behind', atS, forS };
}

/** Nothing dates a single server's power loss if Rollcall stays killed until after its boot: see the twins' test. */
function hidesPowerLoss({ members, disorder }: Setup, steps: readonly Step[]): boolean {
  const kills = steps.flatMap((step) => (step.kind === 'restart-rollcall' && !step.clean ? step : []));
  const isHidden = (step: Step): boolean =>
    step.kind === 'power-loss' &&
    kills.some(
      ({ atS, forS }) =>
        atS < step.atS && step.atS + step.forS + (disorder?.bootS ?? 0) + HEARTBEAT_S < atS + forS,
    );
  return members === 1 && steps.some(isHidden);
}

/** Has its own random sequence, so that a seed's schedule does not depend on where Rollcall runs. */
function ownHostOf(
  seed: number,
  setup: Setup,
  focus: InstanceSetup | undefined,
  steps: Step[],
): string | undefined {
  const random = seededRandom(hashOf(`own-host/${seed}`));
  if (random() >= OWN_HOST_SHARE || hidesPowerLoss(setup, steps)) return undefined;
  const member = focus && random() < RELATED_SHARE ? focus.member : oneOf(random, memberNames(setup.members));
  const instance = setup.instances.find(
    (each) => each.member === member && each.autostart !== false && isVisible(setup, each),
  );
  return instance && random() < OWN_INSTANCE_SHARE ? `${instance.project}/${instance.id}` : member;
}

/** Has its own random sequence, like `ownHostOf`. */
function gatewayOf(seed: number, { members }: Setup, steps: readonly Step[]): Setup['gateway'] {
  const random = seededRandom(hashOf(`gateway/${seed}`));
  if (random() >= GATEWAY_SHARE || members === 1 || seed <= LAST_TESTED_SEED) return undefined;
  // The port leads to the first member, so no repair would bring the cluster back after its removal.
  const removesFirst = steps.some((step) => step.kind === 'force-remove' && step.member === 'node-1');
  return removesFirst ? 'balancer' : oneOf(random, ['port', 'balancer'] as const);
}

/** One more entry would change the scenario of every seed, so the newest releases take their share from the previous ones. */
const DRAWN_VERSIONS = versionNames.filter((name) => name !== 'lxd-6.10' && name !== 'incus-7.8');

function setupOf(seed: number, random: Random, given: Partial<Setup>): Setup {
  const version = given.version ?? oneOf(random, DRAWN_VERSIONS);
  const members = given.members ?? oneOf(random, [1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7]);
  // LXD 5.0 has no read-only identities.
  const viewer = version === 'lxd-5.0' ? 'admin' : 'viewer';
  const access = oneOf<Access>(random, [
    'admin',
    'admin',
    'admin',
    viewer,
    viewer,
    viewer,
    'projects',
    'restricted',
  ]);
  const healing = versions[version].extensions.includes('cluster_healing') && members >= 3 && random() < 0.4;
  const instances = Array.from({ length: between(random, 3, members + 4) }, (_, index): InstanceSetup => ({
    id: `app-${index + 1}`,
    project: oneOf(random, ['default', 'default', 'web']),
    member: oneOf(random, memberNames(members)),
    type: random() < 0.3 ? 'virtual-machine' : 'container',
    storage: members >= 3 && random() < 0.4 ? 'remote' : 'local',
    autostart: oneOf(random, [true, true, null, null, false]),
    watch: oneOf(random, [true, true, true, null, null, null, null, false]),
  }));
  for (const each of instances) if (each.type === 'virtual-machine' && random() < 0.5) each.stateful = true;
  const disorder = { maxDelayMs: oneOf(random, [0, 200, 200, 1000]), bootS: oneOf(random, [0, 2, 10, 20]) };
  const newest =
    (version === 'lxd-6' && !(given.healing ?? healing) && 'lxd-6.10') ||
    (version === 'incus-7' && seed > LAST_TESTED_SEED && 'incus-7.8');
  return {
    version: (seed % 2 === 0 && newest) || version,
    access,
    members,
    instances,
    healing,
    disorder,
    ...given,
  };
}

/** The values of the next step, drawn before its kind. */
type Draw = {
  setup: Setup;
  /** The steps that start before this one. */
  earlier: Step[];
  atS: number;
  forS: number;
  instance: InstanceSetup | undefined;
  member: string;
  /** The members other than `member`, in random order. */
  others: string[];
  /** A number in [0, 1) that selects among the variants of a kind. */
  variant: number;
};

function drawFor(random: Random, setup: Setup, focus: InstanceSetup | undefined, steps: Step[]): Draw {
  const names = memberNames(setup.members);
  const related = random() < RELATED_SHARE ? focus : undefined;
  const member = related?.member ?? oneOf(random, names);
  const atS = startOf(random, pick(random, steps));
  // Shorter than the offline threshold, around the alert delays, and long enough for healing.
  const [minS, maxS] = oneOf<[number, number]>(random, [
    [2, 20],
    [20, 60],
    [60, 110],
    [110, 170],
  ]);
  const others = names
    .filter((name) => name !== member)
    .map((name) => ({ name, rank: random() }))
    .toSorted((one, other) => one.rank - other.rank)
    .map(({ name }) => name);
  return {
    setup,
    earlier: steps.filter((step) => step.atS < atS),
    atS,
    forS: between(random, minS, maxS),
    instance: related ?? pick(random, setup.instances),
    member,
    others,
    variant: random(),
  };
}

/** A step starts just after another one, during it, or around its recovery. */
function startOf(random: Random, other: Step | undefined): number {
  if (!other) return between(random, 5, 20);
  const lengthS = 'forS' in other ? other.forS : 40;
  const offsets = [between(random, 1, 12), between(random, 1, lengthS), lengthS + between(random, -10, 20)];
  const atS = other.atS + Math.max(1, oneOf(random, offsets));
  // Late steps would make the run longer without adding overlaps.
  return atS > 200 ? between(random, 20, 200) : atS;
}

/** Returns undefined if a step of this kind could have no effect. */
function stepOf(kind: Kind, draw: Draw): Step | undefined {
  const { setup, earlier, atS, forS, instance, member, others, variant } = draw;
  const hasPeers = setup.members > 1;
  switch (kind) {
    case 'crash':
    case 'restart':
    case 'freeze':
    case 'reboot':
    case 'block':
    case 'pool-fills':
    case 'pool-runs-out':
    case 'pool-unavailable':
      return { kind, atS, member, forS };
    case 'partition':
      return hasPeers ? { kind, atS, member, forS } : undefined;
    case 'power-loss':
      return { kind, atS, members: someMembers(draw, 0.7), forS };
    case 'force-remove': {
      const dead = deadMember(draw);
      return hasPeers && dead !== undefined ? { kind, atS, member: dead } : undefined;
    }
    case 'instance-dies':
      return instance && { kind, atS, instance: instance.id, forS };
    case 'qemu-killed':
    case 'qemu-hangs': {
      const vm = [instance, ...setup.instances].find((each) => each?.type === 'virtual-machine');
      // Without an event, it can take 2 minutes to find.
      return vm && { kind, atS, instance: vm.id, forS: forS + 60 };
    }
    case 'start-fails':
      // It has an effect only if it outlasts another fault.
      return instance && { kind, atS, instance: instance.id, forS: forS + 60 };
    case 'instance-reboots':
    case 'stop':
    case 'rename':
    case 'delete':
      return instance && { kind, atS, instance: instance.id };
    case 'start': {
      const stop = earlier.findLast((step) => step.kind === 'stop' || step.kind === 'instance-dies');
      return stop && 'instance' in stop ? { kind, atS, instance: stop.instance } : undefined;
    }
    case 'move': {
      const target = [member, ...others].find((name) => name !== instance?.member);
      return instance && target !== undefined
        ? { kind, atS, instance: instance.id, member: target }
        : undefined;
    }
    case 'evacuate':
      return {
        kind,
        atS,
        member,
        forS,
        fails: oneOf(() => variant, [null, null, 'evacuation', 'evacuation', 'restore'] as const),
      };
    case 'maintenance':
      return hasPeers && earlier.every((step) => step.kind !== kind)
        ? { kind, atS, members: someMembers(draw, 0.4).slice(0, 3), rebootS: 5 + (forS % 40) }
        : undefined;
    case 'silence':
      return { kind, atS, member: variant < 0.7 ? member : null, forS: forS + 60 };
    case 'acknowledge':
      return earlier.length > 0 ? { kind, atS } : undefined;
    case 'react':
      return { kind, atS, everyS: 1 + (forS % 4), looks: 40 };
    case 'lose-network': {
      // Rollcall starts before its network.
      const restart = earlier.findLast((step) => step.kind === 'restart-rollcall');
      return restart && { kind, atS: restart.atS + restart.forS - 1, forS: 3 + (forS % 40) };
    }
    case 'slow-lists':
    case 'failing-lists':
    case 'lose-events':
    case 'slow-responses':
    case 'reject-certificate':
    case 'receiver-down':
      return { kind, atS, forS };
    case 'restart-rollcall':
      return { kind, atS, clean: variant < 0.5, forS };
  }
}

/** Returns one member with the probability `singleShare`, and otherwise between two and all. */
function someMembers({ member, others, variant }: Draw, singleShare: number): string[] {
  const share = Math.max(0, variant - singleShare) / (1 - singleShare);
  return [member, ...others.slice(0, Math.ceil(share * others.length))];
}

function deadMember({ earlier, atS }: Draw): string | undefined {
  return earlier
    .filter((step) => 'forS' in step && step.atS + step.forS > atS)
    .flatMap((step) => {
      if (step.kind === 'power-loss') return step.members;
      return step.kind === 'crash' ? [step.member] : [];
    })[0];
}
