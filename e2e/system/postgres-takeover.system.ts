// Kills, freezes and disconnects proxies that share a database. The others must continue the history, running
// actions and rolling maintenance.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { type Action, type ActionRun, ActionsResponse } from '#core/wire/action.ts';
import { ClusterResponse } from '#core/wire/api.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import { ChangesResponse } from '#core/wire/history.ts';
import { MaintenanceReport } from '#core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import { seededRandom } from '#sim/random.ts';
import type { Sim } from '#sim/sim.ts';
import { type HoldableClock, holdableClock } from '#sim/testing/holdable-clock.ts';
import { eventually } from '../contract/eventually.ts';
import { runProxy } from '../proxy-process.ts';
import { type Churn, startChurn } from './churn.ts';
import { getJson } from './http.ts';
import { type PostgresServer, startPostgres, whyNoPostgres } from './postgres-server.ts';
import { KEY, type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const BEAT_MS = 500;
/** A second cluster, for a test that would disturb the first. */
const OTHER_KEY = 'lab';
const SEED = Number(process.env['ROLLCALL_SEED'] ?? 1);
const FAULTS = Number(process.env['ROLLCALL_FAULTS'] ?? 10);
const FAULT_KINDS = [
  'kill',
  'stop',
  'freeze',
  'cut',
  'restart the database',
  'take the database away',
] as const;
/** Longest pause between two faults. */
const MAX_PAUSE_MS = 1500;
/** Only catches hangs. Each wait has its own limit, and on a busy machine a fault takes half a minute. */
const TIMEOUT_MS = (4 + FAULTS) * 60_000;

/** One cluster with its actual and recorded changes, oldest first. */
type ClusterUnderTest = { key: string; sim: Sim; unrest: Churn; changes: RecordedChange[] };

/** A trigger that logs each history writer and the lease holder at that time. */
const WRITER_LOG_SQL = `
  create table public.witness (id bigserial, run text, holder text);
  create function public.testify() returns trigger language plpgsql as $$ begin
    insert into public.witness (run, holder) select new.run, holder from rollcall.leases where name = 'polling';
    return new;
  end $$;
  create trigger testify after insert or update on rollcall.writers for each row execute function public.testify();
`;

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `proxies on one database${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let server: PostgresServer;
    beforeAll(async () => {
      server = await startPostgres();
    });
    // A test that fails during a database outage must not fail the next one.
    afterEach(() => server.start());
    afterAll(() => server?.close());

    describe(`under random faults, seed ${SEED}`, () => {
      let all: SharedProxies;
      const worlds: ClusterUnderTest[] = [];
      const story: string[] = [];
      const log = (what: string): void => {
        story.push(what);
        // Show progress during long runs.
        if (process.env['ROLLCALL_FAULTS'] !== undefined) process.stderr.write(`${what}\n`);
      };
      const random = seededRandom(SEED);
      const pick = <T>(list: readonly T[]): T => {
        const one = list[Math.floor(random() * list.length)];
        if (one === undefined) throw new Error('the list is empty');
        return one;
      };

      beforeAll(async () => {
        all = await startSharedProxies(server, { beatMs: BEAT_MS, others: [OTHER_KEY, 'edge'] });
        const { place, sims, proxies } = all;
        await server.query(place, WRITER_LOG_SQL);
        for (const [key, sim] of sims) {
          for (const proxy of proxies)
            await eventually(async () => {
              expect((await snapshotAt(proxy, key)).members).toHaveLength(5);
            });
          worlds.push({ key, sim, unrest: await startChurn(sim.control), changes: [] });
        }
        for (let nth = 1; nth <= FAULTS; nth += 1) {
          await fault(nth);
          await sleep(random() * MAX_PAUSE_MS);
        }
        for (const world of worlds) {
          const { key, sim, unrest } = world;
          await unrest.stop();
          const truth = (await sim.control.members()).map(({ name, status, description }) => [
            name,
            status,
            description,
          ]);
          for (const proxy of proxies)
            await eventually(async () => {
              const { members } = await snapshotAt(proxy, key);
              const shown = members.map((each) => [each.server_name, each.status, each.description]);
              expect(shown, story.join('\n')).toEqual(truth);
              world.changes = await readChanges(proxy, key);
              for (const [name, , description] of truth) {
                const last = world.changes.findLast(isOf(name, 'description'));
                expect(last?.after, story.join('\n')).toBe(description);
              }
            });
        }
      }, TIMEOUT_MS);
      afterAll(async () => {
        await Promise.all(worlds.map(({ unrest }) => unrest.stop()));
        await all?.close();
      });

      const isOf =
        (name: string | undefined, kind: string) =>
        (change: RecordedChange): boolean =>
          change.member === name && change.kind === kind;

      /** Waits until each proxy shows a new change from each cluster. */
      const untilLive = async (proxies: readonly Proxy[]): Promise<void> => {
        await Promise.all(
          worlds.map(({ key, unrest }) => {
            const since = unrest.turns.length;
            const isNew = (description: string): boolean =>
              unrest.turns.findLastIndex((turn) => turn.description === description) >= since;
            return Promise.all(
              proxies.map((proxy) =>
                eventually(async () => {
                  const { members } = await snapshotAt(proxy, key);
                  const isLive = members.some(({ description }) => isNew(description));
                  expect(isLive, `${proxy.name} is not live for ${key} after ${story.join(', ')}`).toBe(true);
                }),
              ),
            );
          }),
        );
      };

      const fault = async (nth: number): Promise<void> => {
        const { proxies } = all;
        // Half of the faults target the polling proxy.
        const victim = random() < 0.5 ? (all.leader() ?? pick(proxies)) : pick(proxies);
        const others = proxies.filter((proxy) => proxy !== victim);
        const what = pick(FAULT_KINDS);
        const whom = `${victim.name}${victim === all.leader() ? ', which polls' : ''}`;
        log(`${nth}: ${what}${what.includes('database') ? '' : ` ${whom}`}`);
        switch (what) {
          case 'kill':
          case 'stop':
            await victim.watch[what]();
            await untilLive(others);
            await victim.watch.start();
            break;
          case 'freeze':
            victim.watch.freeze();
            await untilLive(others);
            victim.watch.thaw();
            break;
          case 'cut':
            victim.relay.cut();
            await untilLive(proxies);
            victim.relay.restore();
            break;
          default:
            await server.stop();
            if (what.startsWith('take')) await untilLive(proxies);
            await server.start();
        }
        await untilLive(proxies);
      };

      it('keep a continuous, accurate history of each member', async () => {
        expect(worlds).toHaveLength(3);
        for (const { key, sim, unrest, changes } of worlds) {
          expect(changes.map(({ id }) => id)).toEqual([...new Set(changes.map(({ id }) => id))]);
          for (const { name, description } of await sim.control.members()) {
            const mine = changes.filter(isOf(name, 'description'));
            const recordedValues = [mine[0]?.before, ...mine.map(({ after }) => after)];
            const title = `${key} ${name}\n${story.join('\n')}`;
            expect(
              mine.map(({ before }) => before),
              title,
            ).toEqual(recordedValues.slice(0, -1));
            expect(recordedValues.at(-1), title).toBe(description);
            // Descriptions are unique, so this detects duplicated or reordered changes.
            const truths = unrest.turns.filter(({ member }) => member === name);
            const order = recordedValues.map((word) => truths.findIndex((turn) => turn.description === word));
            expect(order, title).toEqual([...new Set(order)].toSorted((a, b) => a - b));
            expect(order[0], title).toBeGreaterThanOrEqual(0);
            const statuses = changes.filter(isOf(name, 'status'));
            expect(
              statuses.map(({ before }) => before),
              title,
            ).toEqual(['Online', ...statuses.map(({ after }) => after)].slice(0, statuses.length));
          }
        }
      });

      it('write one at a time, and only while holding the lease', async () => {
        const runs = await server.query(
          all.place,
          `select run, min(id)::int as first, max(id)::int as last, bool_and(run = holder) as leads
          from public.witness group by run order by first`,
        );
        expect(runs.length, story.join('\n')).toBeGreaterThan(1);
        for (const [index, { first, leads }] of runs.entries()) {
          expect(leads).toBe(true);
          expect(first).toBeGreaterThan(Number(runs[index - 1]?.['last'] ?? 0));
        }
      });

      it('leave a database that passes history check', async () => {
        const { code, stdout, stderr } = await runProxy({ cwd: all.dir, args: ['history', 'check'] });
        expect(code, stdout + stderr).toBe(0);
      });
    });

    describe('an action', () => {
      const INSTANCES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
      let clock: HoldableClock;
      let all: SharedProxies;
      beforeAll(async () => {
        clock = holdableClock();
        all = await startSharedProxies(server, {
          beatMs: BEAT_MS,
          acting: true,
          // The speed also sets how long the cluster lists a finished operation.
          cluster: { members: 3, speed: 0.5, instances: 0, version: 'lxd-6', clock },
          others: [OTHER_KEY],
        });
        for (const name of INSTANCES)
          await all.sim.control.createInstance({ name, member: 'node-2', status: 'Running' });
      });
      afterEach(() => clock.go());
      afterAll(() => all?.close());

      const runAt = async ({ watch }: Proxy, id: string): Promise<ActionRun | undefined> =>
        ActionsResponse.parse(await watch.ask('/actions')).runs.find((each) => each.id === id);
      const action: Action = { kind: 'evacuate', member: 'node-2', mode: 'migrate' };

      it('is visible on every proxy and completes once after its proxy is killed', async () => {
        const leader = all.leader();
        const [first, ...others] = all.proxies.filter((proxy) => proxy !== leader);
        if (first === undefined || leader === undefined) throw new Error('expected three proxies');
        const audited = async () =>
          AuditResponse.parse((await getJson(`${leader.watch.url}/api/audit`)).body).entries;
        const id = randomUUID();
        clock.hold();
        expect((await post(first, `${KEY}/actions`, { id, action })).status).toBe(202);
        const left = [leader, ...others];
        await eventually(async () => expect(await writeCount(all)).toBe(1));
        // Starts the first step of the evacuation.
        clock.pass(1);
        await eventually(async () => {
          for (const proxy of left)
            expect(await runAt(proxy, id)).toMatchObject({ state: 'running', progress: { total: 8 } });
        });
        await first.watch.kill();
        clock.go();
        await eventually(async () => {
          for (const proxy of left)
            expect(await runAt(proxy, id)).toMatchObject({ state: 'done', instances: { moved: 8 } });
        });
        await first.watch.start();
        expect(await runAt(first, id)).toMatchObject({ state: 'done' });
        const entries = (await audited()).filter(({ detail }) => detail?.includes(` ${KEY}: `) === true);
        expect(entries.map(({ kind }) => kind)).toEqual(['action-ended', 'action-begun']);
        expect(await writeCount(all)).toBe(1);
      });

      it('is rejected while another proxy acts on the same member, even simultaneously', async () => {
        clock.hold();
        const responses = await Promise.all(
          all.proxies.map((proxy) =>
            post(proxy, `${OTHER_KEY}/actions`, {
              id: randomUUID(),
              action: { ...action, member: 'node-3' },
            }),
          ),
        );
        expect(statusesOf(responses)).toEqual([202, 409, 409]);
        await eventually(async () => expect(await writeCount(all, OTHER_KEY)).toBe(1));
      });
    });

    describe('rolling maintenance', () => {
      const INSTANCES = ['a', 'b', 'c', 'd', 'e', 'f'];
      let all: SharedProxies;
      let one: Proxy;
      let two: Proxy;
      beforeAll(async () => {
        all = await startSharedProxies(server, {
          count: 2,
          beatMs: BEAT_MS,
          acting: true,
          // Slow enough to kill a proxy during an evacuation.
          cluster: { members: 3, speed: 1, instances: 0, version: 'lxd-5.21' },
          others: [OTHER_KEY],
        });
        const [first, second] = all.proxies;
        if (first === undefined || second === undefined) throw new Error('expected two proxies');
        [one, two] = [first, second];
        const config = { 'cluster.evacuate': 'migrate', 'limits.memory': '1GiB' };
        for (const name of INSTANCES)
          await all.sim.control.createInstance({ name, member: 'node-2', status: 'Running', config });
      });
      afterAll(() => all?.close());

      const reportAt = async ({ watch }: Proxy, id: string): Promise<MaintenanceReport> =>
        MaintenanceReport.parse(await watch.ask(`/maintenance/${id}`));
      async function reaches(proxy: Proxy, id: string, step: MaintenanceStep): Promise<void> {
        const run = await eventually(async () => {
          const current = await reportAt(proxy, id);
          if (current.pause === null) expect(current.members[0]?.step).toBe(step);
          return current;
        });
        expect(run.pause, JSON.stringify(run.pause)).toBeNull();
      }

      it('is taken over during the evacuation and the restore, and sends each request once', async () => {
        const id = randomUUID();
        // Only one proxy runs at first, so that the one that is killed is the driver.
        await two.watch.kill();
        expect(
          (await post(one, `${KEY}/maintenance`, { id, members: ['node-2'], waitFor: 'continue' })).status,
        ).toBe(202);
        await reaches(one, id, 'evacuating');
        await eventually(async () => expect(await writeCount(all)).toBe(1));
        await one.watch.kill();
        await two.watch.start();
        await reaches(two, id, 'ready');

        await one.watch.start();
        expect(
          (await post(one, `${KEY}/maintenance/${id}/commands`, { command: 'continue', member: 'node-2' }))
            .status,
        ).toBe(200);
        await eventually(async () => expect(await writeCount(all)).toBe(2));
        await two.watch.kill();
        await reaches(one, id, 'done');
        await two.watch.start();

        expect(await reportAt(two, id)).toMatchObject({
          state: 'done',
          downtime: { length: INSTANCES.length },
        });
        expect(await writeCount(all)).toBe(2);
        const instances = await all.sim.control.instances();
        expect(new Set(instances.map(({ status, member }) => `${status} ${member}`))).toEqual(
          new Set(['Running node-2']),
        );
      });

      it('accepts one of two simultaneous starts, and one of two simultaneous aborts', async () => {
        const ids = [randomUUID(), randomUUID()];
        const starts = await Promise.all(
          [one, two].map((proxy, index) =>
            post(proxy, `${OTHER_KEY}/maintenance`, { id: ids[index], members: ['node-3'] }),
          ),
        );
        expect(statusesOf(starts)).toEqual([202, 409]);
        const id = ids[starts.findIndex(({ status }) => status === 202)];
        const aborts = await Promise.all(
          [one, two].map((proxy) =>
            post(proxy, `${OTHER_KEY}/maintenance/${id}/commands`, { command: 'abort' }),
          ),
        );
        expect(statusesOf(aborts)).toEqual([200, 409]);
      });
    });
  },
);

/** `path` is below `/api/clusters/`. */
const post = ({ watch }: Proxy, path: string, body: object): Promise<Response> =>
  fetch(`${watch.url}/api/clusters/${path}`, {
    method: 'POST',
    headers: { 'x-rollcall': '1', 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

const statusesOf = (responses: readonly Response[]): number[] =>
  responses.map(({ status }) => status).toSorted((a, b) => a - b);

const writeCount = async ({ sims }: SharedProxies, key = KEY): Promise<number | undefined> =>
  (await sims.get(key)?.control.requests())?.filter(({ method }) => method !== 'GET').length;

async function get({ watch }: Proxy, key: string, rest = ''): Promise<unknown> {
  const { status, body } = await getJson(`${watch.url}/api/clusters/${key}${rest}`);
  if (status !== 200) throw new Error(`${key}${rest}: HTTP ${status}`);
  return body;
}

const snapshotAt = async (proxy: Proxy, key: string): Promise<ClusterResponse['snapshot']> =>
  ClusterResponse.parse(await get(proxy, key)).snapshot;

async function readChanges(proxy: Proxy, key: string): Promise<RecordedChange[]> {
  const all: RecordedChange[] = [];
  let cursor: string | null = null;
  do {
    const rest = cursor === null ? '' : `&cursor=${encodeURIComponent(cursor)}`;
    const page: ChangesResponse = ChangesResponse.parse(await get(proxy, key, `/changes?limit=1000${rest}`));
    all.push(...page.changes);
    cursor = page.next;
  } while (cursor !== null);
  return all.toReversed();
}
