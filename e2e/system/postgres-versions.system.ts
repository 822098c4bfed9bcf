// Tests a rolling upgrade of three proxies: live state written by another version, and tables migrated by a
// newer one.
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { WRITE_LOCK } from '../../proxy/history/sql/postgres-format.ts';
import { ChangesResponse } from '../../proxy/wire/history.ts';
import { eventually } from '../contract/eventually.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { type Proxy, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const MEMBER = 'node-2';
const whyNot = whyNoPostgres();

type LiveRow = { value: { snapshot: { members: { server_name: string; description: string }[] } } };
const Rows = z.array(z.object({ body: z.string() }));

describe.skipIf(whyNot !== undefined)(
  `proxies of different versions on one database${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let all: SharedProxies;
    beforeAll(async () => {
      all = await startSharedProxies({ beatMs: 500 });
    });
    afterAll(() => all?.close());
    beforeEach(async () => {
      await eventually(() => expect(all.leader()).toBeDefined());
      await untilSeen('as it is now');
    });

    const sql = (text: string) => all.server.query(all.place, text);
    const described = async ({ watch }: Proxy): Promise<string | undefined> =>
      (await watch.cluster()).snapshot.members.find((each) => each.server_name === MEMBER)?.description;
    const untilShown = async (description: string): Promise<void> => {
      for (const proxy of all.proxies)
        await eventually(async () => {
          expect(await described(proxy), proxy.name).toBe(description);
        });
    };
    /** Sets the member's description and waits until every proxy shows it. */
    const untilSeen = async (description: string): Promise<void> => {
      await all.sim.control.setDescription(MEMBER, description);
      await untilShown(description);
    };
    const recorded = async (): Promise<(string | null)[]> => {
      const [first] = all.proxies;
      const answer = ChangesResponse.parse(await first?.watch.ask('/changes?kind=description&limit=1000'));
      return answer.changes.map(({ after }) => after);
    };
    const untilRecorded = (description: string) =>
      eventually(async () => {
        expect(await recorded()).toContain(description);
      });
    const countInLogs = (words: string): number[] =>
      all.proxies.map(({ watch }) => watch.output().split(words).length - 1);

    it('ignores unknown fields from another version, and polls independently if a field is missing', async () => {
      // Takes the lease away from the polling proxy.
      await sql(`update rollcall.leases set holder = 'another version', until = now() + interval '1 hour'
        where name = 'polling'`);
      await eventually(() => expect(all.leader()).toBeUndefined());
      const publish = async (description: string, change: (liveRow: LiveRow) => object): Promise<void> => {
        const [row] = Rows.parse(await sql(`select body from rollcall.live where part = 'view'`));
        const liveRow: LiveRow = JSON.parse(row?.body ?? '');
        for (const member of liveRow.value.snapshot.members)
          if (member.server_name === MEMBER) member.description = description;
        const body = JSON.stringify(change(liveRow));
        await sql(`update rollcall.live set number = nextval('rollcall.live_numbers'), body = $told$${body}$told$
          where part = 'view'`);
      };
      await publish('with one field more', (liveRow) => ({
        ...liveRow,
        value: { ...liveRow.value, mood: 'calm' },
      }));
      await untilShown('with one field more');
      expect(countInLogs('has a different version')).toEqual([0, 0, 0]);

      await publish('with one field less', ({ value, ...liveRow }) => {
        const { flapping: _left, ...rest }: LiveRow['value'] & { flapping?: unknown } = value;
        return { ...liveRow, value: rest };
      });
      await untilSeen('as each sees for itself');
      expect(countInLogs('has a different version')).toEqual([1, 1, 1]);

      await sql(`update rollcall.leases set until = '-infinity' where name = 'polling'`);
      await eventually(() => expect(all.leader()).toBeDefined());
      await untilSeen('as one sees for all');
      await untilRecorded('as one sees for all');
    });

    it('stops writing to newer tables, logs that once, and resumes when the versions match', async () => {
      await untilRecorded('as it is now');
      // Takes the writer lock like a migration does, so a batch in progress can finish.
      await sql(`update rollcall.format set version = version + 1 from pg_advisory_xact_lock(${WRITE_LOCK})`);
      // Count only now, because earlier changes are still recorded.
      const before = await sql('select count(*)::int as count, max(id) as last from rollcall.changes');
      await eventually(() => expect(all.leader()).toBeUndefined());
      await untilSeen('while nobody records');
      await eventually(() => expect(countInLogs('until it is upgraded')).toEqual([1, 1, 1]));
      expect(await sql('select count(*)::int as count, max(id) as last from rollcall.changes')).toEqual(
        before,
      );
      await sql('update rollcall.format set version = version - 1');
      await eventually(() => expect(all.leader()).toBeDefined());
      await untilSeen('recorded again');
      await untilRecorded('recorded again');
      expect(countInLogs('until it is upgraded')).toEqual([1, 1, 1]);
    });
  },
);
