import { expect, it } from 'vitest';
import type { WriteRequest } from '#core/cluster/calls.ts';
import { Action, type ActionKind, ActionRequest, type CurrentSettings } from '#core/wire/action.ts';
import { INSTANCE_OUTCOMES } from '#core/wire/instance-plan.ts';
import { pick, seededRandom } from '#sim/random.ts';
import { ALLOWED, ORIGIN_KEY, fixedIn, notOffered } from './requests.ts';
import { type StepInputs, stepsOf } from './steps.ts';

const ID = '31ad97bf-92b0-432f-b5cb-88faada719fb';
const SETTINGS: CurrentSettings = {
  roles: ['database', 'ovn-chassis'],
  failure_domain: 'default',
  description: '',
  config: { 'scheduler.instance': 'all' },
  groups: ['default'],
  etag: 'abc',
};
const EVERYTHING = {
  product: 'lxd',
  version: '6.9',
  apiExtensions: new Set([
    'clustering_evacuation',
    'clustering_evacuation_mode',
    'clustering_restore_skip_mode',
    'clustering_groups',
    'warnings',
  ]),
} as const;

/** A marker for fields that no action has. It must never appear in a request. */
const SMUGGLED = 'smuggled';

/** One path segment or query value: no separators, plain or encoded, and no dot segments. */
const NAME = String.raw`(?!\.{1,2}(?![^/?&]))(?:[A-Za-z0-9._~!'()*-]|%(?!2F|5C|25|00|0A|0D)[0-9A-F]{2})+`;
const UUID = '[0-9a-fA-F-]{36}';
/**
 * The expected method, path and allowed body fields for each action kind, written independently of the
 * implementation.
 */
type Shape = [method: WriteRequest['method'], path: string, fields: string[]];
const EXPECTED: Record<Exclude<ActionKind, 'move-back'>, Shape> = {
  evacuate: ['POST', `cluster/members/${NAME}/state`, ['action', 'mode']],
  restore: ['POST', `cluster/members/${NAME}/state`, ['action', 'mode']],
  'edit-member': [
    'PUT',
    `cluster/members/${NAME}`,
    ['roles', 'failure_domain', 'description', 'config', 'groups'],
  ],
  'rename-member': ['POST', `cluster/members/${NAME}`, ['server_name']],
  'remove-member': ['DELETE', `cluster/members/${NAME}(?:\\?force=1)?`, []],
  'add-member': ['POST', 'cluster/members', ['server_name']],
  'create-group': ['POST', 'cluster/groups', ['name', 'description', 'members']],
  'edit-group': ['PUT', `cluster/groups/${NAME}`, ['description', 'members', 'config']],
  'remove-group': ['DELETE', `cluster/groups/${NAME}`, []],
  'cancel-operation': ['DELETE', `operations/${UUID}`, []],
  'acknowledge-warning': ['PUT', `warnings/${UUID}`, ['status']],
  'delete-warning': ['DELETE', `warnings/${UUID}`, []],
  'change-instances': ['PUT', `instances/${NAME}/state\\?project=${NAME}`, ['action', 'timeout', 'force']],
  'move-instances': ['POST', `instances/${NAME}\\?project=${NAME}&target=${NAME}`, ['name', 'migration']],
};
const SET_ORIGIN: Shape = ['PATCH', `instances/${NAME}\\?project=${NAME}`, ['description', 'config']];
const MOVE_BACK: Shape[] = [EXPECTED['change-instances'], EXPECTED['move-instances'], SET_ORIGIN];
const compile = ([method, path, fields]: Shape) => ({ method, path: new RegExp(`^/1\\.0/${path}$`), fields });
const SHAPES = new Map(Object.entries(EXPECTED).map(([kind, shape]) => [kind, [compile(shape)]])).set(
  'move-back',
  MOVE_BACK.map(compile),
);
// A restore also starts the instances that a failed evacuation left stopped, and updates origins after a rename.
SHAPES.get('restore')?.push(compile(EXPECTED['change-instances']), compile(SET_ORIGIN));

