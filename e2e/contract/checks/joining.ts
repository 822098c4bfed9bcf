import { describe, expect, it } from 'vitest';
import { eventually } from '../eventually.ts';
import { read } from '../responses.ts';
import { Success } from '../shapes/envelope.ts';
import { Operations } from '../shapes/operation.ts';
import { firstOf, rowOf, statuses, type Subject } from '../subject.ts';
import { shakeHands } from '../tls.ts';

/** The fourth member, which other checks also use. */
export const JOINED = 'added-4';
const FINAL = 200;

/** Runs the slow checks concurrently. The fourth member remains for later checks. */
export function joiningChecks(subject: () => Subject): void {
  describe('delayed changes', () => {
    it.concurrent('a fourth member is listed last and serves requests, in LXD only after a heartbeat', async () => {
      const { cluster, list } = subject();
      await cluster.add(JOINED);
      expect(cluster.memberNames.at(-1)).toBe(JOINED);
      await eventually(async () => {
        const members = await list();
        expect(members.map((each) => each.server_name)).toEqual(cluster.memberNames);
        expect(members.map((each) => each.url)).toEqual(cluster.endpoints);
        expect(statuses(members)).toHaveProperty([JOINED], 'Online');
        expect(rowOf(members, JOINED).database).toBe(true);
        // The fourth member is a standby, but it replaces any voter that misses heartbeats for the (short)
        // threshold.
        expect(members.filter(({ roles }) => roles.includes('database-standby'))).toHaveLength(1);
      });
      const members = await eventually(() => list(JOINED));
      expect(members.map((each) => each.server_name)).toEqual(cluster.memberNames);
    });

    it.concurrent('a finished operation is unlisted, but only after more than one poll interval', async () => {
      const { cluster, as, offlineThresholdMs } = subject();
      const instance = { name: 'soon-made', member: firstOf(cluster.memberNames) };
      const ended = async () =>
        Object.values(Operations.parse(await read(as('admin'), '/1.0/operations?recursion=1')))
          .flat()
          .filter((each) =>
            JSON.stringify([each.resources, each.metadata?.entity_url]).includes(instance.name),
          )
          .filter(({ status_code }) => status_code >= FINAL);
      await cluster.createInstance(instance);
      const endedAtMs = Date.now();
      try {
        expect(await ended()).toMatchObject([{ description: 'Creating instance', status: 'Success' }]);
        await eventually(async () => expect(await ended()).toEqual([]));
        expect(Date.now() - endedAtMs).toBeGreaterThan(offlineThresholdMs / 5);
      } finally {
        await cluster.deleteInstance(instance);
      }
    });
  });
}

export function leavingChecks(subject: () => Subject): void {
  describe('a removed member', () => {
    it('still responds, but with its own certificate, and trusts no client', async () => {
      const { cluster, as, list } = subject();
      // Removal fails while voter roles are being reassigned, and each attempt restarts that process.
      await eventually(() => cluster.remove(JOINED), { pauseMs: 5000 });
      expect(statuses(await list())).not.toHaveProperty([JOINED]);
      // The daemon restarts itself and briefly refuses connections.
      await eventually(async () => {
        const handshake = await shakeHands(cluster.endpointOf(JOINED));
        expect(handshake.outcome).toBe('secured');
        expect(handshake).not.toMatchObject({ fingerprint: cluster.serverFingerprint });
      });
      const former = as('restricted', JOINED);
      const { status, body } = await former.ask('/1.0');
      expect(status).toBe(200);
      expect(Success.parse(body).metadata).toMatchObject({ auth: 'untrusted' });
      expect((await former.ask('/1.0/cluster')).status).toBe(403);
    });
  });
}
