import { describe, expect, it } from 'vitest';
import { isWorse } from '#core/domain/placement/risks.ts';
import {
  GIB,
  SERVERS,
  type ServerName,
  instance,
  member,
  stateOf,
} from '#core/domain/placement/testing/state.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import {
  NOW_MS,
  evacuated,
  offline,
  online,
  snapshotOf,
  threeHealthy,
} from '#core/domain/testing/snapshots.ts';
import type { Action } from '#core/wire/action.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { OwnHost } from '#core/wire/own-host.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { assess } from './assess.ts';
import type { Context } from './findings.ts';

const EVACUATE = { kind: 'evacuate', member: 'node-3', mode: 'auto' } as const;
const RESTORE = { kind: 'restore', member: 'node-3', moveBack: true } as const;
const REMOVE = { kind: 'remove-member', member: 'node-3', force: false } as const;
const WEB = [{ project: 'default', name: 'web' }];
const STOP: Action = { kind: 'change-instances', change: 'stop', force: false, instances: WEB };
const MOVE: Action = { kind: 'move-instances', to: 'node-1', instances: WEB };

type Scene = Partial<Omit<Context, 'server'>> & {
  server?: ServerName;
  members?: Member[];
  instances?: PlacementInstance[];
};

function assessIn(
  action: Action,
  { server = 'LXD 5.21', members = threeHealthy(), instances = [], ...rest }: Scene = {},
) {
  const apiExtensions = new Set(server === 'LXD 6.9' ? ['clustering_evacuation_force'] : []);
  return assess(action, {
    snapshot: snapshotOf({ members }),
    server: {
      ...SERVERS[server],
      serverName: 'node-1',
      clustered: true,
      apiExtensions,
      facts: serverFacts(),
    },
    state: stateOf(server, instances, {
      members: members.map(({ server_name, status }) => member(server_name, { status })),
    }),
    visibility: 'all',
    operations: [],
    volumes: [],
    nowMs: NOW_MS,
    ...rest,
  });
}
const previewIn = (action: Action, scene?: Scene) => assessIn(action, scene).preview;
const lossesIn = (action: Action, scene?: Scene) =>
  previewIn(action, scene)
    .effects.flatMap(({ weight, text }) => (weight === 'loss' ? text : []))
    .join(' ');

const running = (description: string, location: string, subjects: string[] = []): Operation => ({
  id: 'op',
  class: 'task',
  description,
  status: 'Running',
  status_code: 103,
  location,
  may_cancel: false,
  err: '',
  createdAtMs: NOW_MS,
  updatedAtMs: NOW_MS,
  progress: null,
  subjects,
  requestor: null,
});

