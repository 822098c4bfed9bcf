import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TestCluster } from './cluster.ts';
import { runCommand, startLine } from './command.ts';
import { startSimulated } from './simulated.ts';

describe('runCommand', () => {
  let cluster: TestCluster;
  beforeAll(async () => {
    cluster = await startSimulated({ version: 'lxd-5.0', speed: 50 });
  });
  afterAll(() => cluster.close());

  it('names the leader and the members', async () => {
    const leader = await runCommand(cluster, 'leader');
    expect(cluster.memberNames).toContain(leader);
    expect(await runCommand(cluster, ' members ')).toContain(`${leader}  ${cluster.endpointOf(leader)}`);
  });

  it('applies a command to a member', async () => {
    const [name = ''] = cluster.memberNames;
    expect(await runCommand(cluster, `rename ${name} other`)).toBe('done');
    expect(cluster.memberNames[0]).toBe('other');
    expect(await runCommand(cluster, 'add fourth')).toBe('done');
    expect(cluster.memberNames.at(-1)).toBe('fourth');
    expect(await runCommand(cluster, 'remove fourth')).toBe('done');
    expect(cluster.memberNames).not.toContain('fourth');
  });

  it('creates and deletes instances', async () => {
    const [member = ''] = cluster.memberNames;
    expect(await runCommand(cluster, `instance web-1 ${member}`)).toBe('done');
    await expect(runCommand(cluster, `instance web-1 ${member}`)).rejects.toThrow('web-1');
    expect(await runCommand(cluster, 'delete web-1')).toBe('done');
    await expect(runCommand(cluster, 'delete web-1')).rejects.toThrow('web-1');
  });

  it('reports missing input', async () => {
    expect(await runCommand(cluster, 'freeze')).toContain('needs a member name');
    expect(await runCommand(cluster, 'instance web-1')).toContain('Try help');
    expect(await runCommand(cluster, 'explode x')).toContain('Unknown command: explode');
    expect(await runCommand(cluster, '')).toBe('');
    await expect(runCommand(cluster, 'stop nobody')).rejects.toThrow('nobody');
  });
});

describe('startLine', () => {
  it('returns a shell command', () => {
    const files = { dir: '/d', clientCert: '/d/c.crt', clientKey: '/d/c.key', serverCert: '/d/s.crt' };
    expect(startLine({ endpoints: ['https://a:1', 'https://b:1'], files })).toBe(
      'LXD_ENDPOINTS=https://a:1,https://b:1 LXD_CLIENT_CERT=/d/c.crt LXD_CLIENT_KEY=/d/c.key ' +
        'LXD_SERVER_CERT=/d/s.crt npm start',
    );
  });
});
