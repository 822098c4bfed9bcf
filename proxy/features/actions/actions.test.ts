// Tests the full app against a simulated cluster. See e2e/contract for real clusters.

import { randomUUID } from 'node:crypto';
import { beforeEach, describe, expect, it } from 'vitest';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import type { Config } from '#core/config/config.ts';
import { type Action, type ActionRun, ActionStarted, ActionsResponse } from '#core/wire/action.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { EventsResponse } from '#core/wire/history.ts';
import type { SimOptions } from '#sim/sim.ts';
import { type HoldableClock, holdableClock } from '#sim/testing/holdable-clock.ts';
import {
  BASE,
  EVACUATE,
  HEADERS,
  RESTORE,
  begin,
  carryOut,
  ended,
  listActions,
  post,
  previewOf,
  serve,
  service,
  sim,
  snapshot,
  start,
  startCluster,
  statusOf,
  useHarness,
  writes,
} from '#testing/actions-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

const MOVE_ALL: Action = { ...EVACUATE, mode: 'migrate' };

/** Trusted header authentication, as behind a reverse proxy. */
const NAMED: Config['access'] = {
  sessions: { idleMs: 3_600_000, longestMs: 3_600_000 },
  accounts: [],
  oidc: null,
  header: {
    name: 'x-user',
    groups: null,
    from: ['127.0.0.1'],
    operators: ['ana', 'carl'],
    operatorGroups: [],
    viewers: ['ben'],
    viewerGroups: [],
    everyone: false,
  },
};
const PASSWORD = 'correct horse';
const LEA = { name: 'lea', password: cheapHash(PASSWORD), role: 'operator' } as const;
const as = (name: string) => ({ ...HEADERS, 'x-user': name });

useHarness();

describe.each(['lxd-5.0', 'lxd-5.21', 'lxd-6', 'incus-6', 'incus-7'] as const)(
  'on the simulated %s',
  (version) => {
    const tags = version === 'lxd-5.21' ? [] : ['slow'];
    it('evacuates and restores a member, and publishes and records both actions', { tags }, async () => {
      await start({ version, speed: 10, instances: 36 });
      const answer = await begin(EVACUATE);
      expect(answer.statusCode).toBe(202);
      const begun = ActionStarted.parse(answer.json());
      expect(begun).toMatchObject({ state: 'running', action: EVACUATE, by: null, joinToken: null });
      expect((await snapshot()).actions).toMatchObject([{ id: begun.id }]);
      const evacuated = await ended(begun.id);
      expect(evacuated).toMatchObject({ state: 'done', message: null });
      expect(evacuated.progress?.total).toBeGreaterThan(0);
      expect(evacuated.progress?.done).toBe(evacuated.progress?.total);
      const { moved = 0, stopped = 0 } = evacuated.instances ?? {};
      expect([moved > 0, moved + stopped]).toEqual([true, evacuated.progress?.total]);
      await waitFor(async () => expect(await statusOf('node-2')).toBe('Evacuated'));
      const restored = await carryOut(RESTORE);
      expect(restored).toMatchObject({ state: 'done', instances: { moved, started: stopped } });
      await waitFor(async () => expect(await statusOf('node-2')).toBe('Online'));
      expect(await writes()).toEqual(Array(2).fill('POST /1.0/cluster/members/node-2/state'));

      await waitFor(async () => {
        const events = await service.app.inject('/api/clusters/prod/events?kind=action');
        const what = EventsResponse.parse(events.json()).events.map(
          (each) => each.kind === 'action' && each.action,
        );
        expect(what).toMatchObject([
          { verb: 'restore', what: 'node-2', state: 'done' },
          { verb: 'evacuate', what: 'node-2', state: 'done', instances: evacuated.instances },
        ]);
      });
      const audit = AuditResponse.parse((await service.app.inject('/api/audit')).json());
      const [first, second] = [begun.id.slice(0, 8), restored.id.slice(0, 8)];
      expect(audit.entries.map(({ kind, detail, address }) => `${kind} ${detail} ${address}`)).toEqual([
        `action-ended ${second} prod: restore node-2: done 127.0.0.1`,
        `action-begun ${second} prod: restore node-2 127.0.0.1`,
        `action-ended ${first} prod: evacuate node-2: done 127.0.0.1`,
        `action-begun ${first} prod: evacuate node-2 127.0.0.1`,
      ]);
      const report = await service.app.inject('/api/clusters/prod/export?format=md');
      expect(report.payload).toMatch(
        /(?:From|At) [\d:]{8}[^,]*, an operator evacuated node-2: \d+ instances? moved[^.]*\. (?:From|At) [^,]+, an operator restored node-2/,
      );
    });
  },
);

