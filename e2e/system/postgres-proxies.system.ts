// Kills, freezes and disconnects three proxies on one database while the clusters change, then checks that
// the shared history is correct.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RecordedChange } from '../../proxy/wire/change.ts';
import { ClusterResponse } from '../../proxy/wire/api.ts';
import { ChangesResponse } from '../../proxy/wire/history.ts';
import { seededRandom } from '../../proxy/sim/random.ts';
import type { Sim } from '../../proxy/sim/sim.ts';
import { eventually } from '../contract/eventually.ts';
import { runProxy } from '../proxy-process.ts';
import { getJson } from './http.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';
import { type Churn, startChurn } from './churn.ts';

const BEAT_MS = 500;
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
/** The timeout grows with the number of faults. */
const TIMEOUT_MS = (5 + FAULTS) * 60_000;

/** One cluster with its actual and recorded changes, oldest first. */
type ClusterUnderTest = { key: string; sim: Sim; unrest: Churn; changes: RecordedChange[] };

const whyNot = whyNoPostgres();

/** A trigger that logs each history writer and the lease holder at that time. */
const WRITER_LOG_SQL = `
  create table public.witness (id bigserial, run text, holder text);
  create function public.testify() returns trigger language plpgsql as $$ begin
    insert into public.witness (run, holder) select new.run, holder from rollcall.leases where name = 'polling';
    return new;
  end $$;
  create trigger testify after insert or update on rollcall.writers for each row execute function public.testify();
`;

describe.skipIf(whyNot !== undefined)(
  `three proxies on one database, seed ${SEED}${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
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
      all = await startSharedProxies({ beatMs: BEAT_MS, others: ['lab', 'edge'] });
      const { server, place, sims, proxies } = all;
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
      const { proxies, server } = all;
      // Half of the faults target the polling proxy.
      const victim = random() < 0.5 ? (all.leader() ?? pick(proxies)) : pick(proxies);
      const others = proxies.filter((proxy) => proxy !== victim);
      const what = pick(FAULT_KINDS);
      const whom = `${victim.name}${victim === all.leader() ? ', which polls' : ''}`;
      log(`${nth}: ${what}${what.includes('database') ? '' : ` ${whom}`}`);
      const startedMs = Date.now();
      switch (what) {
        case 'kill':
        case 'stop':
          await victim.watch[what]();
          await untilLive(others);
          log(`live after ${Date.now() - startedMs} ms`);
          await victim.watch.start();
          break;
        case 'freeze':
          victim.watch.freeze();
          await untilLive(others);
          log(`live after ${Date.now() - startedMs} ms`);
          victim.watch.thaw();
          break;
        case 'cut':
          victim.relay.cut();
          await untilLive(proxies);
          log(`live after ${Date.now() - startedMs} ms`);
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
      const { server, place } = all;
      const runs = await server.query(
        place,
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
  },
);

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