describe('an evacuation', () => {
  it('needs no typed confirmation if every instance keeps running', () => {
    expect(previewIn(EVACUATE, { instances: [instance('web')] })).toMatchObject({
      refusal: null,
      toType: null,
      instances: [{ name: 'web', outcome: 'restarts', target: null, eligible: ['node-1', 'node-2'] }],
    });
  });

  it('warns about an unavailable network on a possible target', () => {
    const since = { atMs: NOW_MS, witnessed: true };
    const unavailable = [{ kind: 'network' as const, name: 'lan', since, instances: null }];
    const members = threeHealthy().with(1, online('node-2', undefined, { unavailable }));
    expect(previewIn(EVACUATE, { members, instances: [instance('web')] }).effects).toContainEqual(
      expect.objectContaining({
        weight: 'warning',
        text: expect.stringContaining('lan is unavailable on node-2'),
      }),
    );
  });

  it('lists the worst outcome first and names the project of a duplicate name', () => {
    const instances = [
      instance('db'),
      instance('db', { project: 'live', config: { 'cluster.evacuate': 'stop' } }),
    ];
    const preview = previewIn(EVACUATE, { instances });
    expect(preview.instances.map(({ project, outcome }) => [project, outcome])).toEqual([
      ['live', 'stops'],
      ['default', 'restarts'],
    ]);
    expect(preview.effects.filter(({ summary }) => summary).map(({ text }) => text.split(' ')[0])).toEqual([
      'live/db',
      'default/db',
    ]);
    expect(preview.toType).toBe('node-3');
  });

  it('is blocked if it would crash the daemon, with the instances and the remedy', () => {
    const files = instance('files', {
      project: 'shop',
      devices: { data: { type: 'disk', path: '/data', source: '/srv' } },
    });
    const { blocker, preview } = assessIn(
      { ...EVACUATE, mode: 'stop' },
      { instances: [files, instance('web')] },
    );
    expect(blocker).toBe('daemon-crash');
    expect(preview.refusal).toContain('lxc config set files cluster.evacuate=stop --project shop');
    expect(preview.instances.map(({ name }) => name)).toEqual(['files']);
  });

  it.each([
    ['LXD 5.21', 'unreadable', 'daemon-crash', null],
    ['LXD 5.21', 'partial', null, 'node-3'],
    ['LXD 6.9', 'unreadable', null, 'node-3'],
  ] as const)('on %s with %s instances has the blocker %s', (server, visibility, blocker, toType) => {
    expect(assessIn(EVACUATE, { server, visibility })).toMatchObject({ blocker, preview: { toType } });
  });

  it.each([
    ['LXD 5.21', 'goes back to Online'],
    ['LXD 6.9', 'stays Evacuated'],
  ] as const)('on %s says where it fails and what state that leaves', (server, status) => {
    const instances = [instance('api'), instance('runner', { ephemeral: true }), instance('web')];
    expect(lossesIn(EVACUATE, { server, instances })).toContain(
      `will fail at runner. node-3 ${status}, with web still running on it.`,
    );
  });

  it.each<[string, ServerName, Member[]]>([
    ['another voter is dead', 'LXD 5.21', [online('node-1'), offline('node-2'), online('node-3')]],
    ['another voter is dead', 'LXD 6.9', [online('node-1'), offline('node-2'), online('node-3')]],
    ['another voter is evacuated', 'LXD 5.21', [online('node-1'), evacuated('node-2'), online('node-3')]],
    [
      'one voter would remain',
      'LXD 6.9',
      [online('node-1'), evacuated('node-2', undefined, { roles: [] }), online('node-3')],
    ],
    ['it is the only member', 'LXD 5.21', [online('node-3')]],
  ])('needs typed confirmation if %s on %s', (_situation, server, members) => {
    expect(previewIn(EVACUATE, { server, members })).toMatchObject({ refusal: null, toType: 'node-3' });
    expect(lossesIn(EVACUATE, { server, members })).toMatch(/voter|database/);
  });

  it('counts the standby that takes over the vote on LXD 6.9', () => {
    const members = [...threeHealthy(), online('node-4', ['database-standby'])];
    expect(previewIn(EVACUATE, { server: 'LXD 6.9', members }).risks).toEqual({});
  });

  it('is refused in the mode refresh-migrate if the server lacks it', () => {
    const action = { kind: 'evacuate', member: 'node-3', mode: 'refresh-migrate' } as const;
    expect(previewIn(action, { server: 'LXD 6.9' }).refusal).toContain('does not support');
  });

  it('of the last voter is rejected by LXD 6.9 only', () => {
    const members = [
      evacuated('node-1', undefined, { roles: [] }),
      evacuated('node-2', undefined, { roles: [] }),
      online('node-3'),
    ];
    expect(previewIn(EVACUATE, { server: 'LXD 6.9', members }).refusal).toContain('last voter');
    expect(previewIn(EVACUATE, { server: 'LXD 5.21', members }).refusal).toBe(null);
  });

  it('can be retried on a member that was left Evacuated', () => {
    const scene = {
      members: [online('node-1'), online('node-2'), evacuated('node-3')],
      instances: [instance('web')],
    };
    expect(previewIn({ ...EVACUATE, retry: true }, scene)).toMatchObject({
      refusal: null,
      instances: [{ outcome: 'restarts' }],
    });
  });
});