it('warns of a removal on LXD 6.10 only once the server says that it is a MicroCloud', async () => {
  await start({ version: 'lxd-6.10', instances: 0 });
  const mentions = async () =>
    (await previewOf({ kind: 'remove-member', member: 'node-2', force: false })).effects.filter(({ text }) =>
      text.includes('MicroCloud'),
    );
  expect(await mentions()).toEqual([]);
  await sim.control.setServerConfig({ 'user.microcloud': '3.1' });
  expect(await mentions()).toEqual([
    { weight: 'warning', text: expect.stringContaining('microcloud remove') },
  ]);
});

it('starts an action once for repeated requests', async () => {
  await start();
  const id = randomUUID();
  const answers = await Promise.all([begin(EVACUATE, id), begin(EVACUATE, id), begin(EVACUATE, id)]);
  expect(answers.map((answer) => [answer.statusCode, answer.json().id])).toEqual(
    answers.map(() => [202, id]),
  );
  const other = await begin(EVACUATE);
  expect([other.statusCode, other.json().message]).toEqual([409, 'An operator is evacuating node-2.']);
  expect((await begin(RESTORE, id)).json().code).toBe('id-taken');
  await ended(id);
  expect((await begin(EVACUATE, id)).json()).toMatchObject({ id, state: 'done' });
  expect(await writes()).toHaveLength(1);
});

it("reports the server's error message and does not retry", async () => {
  await start();
  expect(await carryOut(RESTORE)).toMatchObject({
    state: 'failed',
    message: 'Cluster member is already restored',
  });
  expect(await writes()).toHaveLength(1);
});

