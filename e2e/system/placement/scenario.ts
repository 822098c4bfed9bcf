/** Generates the rounds of the differential test from a seed. */

import type { Action } from '#core/wire/action.ts';
import { type Random, seededRandom } from '#sim/random.ts';

/** `source` is evacuated. The group `pair` has `source` and `second`; the group `solo` has only `source`. */
export type MemberRole = 'first' | 'source' | 'second';

const DEVICE_KINDS = [
  'none',
  'proxy',
  'unix-char',
  'tpm',
  'host-directory',
  'local-volume',
  'nic-p2p',
  'nic-network',
  'nic-bridged',
  'nic-macvlan',
] as const;
export type DeviceKind = (typeof DEVICE_KINDS)[number];

export type InstanceSpec = {
  project: string;
  name: string;
  member: MemberRole;
  /** Created with `--target @GROUP`. */
  group?: string;
  status: 'Running' | 'Stopped' | 'Frozen';
  ephemeral: boolean;
  profiles: string[];
  config: Record<string, string>;
  devices: DeviceKind[];
  /** A state change between the evacuation and the restore. */
  whileAway?: 'start' | 'stop' | 'freeze';
};

type Scheduler = 'all' | 'manual' | 'group';

export type Scenario = {
  title: string;
  mode: Extract<Action, { kind: 'evacuate' }>['mode'];
  schedulers: Record<'first' | 'second', Scheduler>;
  instances: InstanceSpec[];
};

type Traits = Partial<InstanceSpec>;

export const PLAIN_INSTANCE = {
  project: 'default',
  member: 'source',
  status: 'Running',
  ephemeral: false,
  profiles: [],
  config: {},
  devices: [],
} satisfies Traits;

const evacuate = (value: string): Traits => ({ config: { 'cluster.evacuate': value } });

function shuffle<T>(random: Random, values: readonly T[]): T[] {
  return values
    .map((value) => ({ value, rank: random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ value }) => value);
}

/** Draws without replacement and reshuffles when empty, so that every value occurs with any seed. */
function deck<T>(random: Random, values: readonly T[]): () => T {
  let remaining: T[] = [];
  return () => {
    if (remaining.length === 0) remaining = shuffle(random, values);
    const value = remaining.pop();
    if (value === undefined) throw new RangeError('A deck needs at least one value.');
    return value;
  };
}

function combine(...all: Traits[]): Traits {
  const combined: Traits = {};
  for (const traits of all)
    Object.assign(combined, traits, {
      config: { ...combined.config, ...traits.config },
      profiles: [...(combined.profiles ?? []), ...(traits.profiles ?? [])],
    });
  return combined;
}

const times = <T>(count: number, create: () => T): T[] => Array.from({ length: count }, create);

function traitGenerators(random: Random, product: 'lxd' | 'incus') {
  const status = deck<Traits>(
    random,
    (['Running', 'Running', 'Running', 'Stopped', 'Stopped', 'Frozen'] as const).map((each) => ({
      status: each,
    })),
  );
  const autostart = deck<Traits>(random, [
    ...['true', '1', 'yes', 'on', 'false'].map((value) => ({ config: { 'boot.autostart': value } })),
    { profiles: ['autostart'] },
    {},
  ]);
  const policy = deck<Traits>(random, [
    {},
    ...['auto', 'stop', 'migrate', ...(product === 'incus' ? ['force-stop'] : [])].map(evacuate),
    { profiles: ['evacuate-stop'] },
    { profiles: ['evacuate-migrate', 'with-char'] },
    { profiles: ['evacuate-stop'], ...evacuate('auto') },
    { profiles: ['with-char'] },
  ]);
  const withDevice = (kind: DeviceKind): Traits =>
    combine(
      { devices: [kind], status: 'Running' },
      // Starting a TPM needs swtpm.
      kind === 'tpm' ? { status: 'Stopped' } : autostart(),
      // Without this key LXD 5.0 crashes.
      kind === 'host-directory' && product === 'lxd' ? evacuate('stop') : {},
    );
  return {
    withDevice,
    varied: (): Traits => combine(status(), autostart(), policy()),
    movable: (): Traits => combine(status(), autostart()),
    stopped: (): Traits => combine({ status: 'Stopped' }, autostart()),
  };
}