it.each<[Action, Member[], string]>([
  [EVACUATE, [online('node-1'), offline('node-3')], 'is down'],
  [EVACUATE, [online('node-1'), evacuated('node-3')], 'already evacuated'],
  [EVACUATE, [online('node-1')], 'no member node-3'],
  [RESTORE, threeHealthy(), 'not evacuated'],
  [
    RESTORE,
    [online('node-1'), evacuated('node-3', undefined, { probe: offline('node-3').probe })],
    'is down',
  ],
  [{ kind: 'move-back', member: 'node-3' }, [online('node-1'), evacuated('node-3')], 'Restore it instead'],
  [MOVE, [evacuated('node-1'), online('node-3')], 'node-1 is Evacuated'],
])('rejects %j if it cannot succeed: %#', (action, members, reason) => {
  expect(
    previewIn(action, { members, instances: [instance('web', { status: 'Stopped' })] }).refusal,
  ).toContain(reason);
});

describe('an operation of another client', () => {
  const instances = [instance('web')];

  it.each([RESTORE, EVACUATE, REMOVE, STOP])('that evacuates the member blocks $kind', (action) => {
    expect(
      assessIn(action, { instances, operations: [running('Evacuating cluster member', 'node-3')] }).blocker,
    ).toBe('busy');
  });

  it('that has finished blocks nothing', () => {
    const operations = [{ ...running('Restoring cluster member', 'node-3'), status_code: 200 }];
    expect(assessIn(EVACUATE, { operations }).blocker).toBe(null);
  });

  it('that evacuates another member is a refusal on LXD 6.9 and a warning elsewhere', () => {
    const operations = [running('Evacuating cluster member', 'node-2')];
    expect(previewIn(EVACUATE, { server: 'LXD 6.9', operations }).refusal).toContain('node-2');
    expect(previewIn(EVACUATE, { operations }).risks).toHaveProperty(['maintenance node-2']);
  });

  it.each([
    ['LXD 5.21', 'Evacuating', 'evacuate', false],
    ['LXD 6.9', 'Evacuating', 'evacuate', true],
    ['LXD 6.9', 'Evacuating', 'restore', false],
    ['LXD 6.9', 'Restoring', 'evacuate', false],
    ['LXD 6.9', 'Restoring', 'restore', false],
    ['LXD 6.10', 'Evacuating', 'evacuate', true],
    ['LXD 6.10', 'Evacuating', 'restore', true],
    ['LXD 6.10', 'Restoring', 'evacuate', true],
    ['LXD 6.10', 'Restoring', 'restore', true],
  ] as const)('on %s, %s another member blocks the action to %s: %s', (server, work, kind, isBlocked) => {
    const operations = [running(`${work} cluster member`, 'node-2')];
    const members = [online('node-1'), online('node-2'), (kind === 'restore' ? evacuated : online)('node-3')];
    expect(assessIn(kind === 'restore' ? RESTORE : EVACUATE, { server, members, operations })).toMatchObject(
      isBlocked
        ? { blocker: 'busy', preview: { refusal: expect.stringContaining('node-2') } }
        : { blocker: null, preview: { refusal: null } },
    );
  });

  it.each([
    ['Backing up instance', true],
    ['Executing command', false],
  ])('"%s" on an affected instance is a risk: %s', (description, isRisk) => {
    const operations = [running(description, 'node-3', ['/1.0/instances/web'])];
    expect('operation op' in previewIn(STOP, { instances, operations }).risks).toBe(isRisk);
  });
});