describe('while an action runs', { tags: 'slow' }, () => {
  /** The duration of an evacuation at this speed. Tests pause the clock to act in the middle of one. */
  const EVACUATION_MS = 300;
  let clock: HoldableClock;
  let held: SimOptions;
  beforeEach(() => {
    clock = holdableClock();
    held = { members: 3, speed: 10, instances: 0, clock };
  });
  const NAMES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  const createRunning = async (names: readonly string[]): Promise<void> => {
    for (const name of names) {
      await sim.control.createInstance({ name, member: 'node-2' });
      await sim.control.startInstance({ name });
    }
  };
  const underWay = async (id: string): Promise<ActionRun> =>
    waitFor(async () => {
      const run = (await listActions()).runs.find((each) => each.id === id);
      if (run?.state !== 'running' || run.progress === null || run.progress.done === 0)
        throw new Error(`${id} is not in the middle`);
      return run;
    });

  it.each(['lxd-5.21', 'lxd-6', 'incus-7'] as const)(
    '%s reports the moving instance and its target',
    async (version) => {
      await startCluster({ ...held, version });
      await serve(undefined, null, sim.admin);
      await createRunning(NAMES);
      clock.hold();
      const { id } = (await begin(MOVE_ALL)).json();
      clock.pass(EVACUATION_MS / 2);
      const moving = await waitFor(async () => {
        const run = (await snapshot()).actions?.find((each) => each.id === id);
        if (!run?.moving) throw new Error('no instance is moving');
        return run.moving;
      });
      expect(NAMES).toContain(moving.instance);
      expect(['node-1', 'node-3']).toContain(moving.to);
      clock.pass(EVACUATION_MS);
      expect(await ended(id)).toMatchObject({
        moving: null,
        instances: { moved: 8, stopped: 0, started: 0 },
      });
    },
  );

  it('a member crash fails the evacuation, with partial progress reported', async () => {
    await start(held);
    await createRunning(NAMES);
    clock.hold();
    const { id } = (await begin(MOVE_ALL)).json();
    clock.pass(EVACUATION_MS / 2);
    await underWay(id);
    await sim.control.kill('node-2');
    clock.go();
    const run = await ended(id);
    const elsewhere = (await sim.control.instances()).filter(({ member }) => member !== 'node-2').length;
    expect(elsewhere).toBeLessThan(8);
    expect(run).toMatchObject({
      state: 'failed',
      message: 'node-2 went down before the operation completed.',
      instances: { moved: elsewhere, stopped: 0 },
      progress: { done: elsewhere, total: 8 },
    });
    expect(await writes()).toHaveLength(1);
  });

  it('instances that stopped before a member crash still count as done', async () => {
    await start({ ...held, instances: 36 });
    clock.hold();
    const { id } = (await begin({ ...MOVE_ALL, mode: 'auto' })).json();
    clock.pass(EVACUATION_MS * 0.8);
    const done = await waitFor(async () => {
      const { progress } = await underWay(id);
      expect(progress?.done).toBeGreaterThan(5);
      return progress?.done ?? 0;
    });
    await sim.control.kill('node-2');
    clock.go();
    const run = await ended(id);
    expect(run.state).toBe('failed');
    expect(run.progress?.done).toBeGreaterThanOrEqual(done);
    expect(run.instances?.stopped).toBeGreaterThan(0);
  });

  it('progress is polled in small batches of affected instances', async () => {
    await startCluster(held);
    // This certificate can read all instances, but they are polled infrequently.
    await serve(undefined, null, sim.restrictedWithProjects);
    const many = Array.from({ length: 30 }, (_, index) => `many-${index}`);
    for (const name of many) await sim.control.createInstance({ name, member: 'node-2' });
    await sim.control.createInstance({ name: 'elsewhere', member: 'node-1' });
    clock.hold();
    const { id } = (await begin(MOVE_ALL)).json();
    for (const moved of [7, 15, 23]) {
      clock.pass(EVACUATION_MS / 4);
      await waitFor(async () => expect((await underWay(id)).progress).toEqual({ done: moved, total: 30 }));
    }
    clock.pass(EVACUATION_MS);
    expect(await ended(id)).toMatchObject({
      state: 'done',
      progress: { done: 30, total: 30 },
      instances: { moved: 30 },
    });
    const paths = (await sim.control.requests()).flatMap(({ trust, path }) =>
      trust === 'admin' ? [path] : [],
    );
    const looks = paths.filter((path) => path.startsWith('/1.0/operations/')).length;
    // The requests before the operation starts belong to the preview.
    const asked = paths
      .slice(paths.findIndex((path) => path.startsWith('/1.0/operations/')))
      .filter((path) => path.startsWith('/1.0/instances/'));
    expect(asked.length).toBeLessThanOrEqual(10 * looks);
    expect(paths.filter((path) => path.startsWith('/1.0/instances/') && !path.includes('/many-'))).toEqual(
      [],
    );
    expect(paths.filter((path) => path.startsWith('/1.0/instances?'))).toHaveLength(2);
  });

  it('progress tracking survives a restart of Rollcall', async () => {
    await start(held);
    await createRunning(NAMES);
    clock.hold();
    const { id } = (await begin(MOVE_ALL)).json();
    clock.pass(EVACUATION_MS / 2);
    await service.close();
    await serve();
    expect((await underWay(id)).progress).toMatchObject({ total: 8 });
    clock.pass(EVACUATION_MS);
    expect(await ended(id)).toMatchObject({ state: 'done', instances: { moved: 8 } });
    expect(await writes()).toHaveLength(1);
  });

  it('an unobserved result is inferred from the current state if possible', async () => {
    await start({ speed: 5, instances: 0 });
    await createRunning(['a', 'b']);
    const unseen = async (action: Action, isOver: () => Promise<boolean>): Promise<ActionRun> => {
      const { id } = (await begin(action)).json();
      await service.close();
      await waitFor(async () => expect(await isOver()).toBe(true));
      // A restarted member no longer lists its earlier operations.
      await sim.control.kill('node-2');
      await sim.control.start('node-2');
      await serve();
      return ended(id);
    };
    const instances = [{ project: 'default', name: 'a' }];
    const change = { kind: 'change-instances', instances, force: false } as const;
    const statusOfA = async () => (await sim.control.instances()).find(({ name }) => name === 'a')?.status;
    expect(
      await unseen({ ...change, change: 'stop' }, async () => (await statusOfA()) === 'Stopped'),
    ).toMatchObject({ state: 'done', message: null });
    expect(await unseen({ ...change, change: 'start' }, async () => true)).toMatchObject({ state: 'failed' });
    expect(
      await unseen(MOVE_ALL, async () =>
        (await sim.control.instances()).every(({ member }) => member !== 'node-2'),
      ),
    ).toMatchObject({ state: 'done', instances: { moved: 2 } });
    expect(await unseen(RESTORE, async () => true)).toMatchObject({ state: 'failed' });
    const moveBack: Action = { kind: 'move-back', member: 'node-2' };
    await waitFor(async () => expect(await carryOut(moveBack)).toMatchObject({ state: 'done' }));
    expect(await unseen({ ...change, change: 'restart' }, async () => true)).toMatchObject({
      state: 'unknown',
      message: 'The server no longer lists the operation, and its result was not observed.',
    });
  });

  it('a leader change does not interrupt it', async () => {
    await start({ ...held, instances: 18 });
    clock.hold();
    const { id } = (await begin(EVACUATE)).json();
    await sim.control.kill('node-1');
    clock.go();
    expect(await ended(id)).toMatchObject({ state: 'done', instances: { moved: expect.any(Number) } });
    await waitFor(async () => expect(await sim.control.leader()).toMatch(/node-[23]/));
  });

  it("a second operator's duplicate is rejected, and each run names its operator", async () => {
    await startCluster({ ...held, members: 4 });
    await serve({}, NAMED);
    clock.hold();
    const evacuate = (who: string, member: string) =>
      post('', { id: randomUUID(), action: { ...EVACUATE, member } }, as(who));
    const answers = await Promise.all([evacuate('ana', 'node-2'), evacuate('carl', 'node-2')]);
    expect(answers.map(({ statusCode }) => statusCode)).toEqual([202, 409]);
    expect(answers[1]?.json().message).toBe('ana is evacuating node-2.');
    const edit: Action = { kind: 'edit-member', member: 'node-2', description: 'spare' };
    expect((await post('/preview', { action: edit }, as('carl'))).json()).toMatchObject({
      refusal: 'ana is evacuating node-2. Wait for that action to finish.',
    });
    expect((await evacuate('carl', 'node-3')).statusCode).toBe(202);
    const { actions = [] } = await snapshot();
    expect(actions.map(({ by, state }: ActionRun) => `${by} ${state}`).toSorted()).toEqual([
      'ana running',
      'carl running',
    ]);
    expect(await writes()).toHaveLength(2);
  });

  it('cancellation by another operator is reported and skips the remaining steps', async () => {
    await startCluster(held);
    await serve({}, NAMED);
    await createRunning(['a', 'b']);
    clock.hold();
    const instances = ['a', 'b'].map((name) => ({ project: 'default', name }));
    const stop: Action = { kind: 'change-instances', change: 'stop', instances, force: false };
    const { id, operation } = (await post('', { id: randomUUID(), action: stop }, as('ana'))).json();
    const cancel: Action = { kind: 'cancel-operation', operation };
    expect((await post('', { id: randomUUID(), action: cancel }, as('carl'))).json()).toMatchObject({
      state: 'failed',
      message: "LXD: 400 This operation can't be cancelled",
    });
    // Cancel directly on the cluster, as the LXD CLI would.
    await sim.control.cancelOperation(operation);
    await waitFor(async () => {
      const { actions = [] } = await snapshot();
      expect(actions.find((each: ActionRun) => each.id === id)).toMatchObject({
        state: 'failed',
        message: 'The operation was canceled.',
        progress: { done: 0, total: 2 },
      });
    });
    expect((await sim.control.instances()).map(({ status }) => status)).toEqual(['Running', 'Running']);
  });
});

