/** The events of an ordinary year, in a cluster of three members with Rollcall on the first. */

import type { InstanceSetup, Scenario, Setup, Step } from '../simulation/scenario.ts';

export type Event = {
  title: string;
  scenario: Scenario;
  /** Set if the transcript shows a bug: the name of the simulation's known failure that lists its violations. */
  knownFailure?: string;
};

const HOSTS: Readonly<Record<string, readonly string[]>> = {
  'node-1': ['dns-1', 'shop/redis', 'shop/web-1'],
  'node-2': ['backup', 'dns-2', 'shop/web-2'],
  'node-3': ['ci-runner', 'gitlab', 'shop/postgres', 'shop/web-3'],
};
const ON_SHARED_STORAGE = ['gitlab', 'web-1', 'web-2', 'web-3'];

const INSTANCES = Object.entries(HOSTS).flatMap(([member, names]) =>
  names.map((name): InstanceSetup => {
    const [id = '', project = 'default'] = name.split('/').toReversed();
    const storage = ON_SHARED_STORAGE.includes(id) ? 'remote' : 'local';
    return { id, project, member, type: 'container', storage, autostart: null, watch: true };
  }),
);

const SETUP: Setup = {
  version: 'lxd-6.10',
  access: 'viewer',
  members: 3,
  instances: INSTANCES,
  healing: false,
  runsOn: 'node-1',
  disorder: { maxDelayMs: 0, bootS: 4, haltS: 3 },
};

/** LXD 6.9 is the last release that heals. */
const WITH_HEALING: Partial<Setup> = { version: 'lxd-6', healing: true };

const event = (title: string, steps: Step[], setup: Partial<Setup> = {}): Event => ({
  title,
  scenario: { seed: 1, setup: { ...SETUP, ...setup }, steps },
});

const reboot = (member: string, forS: number, atS = 10): Step => ({ kind: 'reboot', atS, member, forS });
const powerCut = (members: string[], forS: number): Step => ({ kind: 'power-loss', atS: 10, members, forS });
const partition = (atS: number): Step => ({ kind: 'partition', atS, member: 'node-3', forS: 70 });
const restart = (member: string, atS: number, forS: number): Step => ({ kind: 'restart', atS, member, forS });

/** By the name of the transcript. */
export const EVENTS: Readonly<Record<string, Event>> = {
  'container-crash': event('A container crashes', [
    { kind: 'instance-dies', atS: 10, instance: 'redis', forS: 130 },
  ]),
  'failed-restart': event('The restart of a container fails', [
    { kind: 'command', command: 'restart', fails: true, atS: 10, instance: 'ci-runner', forS: 120 },
  ]),
  'failed-start': event('A container is stopped and rebuilt, and then fails to start', [
    {
      kind: 'change',
      change: 'rebuild',
      fails: 'early',
      atS: 10,
      instance: 'gitlab',
      stoppedS: 40,
      forS: 120,
    },
  ]),
  reboot: event('A host is rebooted', [reboot('node-2', 45)]),
  'slow-reboot': event('A host is rebooted, and one instance takes 27 s to stop', [reboot('node-3', 40)], {
    instances: INSTANCES.map((each) => (each.id === 'postgres' ? { ...each, stopS: 27 } : each)),
  }),
  'reboot-without-autostart': event(
    'A host is rebooted, and one instance lacks autostart',
    [reboot('node-2', 45), { kind: 'start', atS: 175, instance: 'dns-2' }],
    { instances: INSTANCES.map((each) => (each.id === 'dns-2' ? { ...each, autostart: false } : each)) },
  ),
  'reboot-own-host': event("Rollcall's host is rebooted", [reboot('node-1', 45)]),
  'power-cut': event('A host loses power', [powerCut(['node-3'], 90)]),
  'power-cut-own-host': event("Rollcall's host loses power", [powerCut(['node-1'], 90)]),
  'power-cut-two-hosts': event('Two hosts lose power, and return 45 s apart', [
    powerCut(['node-2'], 75),
    powerCut(['node-3'], 120),
  ]),
  partition: event('A host is partitioned', [partition(10)]),
  'daemon-down': event('One daemon stays down', [restart('node-2', 10, 180)]),
  'daemons-restart': event('All daemons restart, as in an upgrade', [
    restart('node-2', 10, 180),
    restart('node-3', 13, 174),
    restart('node-1', 16, 167),
  ]),
  upgrade: event('The members are upgraded one after another', [
    { kind: 'upgrade', atS: 10, first: 'node-3', downS: 6, pauseS: 14 },
  ]),
  'failed-evacuation': event('An evacuation fails, because an instance does not start on its target', [
    { kind: 'evacuate', atS: 10, member: 'node-3', forS: 120, fails: 'evacuation' },
  ]),
  'evacuation-and-reboot': event('A member is evacuated, rebooted and restored from the command line', [
    { kind: 'evacuate', atS: 10, member: 'node-2', forS: 150, fails: null },
    reboot('node-2', 45, 50),
  ]),
  'pool-full': event('A pool fills up', [{ kind: 'pool-fills', atS: 10, member: 'node-2', forS: 240 }]),
};