describe('removing a member', () => {
  it('by force lists the instances and custom volumes that are lost', () => {
    const scene = { instances: [instance('web')], volumes: ['uploads (pool local)'] };
    expect(previewIn({ ...REMOVE, force: true }, scene)).toMatchObject({
      toType: 'node-3',
      instances: [{ name: 'web', outcome: 'deleted' }],
    });
    expect(lossesIn({ ...REMOVE, force: true }, scene)).toContain('uploads (pool local)');
  });

  it.each([false, true])('refers to microcloud remove on LXD, but not on Incus (force: %s)', (force) => {
    const textOn = (server: ServerName): string =>
      previewIn({ ...REMOVE, force }, { server })
        .effects.map(({ text }) => text)
        .join(' ');
    expect(textOn('LXD 5.21')).toContain('microcloud remove');
    expect(textOn('Incus 7')).not.toContain('microcloud');
  });

  it('without force is refused while it has custom volumes', () => {
    expect(previewIn(REMOVE, { volumes: ['uploads (pool local)'] }).refusal).toContain('uploads');
  });

  it('warns when no voter may fail afterwards, and when quorum is lost', () => {
    expect(previewIn(REMOVE).risks['quorum']).toBe(1);
    expect(lossesIn(REMOVE, { members: [online('node-1'), offline('node-2'), online('node-3')] })).toContain(
      'Quorum is lost',
    );
  });
});

describe('an action on instances', () => {
  it.each([
    [false, 'stops'],
    [true, 'deleted'],
  ])('that stops one needs typed confirmation (ephemeral: %s)', (ephemeral, outcome) => {
    expect(previewIn(STOP, { instances: [instance('web', { ephemeral })] })).toMatchObject({
      toType: 'web',
      instances: [{ outcome }],
    });
  });

  it('that restarts an ephemeral one does not delete it', () => {
    const preview = previewIn(
      { ...STOP, change: 'restart' },
      { instances: [instance('web', { ephemeral: true })] },
    );
    expect(preview).toMatchObject({ toType: null, instances: [{ outcome: 'restarts' }] });
  });

  it('that moves one off an offline member warns that it may still be running', () => {
    const scene = {
      members: [online('node-1'), online('node-2'), offline('node-3')],
      instances: [instance('web', { status: 'Error' })],
    };
    expect(lossesIn(MOVE, scene)).toContain('may still be running on node-3');
  });

  it('that starts one on an evacuated member fails', () => {
    const scene = {
      members: [online('node-1'), evacuated('node-3')],
      instances: [instance('web', { status: 'Stopped' })],
    };
    expect(previewIn({ ...STOP, change: 'start' }, scene).instances).toMatchObject([{ outcome: 'fails' }]);
  });
});

describe('compared with an accepted preview', () => {
  const risksIn = (scene: Scene) => previewIn(EVACUATE, scene).risks;
  const accepted = risksIn({ instances: [instance('web')] });

  it.each<[string, Scene, boolean]>([
    ['no change', { instances: [instance('web')] }, false],
    ['an instance that is gone', {}, false],
    [
      'a new stopped instance',
      { instances: [instance('web'), instance('new', { status: 'Stopped' })] },
      false,
    ],
    ['a new running instance', { instances: [instance('web'), instance('new')] }, true],
    ['a worse outcome', { instances: [instance('web', { config: { 'cluster.evacuate': 'stop' } })] }, true],
    ['too little memory', { instances: [instance('web', { memoryUsageBytes: 60 * GIB })] }, true],
    ['a dead voter', { members: [online('node-1'), offline('node-2'), online('node-3')] }, true],
  ])('%s is worse: %#', (_change, scene, expected) => {
    expect(isWorse(risksIn(scene), accepted)).toBe(expected);
  });
});

describe('obstacles to a later restore', () => {
  const backups = ['nightly'];

  it.each([
    ['LXD 5.0', /deletes the stored backups of db \(nightly\)/],
    ['LXD 5.21', /restore will fail at db.*nightly/],
    ['Incus 7', /restore will fail at db.*nightly/],
  ] as const)('an evacuation on %s names a stored backup', (server, text) => {
    expect(lossesIn(EVACUATE, { server, instances: [instance('db', { backups })] })).toMatch(text);
  });

  it('ignores the backup of an instance that stops in place', () => {
    const instances = [instance('db', { backups, config: { 'cluster.evacuate': 'stop' } })];
    expect(lossesIn(EVACUATE, { instances })).not.toContain('backup');
  });

  it('treats unreadable backups as a risk', () => {
    expect(
      previewIn(EVACUATE, { instances: [instance('db', { backups: 'unreadable' })] }).risks,
    ).toHaveProperty('limit backups');
  });

  it('predicts that a stored backup fails a move', () => {
    const instances = [instance('web', { backups, status: 'Stopped' })];
    expect(previewIn(MOVE, { instances }).instances).toMatchObject([{ outcome: 'fails' }]);
  });

  it('warns about a Ready instance, but not a frozen one, which the evacuation restarts', () => {
    const instances = [instance('app', { status: 'Ready' }), instance('paused', { status: 'Frozen' })];
    const { effects } = previewIn(EVACUATE, { server: 'Incus 6', instances });
    expect(effects.filter(({ text }) => text.includes('later restore'))).toEqual([
      { weight: 'warning', text: expect.stringContaining('may fail at app.') },
    ]);
  });
});