it('requires an actions identity, and a login unless withoutLogIn is set', async () => {
  await start({}, null);
  expect((await listActions()).refusal).toMatch(/^Actions are disabled here/);
  expect((await begin(EVACUATE)).statusCode).toBe(403);
  await service.close();
  await serve({});
  expect((await listActions()).refusal).toMatch(/^Actions require a login/);
  expect((await post('/preview', { action: EVACUATE })).statusCode).toBe(403);
  await service.close();
  await serve();
  expect((await listActions()).refusal).toBe(null);
  const foreign = await post(
    '',
    { id: randomUUID(), action: EVACUATE },
    { ...HEADERS, origin: 'https://evil.example' },
  );
  expect(foreign.statusCode).toBe(403);
  expect((await post('', { id: randomUUID(), action: { kind: 'delete-everything' } })).statusCode).toBe(400);
  expect(await writes()).toEqual([]);
});

it('requires the operator role and shows viewers who acted', async () => {
  await startCluster({ members: 3, speed: 20, instances: 0 });
  await serve({}, NAMED);
  const request = { id: randomUUID(), action: EVACUATE };
  expect((await post('', request, as('ben'))).statusCode).toBe(403);
  expect((await post('/preview', request, as('ben'))).statusCode).toBe(403);
  expect((await post('', request)).statusCode).toBe(401);
  expect((await post('', request, as('ana'))).json()).toMatchObject({ by: 'ana', state: 'running' });
  expect((await post('', { ...request, id: randomUUID() }, as('ana'))).json()).toMatchObject({
    code: 'busy',
    message: 'ana is evacuating node-2.',
  });
  const seen = await service.app.inject({ url: BASE, headers: { 'x-user': 'ben' } });
  expect(ActionsResponse.parse(seen.json())).toMatchObject({
    refusal: 'Actions require the operator role, and your role is viewer.',
    runs: [{ by: 'ana' }],
  });
});

