import tls from 'node:tls';
import { afterEach, describe, expect, it } from 'vitest';
import { fingerprintOf } from '../core/util/self-signed.ts';
import { type TestTime, startTime } from '../testing/time.ts';
import { startSim } from './sim.ts';
import type { PemPair, Sim, SimOptions } from './sim.ts';
import { sendRequest, error, success } from './testing/client.ts';

let sim: Sim;
let time: TestTime;
const start = async (options: SimOptions = {}): Promise<void> => {
  time = startTime();
  sim = await startSim({ members: 3, clock: time.clock, ...options });
};
afterEach(() => sim.close());

const at = (path: string, member = 1): string => `${sim.endpoints[member - 1]}${path}`;
const membersPath = '/1.0/cluster/members?recursion=1';

async function connectTo(member: number): Promise<tls.TLSSocket> {
  const { port } = new URL(at('/', member));
  const socket = tls.connect({ host: '127.0.0.1', port: Number(port), rejectUnauthorized: false });
  await new Promise((resolve, reject) => socket.once('secureConnect', resolve).on('error', reject));
  return socket;
}

/** SHA-256 of the certificate that a member presents, lower-case hex. */
async function fingerprintAt(member: number): Promise<string> {
  const socket = await connectTo(member);
  const certificate = socket.getPeerX509Certificate();
  socket.destroy();
  if (!certificate) throw new Error('the member presented no certificate');
  return fingerprintOf(certificate);
}

const serverAt = async (origin: string, client: PemPair): Promise<unknown> =>
  (await sendRequest(`${origin}/1.0`, { client })).json;
const untrusted = success(expect.objectContaining({ auth: 'untrusted' }));
const trusted = success(expect.objectContaining({ auth: 'trusted' }));

describe('a member that is being removed', () => {
  it('closes its listener and connections, then restarts', async () => {
    await start();
    const idle = await connectTo(3);
    const closed = new Promise((resolve) => idle.once('close', resolve));
    const removed = sim.control.remove('node-3');
    await closed;
    await expect(sendRequest(at('/1.0', 3))).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    await time.during(removed);
    expect((await sendRequest(at('/1.0', 3))).status).toBe(200);
  });

  it.each(['freeze', 'kill'] as const)('has its own certificate once it recovers from a %s', async (how) => {
    await start();
    await sim.control[how]('node-3');
    await time.during(sim.control.remove('node-3'));
    await time.during(how === 'freeze' ? sim.control.thaw('node-3') : sim.control.start('node-3'));
    expect(await fingerprintAt(3)).not.toBe(sim.serverFingerprint);
    expect(await serverAt(at('', 3), sim.admin)).toEqual(untrusted);
  });

  it('stays down when it is killed meanwhile', async () => {
    await start();
    const idle = await connectTo(3);
    const closed = new Promise((resolve) => idle.once('close', resolve));
    const removed = sim.control.remove('node-3');
    await closed;
    await sim.control.kill('node-3');
    await time.during(removed);
    await expect(sendRequest(at('/1.0', 3))).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });
});

describe('a new member', () => {
  const add = async (): Promise<string> => {
    const name = await sim.control.add('node-4');
    return (await sim.control.members()).find((member) => member.name === name)?.url ?? '';
  };

  it('trusts no client on LXD 5.0 until its first heartbeat', async () => {
    await start({ version: 'lxd-5.0', members: 1 });
    const url = await add();
    const client = sim.restricted;
    expect(await serverAt(url, client)).toEqual(untrusted);
    expect((await sendRequest(url + membersPath, { client })).json).toEqual(error(403, 'not authorized'));
    // A heartbeat round starts every 10 s and takes 3 s.
    await time.pass(13_000);
    expect(await serverAt(url, client)).toEqual(trusted);
    expect((await sendRequest(url + membersPath, { client })).status).toBe(200);
  });

  it.each(['lxd-5.21', 'incus-6'] as const)(
    "trusts the cluster's clients immediately on %s",
    async (version) => {
      await start({ version });
      expect(await serverAt(await add(), sim.restricted)).toEqual(trusted);
    },
  );
});