const DISPLACED = { project: 'a&target=b', name: 'a?b=c', location: 'node-3', status: 'Running' };
const INPUTS: StepInputs = {
  current: SETTINGS,
  plan: INSTANCE_OUTCOMES.map((outcome) => ({
    ...DISPLACED,
    outcome,
    reason: '',
    target: null,
    eligible: [],
  })),
  instances: [
    {
      ...DISPLACED,
      description: '',
      expanded_config: {},
      config: { [ORIGIN_KEY]: 'node-1', 'user.note': SMUGGLED },
    },
  ],
};

const NAMES = [
  ...[
    'node-1',
    'web 1',
    'büro',
    'a?b=c',
    'a#b',
    'a&target=b',
    'a;b',
    "o'clock",
    '...',
    'x+y',
    '🔌',
    '__proto__',
  ],
  ...['.', '..', 'a/b', '../../instances', 'a%2Fb', '%2e%2e', 'a\\b', '\u0000', 'a\r\nX-Y: 1', '\ud800', ''],
  ...['constructor', 'x'.repeat(300)],
];
const KINDS = [...SHAPES.keys(), 'delete-everything', '__proto__', 'toString', 7];
const UUIDS = [ID, ID.toUpperCase(), `${ID}/../x`, '..', 7];
const TRUTHS = [true, true, false, false, 'true', 1, null];
const MODES = ['auto', 'stop', 'migrate', 'live-migrate', 'heal', SMUGGLED];
const CHANGES = ['start', 'stop', 'restart', 'freeze', 'unfreeze', 'delete'];

/** Generates valid, invalid and unknown action fields from a fixed seed. */
const random = seededRandom(20_261_125);
const any = <T>(of: readonly T[]) => pick(random, of);
const name = (): string => any(NAMES) ?? '';
const some = <T>(make: () => T): T[] => Array.from({ length: Math.floor(random() * 3) }, make);
/** Includes the field half of the time. */
const maybe = (field: string, value: () => unknown): object => (random() < 0.5 ? {} : { [field]: value() });

const hostileAction = (): object => ({
  ...{ kind: any(KINDS), member: name(), to: name(), group: name(), mode: any(MODES), change: any(CHANGES) },
  ...{ moveBack: any(TRUTHS), force: any(TRUTHS), operation: any(UUIDS), warning: any(UUIDS) },
  instances: some(() => ({ project: name(), name: name(), path: SMUGGLED })),
  ...maybe('description', () => any(['', 'spare parts'])),
  ...maybe('failure_domain', name),
  ...maybe('members', () => some(name)),
  ...maybe('formerNames', () => some(name)),
  ...maybe('groups', () => some(name)),
  ...maybe('roles', () => some(name)),
  ...maybe('config', () => Object.fromEntries(some(() => [name(), any([null, 'x'])]))),
  ...maybe('path', () => SMUGGLED),
  ...maybe('method', () => SMUGGLED),
  ...maybe(SMUGGLED, () => 1),
});

const ROWS = Object.entries(ALLOWED).map(([title, row]) => {
  const path = row.path.replace('?', String.raw`\?`).replaceAll('*', NAME);
  return { ...row, title, path: new RegExp(`^/1\\.0/${path}$`) };
});
/** The titles of the table rows that match a request. */
const rowsOf = ({ method, path, json }: WriteRequest): string[] =>
  ROWS.flatMap((row) =>
    row.method === method && row.path.test(path) && row.body.safeParse(json).success ? [row.title] : [],
  );