it('allows actions only on clusters that the operator can access', async () => {
  await startCluster({ members: 3, instances: 0 });
  await serve(
    {},
    {
      ...NAMED,
      accounts: [
        { ...LEA, clusters: ['lab'] },
        { ...LEA, name: 'mia' },
      ],
    },
  );
  const actsAs = async (name: string): Promise<number> => {
    const session = await service.app.inject({
      method: 'POST',
      url: '/api/session',
      headers: HEADERS,
      payload: { name, password: PASSWORD },
    });
    const cookie = String(session.headers['set-cookie']).split(';', 1)[0];
    return (await post('', { id: randomUUID(), action: EVACUATE }, { ...HEADERS, cookie })).statusCode;
  };
  expect(await actsAs('lea')).toBe(404);
  expect(await writes()).toEqual([]);
  expect(await actsAs('mia')).toBe(202);
});

it.each([
  ['lxd-5.0', 'restrictedWithProjects', 'LXD: 403 not authorized', 'LXD: 403 not authorized'],
  [
    'incus-7',
    'restrictedWithProjects',
    'Incus: 403 Certificate is restricted',
    'Incus: 403 Certificate is restricted',
  ],
  [
    'lxd-6',
    'viewer',
    expect.stringContaining('a group that has the can_edit entitlement on the server'),
    'LXD: 404 Not Found',
  ],
] as const)(
  'reports a permission error from %s in the preview and the result',
  { tags: 'slow' },
  async (version, who, before, after) => {
    await startCluster({ members: 3, version, instances: 0 });
    const { certPem, keyPem } = sim[who];
    await serve({ withoutLogIn: true, clientCertPem: certPem, clientKeyPem: keyPem });
    const preview = await previewOf(EVACUATE);
    expect(preview).toMatchObject({ refusal: before, effects: [] });
    expect(await carryOut(EVACUATE)).toMatchObject({ state: 'failed', message: after });
    expect(await statusOf('node-2')).toBe('Online');
  },
);

