import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { connectTo } from '#e2e/contract/https.ts';
import { Cluster, Members } from '#e2e/contract/shapes/cluster.ts';
import { Success } from '#e2e/contract/shapes/envelope.ts';
import type { ClusterFixture } from '../cluster-fixture.ts';

/** Only Debian's Python can import the python3-pylxd package. */
const PYTHON = '/usr/bin/python3';
const CLIENT = join(import.meta.dirname, '../pylxd_client.py');
const LISTENER = join(import.meta.dirname, '../pylxd_events.py');

const Attributes = z.record(z.string(), z.unknown());
const PylxdOutput = z.object({
  cluster: Attributes,
  all: z.array(Attributes),
  get: z.record(z.string(), Attributes),
});

/** The member attributes that every pylxd release has. */
const MEMBER_ATTRIBUTES = ['url', 'database', 'server_name', 'status', 'message'];

const run = promisify(execFile);
const TIMEOUT_OPTIONS = { timeout: 60_000 };

export function pylxdScenario(fixture: () => ClusterFixture, missing: string | undefined): void {
  describe('the real pylxd, pointed at the proxy', () => {
    if (missing !== undefined) {
      it.skip(`not here: ${missing}`);
      return;
    }

    it('lists the cluster and its members with the same attributes as LXD', async () => {
      const { cluster, proxy, settled } = fixture();
      await settled();
      const { stdout } = await run(PYTHON, [CLIENT, proxy.url], TIMEOUT_OPTIONS);
      const seen = PylxdOutput.parse(JSON.parse(stdout.trim().split('\n').at(-1) ?? ''));

      const client = connectTo(cluster.endpointOf(String(seen.cluster['server_name'])), cluster.restricted);
      const get = async (path: string) => Success.parse((await client.ask(path)).body).metadata;
      const list = Members.parse(await get('/1.0/cluster/members?recursion=1'));
      const own = Cluster.parse(await get('/1.0/cluster'));
      await client.close();

      expect(seen.cluster).toEqual(own);
      expect(seen.all).toHaveLength(list.length);
      for (const [index, member] of list.entries()) {
        const { [member.server_name]: got } = seen.get;
        expect(Object.keys(got ?? {})).toEqual(expect.arrayContaining(MEMBER_ATTRIBUTES));
        expect(member).toMatchObject(got ?? {});
        expect(seen.all[index]).toEqual(got);
      }
    });

    it('receives events as LXD sends them', async () => {
      const { cluster, proxy, settled } = fixture();
      await settled();
      const [name = ''] = cluster.memberNames;
      const action = 'cluster-member-updated';
      const listening = run(PYTHON, [LISTENER, proxy.url, action], TIMEOUT_OPTIONS);
      let output = '';
      listening.child.stdout?.on('data', (text: Buffer) => {
        output += text.toString();
      });
      await expect.poll(() => output, TIMEOUT_OPTIONS).toContain('open');
      await cluster.setDescription(name, 'heard by pylxd');
      const { stdout } = await listening;
      await cluster.setDescription(name, '');
      expect(JSON.parse(stdout.trim().split('\n').at(-1) ?? '')).toMatchObject({
        type: 'lifecycle',
        metadata: { action, source: `/1.0/cluster/members/${name}` },
      });
    });
  });
}