function expectOnlyAllowedRequests(inputs: number): void {
  const sent = new Set<string>();
  const used = new Set<string>();
  for (let asked = 0; asked < inputs; asked += 1) {
    // Round-trip through JSON, like a real request.
    const json = JSON.stringify({ id: ID, action: hostileAction() });
    const request = ActionRequest.safeParse(JSON.parse(json));
    if (!request.success || notOffered(request.data.action, EVERYTHING) !== null) continue;
    const { action } = request.data;
    for (const order of stepsOf(action, { ...INPUTS, restoreFirst: random() < 0.5 })) {
      const body = JSON.stringify(order.json ?? {});
      const { pathname, search, hash } = new URL(order.path, 'https://node-1:8443');
      const rows = rowsOf(order);
      for (const row of rows) used.add(row);
      const isRight =
        rows.length === 1 &&
        SHAPES.get(action.kind)?.some(
          ({ method, path, fields }) =>
            order.method === method &&
            path.test(order.path) &&
            Object.keys(order.json ?? {}).every((field) => fields.includes(field)),
        ) === true &&
        // URL normalization must not change the path.
        pathname + search + hash === order.path &&
        !body.includes(SMUGGLED);
      if (!isRight) throw new Error(`${json} became ${order.method} ${order.path} ${body}`);
    }
    sent.add(action.kind);
  }
  expect([...sent].toSorted()).toEqual([...SHAPES.keys()].toSorted());
  expect([...used].toSorted()).toEqual(Object.keys(ALLOWED).toSorted());
}

it('sends only allowlisted requests for 10,000 random inputs', () => expectOnlyAllowedRequests(10_000));

it('sends only allowlisted requests for 100,000 random inputs', { tags: 'slow' }, () =>
  expectOnlyAllowedRequests(100_000),
);

it('preserves unedited member fields and cluster-assigned roles', () => {
  const action = Action.parse({
    kind: 'edit-member',
    member: 'node-1',
    roles: ['event-hub'],
    config: { 'scheduler.instance': null, 'user.rack': '7' },
  });
  expect(stepsOf(action, { current: SETTINGS })).toEqual([
    {
      method: 'PUT',
      path: '/1.0/cluster/members/node-1',
      etag: 'abc',
      json: {
        roles: ['database', 'event-hub'],
        failure_domain: 'default',
        description: '',
        config: { 'user.rack': '7' },
        groups: ['default'],
      },
    },
  ]);
});

it('offers supported actions and explains unsupported ones', () => {
  const old = {
    product: 'lxd',
    version: '5.0.2',
    apiExtensions: new Set(['clustering_evacuation']),
  } as const;
  const offered = (action: object) => notOffered(Action.parse(action), old);
  expect(offered({ kind: 'evacuate', member: 'node-1', mode: 'auto' })).toBe(null);
  expect(offered({ kind: 'evacuate', member: 'node-1', mode: 'stop' })).toBe(
    'LXD 5.0.2 cannot override the evacuation mode of instances.',
  );
  expect(offered({ kind: 'restore', member: 'node-1', moveBack: false })).toBe(
    'LXD 5.0.2 cannot restore a member without moving instances back.',
  );
  const fixed = (action: object, server: Parameters<typeof fixedIn>[1]) =>
    fixedIn(Action.parse(action), server);
  const evacuate = { kind: 'evacuate', member: 'node-1', mode: 'auto' };
  expect([fixed(evacuate, old), fixed(evacuate, EVERYTHING)]).toEqual([['mode'], []]);
  const restore = { kind: 'restore', member: 'node-1', moveBack: true };
  expect([fixed(restore, old), fixed(restore, EVERYTHING)]).toEqual([['moveBack'], []]);
});

it('offers restore without instances on Incus 7, which has no API extension for it', () => {
  const restore: Action = { kind: 'restore', member: 'node-1', moveBack: false };
  const incus = { product: 'incus', apiExtensions: new Set(['clustering_evacuation']) } as const;
  expect(notOffered(restore, { ...incus, version: '7.0.2' })).toBe(null);
  expect(fixedIn(restore, { ...incus, version: '7.0.2' })).toEqual([]);
  expect(fixedIn(restore, { ...incus, version: '6.0.4' })).toEqual(['moveBack']);
});

it('preserves the fields of a group that the edit does not name', () => {
  const current = {
    etag: 'abc',
    description: '',
    members: ['node-1', 'node-2'],
    config: { 'user.rack': '7' },
  };
  expect(stepsOf({ kind: 'edit-group', group: 'gpu', description: 'Graphics' }, { current })).toEqual([
    {
      method: 'PUT',
      path: '/1.0/cluster/groups/gpu',
      etag: 'abc',
      json: { description: 'Graphics', members: current.members, config: current.config },
    },
  ]);
});