it('reads with one certificate and acts with the other', async () => {
  await start();
  await carryOut(EVACUATE);
  const byAdmin = (await sim.control.requests()).filter(({ trust }) => trust === 'admin');
  // The actions certificate reads for the checks before the write, and afterwards only to follow the run.
  const writeIndex = byAdmin.findIndex(({ method }) => method !== 'GET');
  const kinds = byAdmin
    .slice(writeIndex)
    .map(({ path }) => path.replace(/[0-9a-f-]{36}/, 'ID').replace(/instances\/.*/, 'instances/ONE'));
  expect(new Set(kinds)).toEqual(
    new Set([
      '/1.0/cluster/members/node-2/state',
      '/1.0/operations/ID',
      '/1.0/instances/ONE',
      '/1.0/instances?recursion=1&all-projects=true',
    ]),
  );
  expect(byAdmin.filter(({ path }) => path === '/1.0/cluster/members?recursion=1')).toHaveLength(1);
});

it('creates a join token, returns it once and revokes it', async () => {
  await start();
  const begun = ActionStarted.parse((await begin({ kind: 'add-member', member: 'node-9' })).json());
  const token = JSON.parse(Buffer.from(begun.joinToken ?? '', 'base64').toString());
  expect(token).toMatchObject({ server_name: 'node-9', fingerprint: sim.serverFingerprint });
  const { runs } = await listActions();
  expect(runs).toMatchObject([{ id: begun.id, state: 'done', operation: begun.operation }]);
  expect(JSON.stringify([runs, await snapshot()])).not.toContain(token.secret);
  const open = async (): Promise<unknown> => (await service.app.inject(`${BASE}/join-tokens`)).json();
  expect(await open()).toEqual({
    tokens: [{ operation: begun.operation, member: 'node-9', expiresAtMs: expect.any(Number) }],
  });
  const taken = await carryOut({ kind: 'cancel-operation', operation: begun.operation ?? '' });
  expect(taken.state).toBe('done');
  expect(await open()).toEqual({ tokens: [] });
});