/** These are less common, and run only in `test:full`. */
export const VARIANTS: Readonly<Record<string, Event>> = {
  'reboot-start-fails': event('A host is rebooted, and the server cannot start one instance', [
    { kind: 'start-fails', atS: 5, instance: 'dns-2', forS: 170 },
    { kind: 'reboot', atS: 10, member: 'node-2', forS: 45 },
  ]),
  'power-cut-healing': event(
    'A host loses power, and the cluster heals it',
    [
      powerCut(['node-3'], 260),
      { kind: 'acknowledge', atS: 180 },
      { kind: 'restore', atS: 400, member: 'node-3' },
    ],
    WITH_HEALING,
  ),
  'forgotten-restore': event('A member is evacuated and rebooted, and nobody restores it for 18 minutes', [
    { kind: 'evacuate', atS: 10, member: 'node-2', forS: 1170, fails: null },
    reboot('node-2', 45, 50),
  ]),
  'reboot-long-threshold': event(
    'A host is rebooted, with cluster.offline_threshold=120',
    [reboot('node-2', 150)],
    { offlineThresholdS: 120 },
  ),
  'upgrade-short': event('The members are upgraded 3 s after each other', [
    { kind: 'upgrade', atS: 10, first: 'node-3', downS: 6, pauseS: 3 },
  ]),
  'upgrade-at-once': event('All members are upgraded within seconds, as the snap does it', [
    { kind: 'upgrade', atS: 10, first: 'node-3', downS: 16, pauseS: -13 },
  ]),
  'upgrade-stalled': event('One member is not upgraded for three minutes', [
    { kind: 'upgrade', atS: 10, first: 'node-3', downS: 6, pauseS: 14, holdS: 180 },
  ]),
  'upgrade-incus': event(
    'Incus is upgraded without a change of its schema',
    [{ kind: 'upgrade', atS: 10, first: 'node-3', downS: 6, pauseS: 14, holdS: 120, keepsSchema: true }],
    { version: 'incus-7', access: 'admin' },
  ),
  'power-cut-all-hosts': event('All hosts lose power', [powerCut(Object.keys(HOSTS), 180)]),
  'power-cut-staggered': event('All hosts lose power, and return one by one', [
    powerCut(['node-1'], 45),
    powerCut(['node-3'], 100),
    powerCut(['node-2'], 130),
  ]),
  'power-cut-straggler': event(
    'All hosts lose power, and the last one returns two minutes after the second',
    [powerCut(['node-1'], 45), powerCut(['node-3'], 100), powerCut(['node-2'], 220)],
  ),
  'host-dies': event('A host dies, and is removed by force', [
    powerCut(['node-3'], 90),
    { kind: 'force-remove', atS: 70, member: 'node-3' },
  ]),
  'partition-after-outage': event('A host is partitioned just after its outage has been resolved', [
    powerCut(['node-3'], 90),
    partition(135),
  ]),
  'daemons-restart-slowly': event('All daemons restart, and the last one exits 35 s after the others', [
    restart('node-2', 10, 200),
    restart('node-3', 13, 194),
    restart('node-1', 48, 155),
  ]),
  'forwarded-port': event(
    'The only port that Rollcall can reach leads to a host that is rebooted',
    [reboot('node-1', 100, 70)],
    { runsOn: undefined, gateway: 'port' },
  ),
  'load-balancer': {
    knownFailure: 'leader-lost-behind-balancer',
    ...event(
      'The leader loses power behind a load balancer',
      [{ kind: 'power-loss', atS: 70, members: ['node-1'], forS: 120 }],
      { runsOn: undefined, gateway: 'balancer' },
    ),
  },
  'healing-short': event(
    'A host that was healed returns within a minute',
    [powerCut(['node-3'], 90), { kind: 'restore', atS: 220, member: 'node-3' }],
    WITH_HEALING,
  ),
  'healing-unseen': event(
    'A host is healed while Rollcall is not running',
    [
      { kind: 'restart-rollcall', atS: 5, clean: true, forS: 200 },
      powerCut(['node-3'], 300),
      { kind: 'restore', atS: 400, member: 'node-3' },
    ],
    WITH_HEALING,
  ),
  'partition-of-leader': event(
    'The leader is partitioned, with Rollcall outside the cluster',
    [{ kind: 'partition', atS: 10, member: 'node-1', forS: 150 }],
    { runsOn: undefined },
  ),
  'switch-fails': event(
    'A switch fails for a minute, and cuts all hosts off from each other',
    Object.keys(HOSTS).map((member) => ({ kind: 'partition', atS: 10, member, forS: 60 })),
    { version: 'lxd-6' },
  ),
  'quorum-lost': event(
    'Two hosts lose power and one stays away, with Rollcall outside the cluster',
    [powerCut(['node-2'], 75), powerCut(['node-3'], 240)],
    { runsOn: undefined },
  ),
};