/** Names the instances in random order. Each name is used in several projects. */
function nameInstances(random: Random, all: readonly Traits[]): InstanceSpec[] {
  const project = deck(random, ['default', 'shop']);
  const counts = new Map<string, number>();
  const specs = shuffle(random, all).map((traits) => {
    const spec = { ...PLAIN_INSTANCE, project: project(), ...traits };
    const count = (counts.get(spec.project) ?? 0) + 1;
    counts.set(spec.project, count);
    return { ...spec, name: `app-${count}` };
  });
  // The order of creation must not match the order of names.
  return shuffle(random, specs);
}

export function generateScenarios(seed: number, product: 'lxd' | 'incus'): Scenario[] {
  const random = seededRandom(seed);
  const { withDevice, varied, movable, stopped } = traitGenerators(random, product);
  const target = deck<MemberRole>(random, ['first', 'second']);
  /** Instances on another member, which change the choice of target. */
  const residents = (count: number, member = target()): Traits[] =>
    times(count, () => ({ member, status: 'Stopped' }));
  const round = (title: string, traits: Traits[], settings: Partial<Scenario> = {}): Scenario => ({
    title,
    mode: 'auto',
    schedulers: { first: 'all', second: 'all' },
    instances: nameInstances(random, traits),
    ...settings,
  });
  /** Puts an instance that may break the operation between others, in the order of project and name. */
  const orderedRound = (title: string, failing: Traits, settings: Partial<Scenario> = {}): Scenario => {
    const ordered = [movable(), failing, varied()];
    const instances = ordered.map((traits, index) => ({
      ...PLAIN_INSTANCE,
      name: `app-${index}`,
      ...traits,
    }));
    const last = { ...PLAIN_INSTANCE, ...movable(), project: 'shop', name: 'app-0' };
    return round(title, [], { instances: shuffle(random, [...instances, last]), ...settings });
  };

  const common = [
    round('devices', [...DEVICE_KINDS.map(withDevice), { ephemeral: true, ...evacuate('stop') }]),
    round('instance settings', [
      ...times(12, varied),
      ...residents(3),
      { status: 'Stopped', ephemeral: true },
      { status: 'Stopped', ...evacuate('live-migrate') },
      { whileAway: 'stop' },
      { status: 'Stopped', whileAway: 'start' },
    ]),
    round('autostart', [...times(7, stopped), { project: 'only-pair' }], {
      schedulers: { first: 'manual', second: 'all' },
    }),
    round('a cluster group', [
      ...times(2, () => combine(movable(), { group: 'pair' })),
      varied(),
      ...residents(2, 'second'),
    ]),
    round('a restricted project', [
      ...times(2, () => combine(movable(), { project: 'only-pair' })),
      ...residents(2, 'second'),
    ]),
    // The API does not reveal the order of projects after `default`, so rounds that may fail use only one of them.
    round(
      'a member that only accepts its groups',
      [
        combine(movable(), { project: 'default' }),
        combine(movable(), { project: 'default', group: 'pair' }),
        combine(movable(), { project: 'only-pair' }),
      ],
      { schedulers: { first: 'all', second: 'group' } },
    ),
    round('groups without another member', [
      { project: 'default', group: 'solo' },
      { project: 'only-solo' },
      combine(stopped(), { project: 'only-solo' }),
    ]),
    round('no eligible target', [{}, stopped(), ...times(3, varied)], {
      schedulers: { first: 'manual', second: 'manual' },
    }),
    orderedRound('an ephemeral instance', { ephemeral: true }),
    orderedRound('live migration of a container', evacuate('live-migrate')),
    orderedRound('a local volume that is forced to move', {
      devices: ['local-volume'],
      ...evacuate('migrate'),
    }),
    orderedRound('an instance that is frozen while away', { whileAway: 'freeze' }),
    orderedRound('an ephemeral instance that is started while away', {
      status: 'Stopped',
      ephemeral: true,
      whileAway: 'start',
    }),
  ];
  // LXD 5.0 has no request modes.
  if (product === 'lxd') return common;
  return [
    ...common,
    round('mode stop', [...times(4, varied), { ephemeral: true }], { mode: 'stop' }),
    round(
      'mode migrate',
      [
        ...times(3, varied),
        withDevice('unix-char'),
        withDevice('host-directory'),
        { status: 'Stopped', devices: ['local-volume'] },
      ],
      {
        mode: 'migrate',
      },
    ),
    round('mode live-migrate', [stopped(), stopped(), {}], { mode: 'live-migrate' }),
  ];
}