it('edits, renames and removes members, and assigns them to groups', async () => {
  await start({ instances: 0 });
  const done = async (action: Action): Promise<void> => {
    expect(await carryOut(action)).toMatchObject({ state: 'done', message: null });
  };
  await done({ kind: 'create-group', group: 'gpu', description: 'Graphics', members: ['node-3'] });
  await done({ kind: 'edit-member', member: 'node-3', description: 'spare', config: { 'user.rack': '7' } });
  await waitFor(async () =>
    expect((await snapshot()).members[2]).toMatchObject({
      description: 'spare',
      groups: ['default', 'gpu'],
      config: { 'user.rack': expect.stringMatching(/^\[hidden:/) },
    }),
  );
  await done({ kind: 'edit-group', group: 'gpu', members: [] });
  await done({ kind: 'remove-group', group: 'gpu' });
  await done({ kind: 'rename-member', member: 'node-3', to: 'node three' });
  await done({ kind: 'remove-member', member: 'node three', force: false });
  await waitFor(async () => expect((await snapshot()).members).toHaveLength(2));
});

it("keeps a member's hidden values through an edit, and reveals none", async () => {
  await start({ instances: 0 });
  const edit = { kind: 'edit-member', member: 'node-3' } as const;
  const hiddenConfig = async () => (await previewOf(edit)).current?.config ?? {};
  const run = await carryOut({ ...edit, config: { 'user.a': 'secret-1', 'user.b': 'secret-2' } });
  const before = await hiddenConfig();
  expect(Object.keys(before)).toEqual(['user.a', 'user.b']);
  expect(JSON.stringify([run, before])).not.toContain('secret-');

  await carryOut({ ...edit, description: 'spare', config: { ...before, 'user.b': '[hidden]' } });
  expect(await hiddenConfig()).toEqual(before);
  await carryOut({ ...edit, config: { 'user.b': 'secret-3' } });
  expect(await hiddenConfig()).toEqual({
    ...before,
    'user.b': expect.not.stringContaining(before['user.b'] ?? ''),
  });
  const renamed = await previewOf({ ...edit, config: { 'user.a': null, 'user.c': '[hidden]' } });
  expect(renamed.refusal).toMatch(/^user\.c: /);
});

it('requires force to remove a dead member', async () => {
  await start({ speed: 20 });
  await sim.control.kill('node-3');
  await waitFor(async () => expect(await statusOf('node-3')).toBe('Offline'));
  const remove = { kind: 'remove-member', member: 'node-3' } as const;
  expect((await previewOf({ ...remove, force: false })).refusal).toMatch(/^node-3 still has instances: /);
  expect(await carryOut({ ...remove, force: false })).toMatchObject({
    state: 'failed',
    message: expect.stringContaining('Node still has the following instances'),
  });
  const { refusal, toType, instances } = await previewOf({ ...remove, force: true });
  expect([refusal, toType]).toEqual([null, 'node-3']);
  const { length } = (await sim.control.instances()).filter(({ member }) => member === 'node-3');
  expect(length).toBeGreaterThan(0);
  expect(instances.map(({ outcome }) => outcome)).toEqual(Array(length).fill('deleted'));
  expect(await carryOut({ ...remove, force: true })).toMatchObject({ state: 'done' });
  await waitFor(async () => expect((await snapshot()).members).toHaveLength(2));
});

it('acknowledges a warning, and deletes it', async () => {
  await startCluster({ members: 3, instances: 0 });
  const warning = await sim.control.raiseWarning({
    member: 'node-1',
    type: 'No network',
    message: 'no carrier',
  });
  await serve(undefined, null, sim.viewer);
  const statusNow = async (): Promise<string | undefined> =>
    (await snapshot()).warnings.find(({ uuid }: { uuid: string }) => uuid === warning)?.status;
  await waitFor(async () => expect(await statusNow()).toBe('new'));
  expect(await carryOut({ kind: 'acknowledge-warning', warning })).toMatchObject({ state: 'done' });
  await waitFor(async () => expect(await statusNow()).toBe('acknowledged'));
  expect(await carryOut({ kind: 'delete-warning', warning })).toMatchObject({ state: 'done' });
  await waitFor(async () => expect(await statusNow()).toBeUndefined());
  expect(await carryOut({ kind: 'delete-warning', warning })).toMatchObject({
    state: 'failed',
    message: 'LXD: 404 Warning not found',
  });
});

it('stops and moves instances one after the other', { tags: 'slow' }, async () => {
  await start({ instances: 0 });
  const instances = ['a', 'b'].map((name) => ({ project: 'default', name }));
  for (const { name } of instances) await sim.control.createInstance({ name, member: 'node-1' });
  const change = (what: 'start' | 'stop'): Action => ({
    kind: 'change-instances',
    change: what,
    instances,
    force: false,
  });
  expect(await carryOut(change('start'))).toMatchObject({ state: 'done', progress: { done: 2, total: 2 } });
  const move: Action = { kind: 'move-instances', instances, to: 'node-2' };
  const preview = await previewOf(move);
  expect(preview.refusal).toMatch(/^a and b are running\./);
  expect((await carryOut(change('stop'))).state).toBe('done');
  expect((await carryOut(move)).state).toBe('done');
  const places = (await sim.control.instances()).map(({ member, status }) => `${status} on ${member}`);
  expect(places).toEqual(['Stopped on node-2', 'Stopped on node-2']);
});

describe('the preview', () => {
  it('lists the instances that move or stop, and the effect on quorum', async () => {
    await start({ instances: 0 });
    await sim.control.createInstance({
      name: 'db-1',
      member: 'node-2',
      config: { 'cluster.evacuate': 'stop' },
    });
    await sim.control.startInstance({ name: 'db-1' });
    const preview = await previewOf(EVACUATE);
    expect(preview).toMatchObject({ refusal: null, toType: 'node-2' });
    expect(preview.instances).toMatchObject([{ name: 'db-1', outcome: 'stops' }]);
    expect(preview.effects).toMatchObject([
      { weight: 'loss', text: expect.stringMatching(/^db-1 stops/) },
      { weight: 'warning', text: expect.stringContaining('2 of 3 voters') },
    ]);
    expect(await writes()).toEqual([]);
    await carryOut(EVACUATE);
    expect((await previewOf(EVACUATE)).refusal).toBe('node-2 is already evacuated.');
    expect((await previewOf(RESTORE)).instances).toMatchObject([{ name: 'db-1', outcome: 'starts' }]);
  });
});
