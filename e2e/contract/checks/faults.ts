import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { eventually } from '../eventually.ts';
import { outcomeOf, read } from '../responses.ts';
import { Instances } from '../shapes/instance.ts';
import { Warning } from '../shapes/warning.ts';
import { firstOf, isLeader, rowOf, statuses, type Caller, type Subject } from '../subject.ts';
import { shakeHands } from '../tls.ts';
import { JOINED } from './joining.ts';

const NAME = 'left-behind';
const MEMBERS = '/1.0/cluster/members?recursion=1';
const INSTANCES = '/1.0/instances?recursion=1&all-projects=true';
const AWAY = 'Offline cluster member';
/** Long enough for a response that is not blocked. */
const SILENT_AFTER_MS = 1500;
/**
 * Requests to a member that is down fail after 10 s. Incus fails immediately after it has tried in vain to
 * reconnect, which depends on the timing of a heartbeat. Incus 7 also does so once the member is Offline.
 */
const OUT_OF_REACH = {
  lxd: /^50[03] Missing event connection with target cluster member$/,
  incus:
    /^50[03] Missing event connection with target cluster member$|^500 (?:Server isn't ready yet|Target cluster member is unavailable)$|^503 Cluster member ".+" is offline$/,
};

/**
 * Members fail until quorum is lost, then recover together: first the fourth (a non-voter), then two leaders.
 * This order overlaps most waits for heartbeats.
 */
export function faultChecks(subject: () => Subject): void {
  describe('when members fail', () => failing(subject));
}

function failing(subject: () => Subject): void {
  const others = () => subject().cluster.memberNames.filter((each) => each !== JOINED);
  /** The members that remain after each leader failure. */
  let survivors: string[] = [];
  const queriedMember = () => survivors[0] ?? firstOf(others());
  const admin = () => subject().as('admin', queriedMember());

  const leaderOf = async () => firstOf((await subject().list(queriedMember())).filter(isLeader)).server_name;
  const instances = async () =>
    Instances.parse(await read(admin(), INSTANCES)).filter(({ name }) => name === NAME);
  const instance = async () => firstOf(await instances());
  const warnings = async () => {
    const all = z.array(Warning).parse(await read(admin(), '/1.0/warnings?recursion=1'));
    return all.filter(({ type, status }) => type === AWAY && status !== 'resolved');
  };
  const allBack = () =>
    eventually(async () => {
      const { cluster, list } = subject();
      for (const name of cluster.memberNames) {
        expect(new Set(Object.values(statuses(await list(name))))).toEqual(new Set(['Online']));
      }
      expect(await instance()).toMatchObject({ status: 'Stopped', location: JOINED });
    });
  beforeAll(() => subject().cluster.createInstance({ name: NAME, member: JOINED }));
  // Retry, because the others may briefly still treat a recovered member as offline.
  afterAll(() =>
    eventually(async () => {
      if ((await instances()).length > 0) await subject().cluster.deleteInstance({ name: NAME });
    }),
  );

  describe('a frozen follower', () => {
    beforeAll(() => subject().cluster.freeze(JOINED));
    afterAll(async () => {
      await subject().cluster.thaw(JOINED);
      await allBack();
    });

    it.concurrent('accepts connections but never completes the TLS handshake', async () => {
      const endpoint = subject().cluster.endpointOf(JOINED);
      expect(await shakeHands(endpoint, { silentAfterMs: SILENT_AFTER_MS })).toEqual({ outcome: 'silent' });
    });

    it.concurrent('blocks the instance list, but not the instance path list or member list', async () => {
      const full = expect(admin().ask(INSTANCES, { deadlineMs: SILENT_AFTER_MS })).rejects.toThrow('timeout');
      const paths = z.array(z.string()).parse(await read(admin(), '/1.0/instances?all-projects=true'));
      expect(paths).toContain(`/1.0/instances/${NAME}`);
      for (const name of others()) expect(await subject().list(name)).toHaveLength(4);
      await full;
    });
  });

  describe('a stopped follower', () => {
    let leader = '';
    beforeAll(async () => {
      const { cluster } = subject();
      leader = await cluster.leader();
      survivors = others().filter((each) => each !== leader);
      await cluster.stop(JOINED);
    });

    it('has its instances listed as Error immediately', async () => {
      expect(await instance()).toEqual({
        name: NAME,
        project: 'default',
        location: JOINED,
        status: 'Error',
        status_code: 112,
        type: subject().has('type-omitted') ? '' : 'container',
        architecture: '',
        description: '',
        created_at: '0001-01-01T00:00:00Z',
        last_used_at: '0001-01-01T00:00:00Z',
        ephemeral: false,
        stateful: false,
        profiles: null,
        config: null,
        devices: null,
      });
    });

    it.concurrent('leaves the state of its instance unknown', async () => {
      // Retry, because a concurrent test causes an election.
      await eventually(async () => {
        const path = `/1.0/instances/${NAME}`;
        if (subject().has('instance-from-database')) {
          expect(await read(admin(), path)).toMatchObject({
            status: 'Error',
            status_code: 112,
            profiles: ['default'],
          });
        } else expect(await outcomeOf(admin(), path)).toMatch(OUT_OF_REACH[subject().cluster.product]);
      });
    });

    it.concurrent('cannot be evacuated', async () => {
      const evacuation = { method: 'POST', json: { action: 'evacuate' } } as const;
      await eventually(async () => {
        const outcome = await outcomeOf(admin(), `/1.0/cluster/members/${JOINED}/state`, evacuation);
        expect(outcome).toMatch(OUT_OF_REACH[subject().cluster.product]);
      });
    });

    it.concurrent('refuses connections, and reads Offline only after the threshold', async () => {
      const { cluster, list, offlineThresholdMs } = subject();
      expect(await shakeHands(cluster.endpointOf(JOINED))).toEqual({ outcome: 'refused' });
      const message = await eventually(async () => {
        const members = await list(queriedMember());
        expect(rowOf(members, JOINED).status).toBe('Offline');
        // All members are briefly Offline after an election.
        for (const name of survivors) expect(rowOf(members, name).status).toBe('Online');
        return rowOf(members, JOINED).message;
      });
      expect(message).toMatch(/^No heartbeat for [\d.]+m?s \(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/);
      expect(Date.now() - heartbeatIn(message)).toBeGreaterThan(offlineThresholdMs);
      // Only the numbers in the message change between reads, so a real change can be told apart by its
      // words.
      const again = await eventually(async () => {
        const next = rowOf(await list(queriedMember()), JOINED).message;
        expect(next).not.toBe(message);
        return next;
      });
      expect(wordsOf(again)).toEqual(wordsOf(message));
    });

    it.concurrent('causes a warning on the leader that names its address', async () => {
      const { host } = new URL(subject().cluster.endpointOf(JOINED));
      await eventually(async () => {
        const by = await leaderOf();
        const ofIt = (await warnings()).filter(({ last_message }) => last_message.includes(host));
        const warning = firstOf(ofIt.filter(({ location }) => location === by));
        expect(warning).toMatchObject({
          severity: 'low',
          status: 'new',
          entity_url: subject().has('warning-names-member') ? `/1.0/cluster/members/${JOINED}` : '',
          project: '',
        });
      });
    });

    it.concurrent('combined with a killed leader delays the member list, but not /1.0', async () => {
      const { cluster, as, offlineThresholdMs } = subject();
      await cluster.kill(leader);
      const killedAtMs = Date.now();

      const election = new AbortController();
      const elect = async () => {
        try {
          await eventually(async () => expect(survivors).toContain(await leaderOf()));
        } finally {
          election.abort();
        }
      };
      const probe = async () => {
        const seen = new Set<number>();
        while (!election.signal.aborted) {
          for (const name of survivors) seen.add((await as(proberOf(subject()), name).ask('/1.0')).status);
          await sleep(50);
        }
        return seen;
      };
      const [, probed] = await Promise.all([elect(), probe()]);
      expect(probed).toEqual(new Set([200]));
      // The wait took about half the threshold, so the probes ran during an election.
      expect(Date.now() - killedAtMs).toBeGreaterThan(offlineThresholdMs / 20);
    });
  });

  describe('killing two of three voters', () => {
    it('fails the member list while /1.0 returns 200, and the cluster later recovers', async () => {
      const { cluster, as, has, list } = subject();
      const next = await leaderOf();
      survivors = survivors.filter((each) => each !== next);
      const client = as('restricted', queriedMember());
      await cluster.kill(next);
      await eventually(async () => expect([500, 503]).toContain((await client.ask(MEMBERS)).status));
      expect((await as(proberOf(subject()), queriedMember()).ask('/1.0')).status).toBe(200);
      if (has('clients-looked-up')) expect((await client.ask('/1.0')).status).not.toBe(200);

      const away = cluster.memberNames.filter((each) => !survivors.includes(each));
      await Promise.all(away.map((name) => cluster.start(name)));
      // Intermediate responses may list every member as Offline.
      await allBack();
      expect((await list()).filter(isLeader)).toHaveLength(1);
      await eventually(async () => {
        const by = await leaderOf();
        const left = (await warnings()).filter(({ location }) => location === by || !has('warnings-kept'));
        expect(left).toEqual([]);
      });
    });
  });
}

/** A caller whose request for `/1.0` does not need the database. */
const proberOf = ({ has }: Subject): Caller => (has('clients-looked-up') ? 'nobody' : 'restricted');

/** Parses the last heartbeat (ms UTC) from an Offline member's message. */
function heartbeatIn(message: string): number {
  const [, date, time, zone] = /\((\S+) (\d\d:\d\d:\d\d)\S* ([+-]\d{4})/.exec(message) ?? [];
  return Date.parse(`${date} ${time} ${zone}`);
}

const wordsOf = (message: string): string[] => message.split(/\s+/).filter((token) => !/\d/.test(token));