it('quotes the project in the command that prevents a crash', () => {
  const devices = { share: { type: 'disk', source: '/srv', path: '/mnt' } };
  expect(
    previewIn(EVACUATE, { instances: [instance('files', { project: 'r&d', devices })] }).refusal,
  ).toMatch(/--project 'r&d'$/);
});

describe('the effect on Rollcall itself', () => {
  const healthy = snapshotOf({ members: threeHealthy() });
  const hostedBy = (ownHost: OwnHost) => ({ ...healthy, cluster: { ...healthy.cluster, ownHost } });
  const snapshot = hostedBy({ member: 'node-3', instance: { project: 'default', name: 'web' } });
  const devices = { page: { type: 'proxy' } };
  const bound = instance('web', { devices });
  const movable = instance('web', { devices, config: { 'cluster.evacuate': 'migrate' } });
  const moved = instance('web', { config: { 'volatile.evacuate.origin': 'node-1' } });

  it('warns only about the member that hosts Rollcall', () => {
    expect(assessIn(EVACUATE, { snapshot: hostedBy({ member: 'node-3' }) }).ownHost?.weight).toBe('warning');
    expect(assessIn(EVACUATE, { snapshot: hostedBy({ member: 'node-1' }) }).ownHost).toBeUndefined();
  });

  it.each<[Action, string, PlacementInstance]>([
    [EVACUATE, 'lxc config set web cluster.evacuate=migrate --project default', bound],
    [{ ...EVACUATE, mode: 'stop' }, 'Choose another mode', movable],
    [STOP, 'lxc start web --project default', movable],
    [{ ...STOP, change: 'freeze' }, 'lxc start web --project default', movable],
    [{ kind: 'move-back', member: 'node-1' }, 'Move it from a terminal', moved],
  ])('reports that %j stops Rollcall, with the fix', (action, fix, own) => {
    expect(lossesIn(action, { snapshot, instances: [own] })).toContain(fix);
  });

  it('only warns if the instance moves', () => {
    expect(assessIn(EVACUATE, { snapshot, instances: [movable] }).ownHost?.weight).toBe('warning');
  });

  it('ignores an instance with the same name in another project', () => {
    const instances = [{ ...bound, project: 'shop' }];
    expect(assessIn(EVACUATE, { snapshot, instances }).ownHost).toBeUndefined();
  });
});

it('starts a returning instance only if the evacuation left it stopped', () => {
  const away = (name: string, power: string) =>
    instance(name, {
      location: 'node-1',
      status: 'Stopped',
      config: { 'volatile.evacuate.origin': 'node-3', 'volatile.last_state.power': power },
    });
  const members = [online('node-1'), online('node-2'), evacuated('node-3')];
  const problem = {
    project: 'default',
    name: 'web',
    kind: 'stopped',
    member: 'node-1',
    since: { atMs: NOW_MS, witnessed: true },
    watched: true,
    cause: { kind: 'evacuate', member: 'node-3', failed: true },
  } as const;
  const { instances } = previewIn(RESTORE, {
    members,
    instances: [away('web', 'STOPPED'), away('no-autostart', 'RUNNING')],
    snapshot: { ...snapshotOf({ members }), instanceProblems: [problem] },
  });
  expect(Object.fromEntries(instances.map(({ name, outcome }) => [name, outcome]))).toEqual({
    web: 'starts',
    'no-autostart': 'moves-stopped',
  });
});
