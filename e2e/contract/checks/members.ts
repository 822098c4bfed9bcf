import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { STORAGE_POOL } from '#e2e/clusters/preseed.ts';
import { Cluster, Member, Members } from '../shapes/cluster.ts';
import { Failure, Success } from '../shapes/envelope.ts';
import { MemberState } from '../shapes/member-state.ts';
import { firstOf, isLeader, rowOf, statuses, type Subject } from '../subject.ts';

const memberPath = (name: string) => `/1.0/cluster/members/${encodeURIComponent(name)}`;
const LIST = '/1.0/cluster/members';

/** Checks the member endpoints of a healthy cluster. */
export function memberChecks(subject: () => Subject): void {
  const read = async (path: string, member?: string) => {
    const { status, body } = await subject().as('restricted', member).ask(path);
    expect(status).toBe(200);
    return Success.parse(body).metadata;
  };

  describe('the cluster', () => {
    it('is enabled and names the responding member', async () => {
      for (const name of subject().cluster.memberNames) {
        const cluster = Cluster.parse(await read('/1.0/cluster', name));
        expect(cluster).toMatchObject({ server_name: name, enabled: true });
      }
    });

    it('lists the source of a local pool as a key that a new member must provide', async () => {
      const { member_config: keys } = Cluster.parse(await read('/1.0/cluster'));
      expect(keys?.filter(({ name }) => name === STORAGE_POOL)).toEqual([
        {
          entity: 'storage-pool',
          name: STORAGE_POOL,
          key: 'source',
          value: subject().has('member-values') ? expect.stringMatching(/^\/.+\/storage-pools\/local$/) : '',
          description: `"source" property for storage pool "${STORAGE_POOL}"`,
        },
      ]);
    });
  });

  describe('the member list', () => {
    it('returns member paths in join order', async () => {
      expect(await read(LIST)).toEqual(subject().cluster.memberNames.map(memberPath));
    });

    it('returns full members with recursion, in the same order from every member', async () => {
      const { cluster, list } = subject();
      for (const asked of cluster.memberNames) {
        const members = await list(asked);
        expect(members.map((each) => each.server_name)).toEqual(cluster.memberNames);
        expect(members.map((each) => each.url)).toEqual(cluster.endpoints);
        for (const member of members) {
          expect(member).toMatchObject({
            status: 'Online',
            message: 'Fully operational',
            failure_domain: 'default',
            groups: ['default'],
            config: {},
          });
          expect(member.architecture).toMatch(/^(x86_64|aarch64)$/);
        }
      }
    });

    it('has three voters, one of which is the leader', async () => {
      const members = await subject().list();
      const leader = firstOf(members.filter(isLeader));
      expect(members.filter(isLeader)).toHaveLength(1);
      const isRenamed = subject().has('voter-role');
      const voter = isRenamed ? 'database-voter' : 'database';
      expect(leader.roles.includes(voter)).toBe(!isRenamed);
      expect(members.filter((each) => each !== leader).map(({ roles }) => roles)).toEqual([[voter], [voter]]);
      expect(await subject().cluster.leader()).toBe(leader.server_name);
    });

    it('ignores a filter unless filtering is supported', async () => {
      const { cluster, has } = subject();
      const filtered = Members.parse(await read(`${LIST}?recursion=1&filter=server_name%20eq%20nobody`));
      expect(filtered).toHaveLength(has('members-filtered') ? 0 : cluster.memberNames.length);
    });

    it('treats recursion above 1 as 1, and an invalid value as 0', async () => {
      expect(Members.parse(await read(`${LIST}?recursion=2`))).toHaveLength(3);
      expect(z.array(z.string()).parse(await read(`${LIST}?recursion=x`))).toHaveLength(3);
    });

    it('has no ETag and returns a full response to a conditional request', async () => {
      const client = subject().as('restricted');
      const list = await client.ask(`${LIST}?recursion=1`);
      expect(list.headers).not.toHaveProperty('etag');
      const path = memberPath(firstOf(subject().cluster.memberNames));
      const { headers } = await client.ask(path);
      expect(headers.etag).toMatch(/^"[0-9a-f]{64}"$/);
      const again = await client.ask(path, { headers: { 'if-none-match': String(headers.etag) } });
      expect(again.status).toBe(200);
    });
  });

  describe('one member', () => {
    it('matches its list entry', async () => {
      const { cluster, list } = subject();
      const members = await list();
      for (const name of cluster.memberNames) {
        expect(Member.parse(await read(memberPath(name)))).toEqual(rowOf(members, name));
      }
    });

    it('returns not found for an unknown name', async () => {
      const { status, body } = await subject().as('restricted').ask(memberPath('nobody'));
      expect(status).toBe(404);
      const error = subject().has('member-in-error')
        ? expect.stringMatching(/^Cluster member not found \{0 .*\}$/)
        : 'Cluster member not found';
      expect(Failure.parse(body)).toMatchObject({ error_code: 404, error });
    });

    it('may be renamed, to a name that must be encoded', async () => {
      const { cluster, list, has } = subject();
      const name = has('names-limited') ? 'höst-1' : 'höst 1';
      const was = cluster.memberNames.at(-1) ?? '';
      await cluster.rename(was, name);
      try {
        expect(Member.parse(await read(memberPath(name))).server_name).toBe(name);
        expect(statuses(await list())).toHaveProperty([name], 'Online');
        expect(statuses(await list())).not.toHaveProperty([was]);
        // Paths that are encoded twice cannot be requested as listed.
        const paths = z.array(z.string()).parse(await read(LIST));
        const once = memberPath(name);
        expect(paths.at(-1)).toBe(has('paths-encoded-twice') ? once.replaceAll('%', '%25') : once);
      } finally {
        await cluster.rename(name, was);
      }
    });

    it('has a state, except in LXD 5.0', async () => {
      const { cluster, as, has } = subject();
      const hasState = !has('no-member-state');
      for (const name of cluster.memberNames) {
        const { status, body } = await as('restricted').ask(`${memberPath(name)}/state`);
        expect(status).toBe(hasState ? 200 : 501);
        if (hasState) MemberState.parse(Success.parse(body).metadata);
        else expect(Failure.parse(body).error).toBe('not implemented');
      }
      const { status } = await as('restricted').ask(`${memberPath('nobody')}/state`);
      expect(status).toBe(hasState ? 404 : 501);
    });
  });
}
