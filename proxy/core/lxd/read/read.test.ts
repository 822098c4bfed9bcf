import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ok } from '#core/util/result.ts';
import { onlyGets } from '../testing/only-gets.ts';
import { createUserKeys } from '../user-keys.ts';
import { fetchAllInstances, fetchInstance } from './instances.ts';
import { fetchAllOperations } from './operations.ts';
import { fetchAllPools, fetchPoolUsage } from './pools.ts';
import { type ReadResult, createResponseCache, read } from './read.ts';
import { fetchResources } from './resources.ts';
import { fetchMemberState } from './state.ts';
import { fetchWarnings } from './warnings.ts';

const ORIGIN = 'https://node-1:8443';
const OPTIONS = { deadlineMs: 1000 };

/** A client stub that returns this metadata or error and records the requested paths. */
function answering(metadata: unknown, error?: { code: number; text: string }) {
  const asked: string[] = [];
  const envelope =
    error === undefined
      ? { type: 'sync', status: 'Success', status_code: 200, metadata }
      : { type: 'error', error_code: error.code, error: error.text, metadata: null };
  const client = onlyGets(async (_origin, path) => {
    asked.push(path);
    return ok({
      status: error?.code ?? 200,
      contentType: 'application/json',
      etag: null,
      date: null,
      body: Buffer.from(JSON.stringify(envelope)),
      ms: 3,
    });
  });
  return { client, asked };
}
/** Returns the parsed value or the failure. */
const valueOf = (answer: Awaited<ReadResult<unknown>>): unknown =>
  answer.ok ? answer.value.value : answer.error;

describe('the response cache', () => {
  it("parses a response only if it differs from that server's previous one", async () => {
    const last = createResponseCache<{ load: number }>('server');
    let load = 1;
    const client = onlyGets((...asked) => answering({ load }).client.get(...asked));
    const ask = async (origin: string) =>
      valueOf(await read(client, origin, '/1.0', z.object({ load: z.number() }), OPTIONS, last));
    const first = await ask(ORIGIN);
    expect(first).toEqual({ load: 1 });
    expect(await ask(ORIGIN)).toBe(first);
    load = 2;
    expect(await ask('https://node-2:8443')).toEqual({ load: 2 });
    expect(await ask(ORIGIN)).toEqual({ load: 2 });
  });

  it('reuses the instance list if another server sends an identical response', async () => {
    const { client } = answering([{ name: 'web-1', config: { 'user.note': 'dropped' } }]);
    const first = valueOf(await fetchAllInstances(client, ORIGIN, OPTIONS));
    expect(first).toMatchObject([{ name: 'web-1' }]);
    expect(valueOf(await fetchAllInstances(client, 'https://node-2:8443', OPTIONS))).toBe(first);
  });
});

describe('instances', () => {
  const raw = {
    name: 'web-1',
    project: 'shop',
    type: 'container',
    status: 'Running',
    status_code: 103,
    location: 'node-1',
    architecture: 'x86_64',
    description: '',
    ephemeral: false,
    stateful: false,
    profiles: ['default'],
    created_at: '2026-11-23T10:57:27.217897438Z',
    last_used_at: '1970-01-01T00:00:00Z',
    config: { 'user.password': 'hunter2' },
    expanded_config: { 'user.password': 'hunter2' },
    devices: { root: { path: '/' } },
    expanded_devices: { root: { path: '/' } },
  };

  it('are read without their configuration', async () => {
    const { client, asked } = answering([raw]);
    const answer = await fetchAllInstances(client, ORIGIN, OPTIONS);
    expect(asked).toEqual(['/1.0/instances?recursion=1&all-projects=true']);
    expect(valueOf(answer)).toEqual([
      {
        name: 'web-1',
        project: 'shop',
        type: 'container',
        status: 'Running',
        location: 'node-1',
        architecture: 'x86_64',
        description: '',
        ephemeral: false,
        stateful: false,
        profiles: ['default'],
        createdAtMs: Date.parse(raw.created_at),
        lastUsedAtMs: null,
      },
    ]);
  });

  it('include the addresses configured on their devices', async () => {
    const devices = {
      eth0: { type: 'nic', 'ipv4.address': '10.1.2.3', 'ipv6.address': 'auto' },
      eth1: { type: 'nic', 'ipv6.address': 'fd42::3' },
      odd: { 'ipv4.address': 4 },
      none: null,
    };
    const { client } = answering([{ ...raw, expanded_devices: devices }]);
    const answer = await fetchAllInstances(client, ORIGIN, OPTIONS);
    expect(valueOf(answer)).toMatchObject([{ addresses: ['10.1.2.3', 'fd42::3'] }]);
  });

  it('include network-assigned addresses only while running', async () => {
    const config = {
      'volatile.eth0.last_state.ip_addresses': '10.1.2.3,fd42::3',
      'volatile.eth1.last_state.ip_addresses': '',
      'volatile.eth0.hwaddr': '00:16:3e:00:00:01',
    };
    const expanded_devices = { eth0: { type: 'nic', 'ipv4.address': '10.1.2.3' } };
    const running = { ...raw, config, expanded_devices };
    const { client } = answering([running, { ...running, status: 'Stopped' }, { ...raw, config: null }]);
    const answer = valueOf(await fetchAllInstances(client, ORIGIN, OPTIONS));
    expect(answer).toMatchObject([
      { addresses: ['10.1.2.3', 'fd42::3'] },
      { addresses: ['10.1.2.3'] },
      expect.not.objectContaining({ addresses: expect.anything() }),
    ]);
  });

  it('include generated and configured MAC addresses', async () => {
    const config = {
      'volatile.eth0.hwaddr': '00:16:3e:00:00:01',
      'volatile.eth1.last_state.hwaddr': '02:00:00:00:00:09',
    };
    const expanded_devices = { eth1: { type: 'nic', hwaddr: '00:16:3E:00:00:02' } };
    const { client } = answering([{ ...raw, config, expanded_devices }]);
    expect(valueOf(await fetchAllInstances(client, ORIGIN, OPTIONS))).toMatchObject([
      { macs: ['00:16:3e:00:00:01', '00:16:3e:00:00:02'] },
    ]);
  });

  it('can be matched by a user key from a profile, whose value is dropped', async () => {
    const userKeys = createUserKeys('a private key');
    const { client } = answering({ ...raw, config: {}, expanded_config: { 'user.team': 'billing' } });
    const answer = await fetchInstance(client, ORIGIN, raw, OPTIONS, userKeys);
    expect(answer.ok && userKeys.matcher(['user.team=billing'])(answer.value.value)).toBe(true);
    expect(JSON.stringify(answer)).not.toContain('billing');
  });

  it('are requested individually with the name and project URL-encoded', async () => {
    const { client, asked } = answering(raw);
    await fetchInstance(client, ORIGIN, { name: 'a/b?c', project: 'x&y=z' }, OPTIONS);
    expect(asked).toEqual(['/1.0/instances/a%2Fb%3Fc?project=x%26y%3Dz']);
  });
});

describe('operations', () => {
  it('are read for all statuses, and for all projects if supported', async () => {
    const operation = (id: string, status_code: number) => ({
      id,
      status: 'x',
      status_code,
      metadata: { secret: 'no' },
    });
    const { client, asked } = answering({ running: [operation('a', 103)], success: [operation('b', 200)] });
    const answer = await fetchAllOperations(client, ORIGIN, true, OPTIONS);
    await fetchAllOperations(client, ORIGIN, false, OPTIONS);
    expect(asked).toEqual(['/1.0/operations?recursion=1&all-projects=true', '/1.0/operations?recursion=1']);
    expect(valueOf(answer)).toMatchObject([{ id: 'a' }, { id: 'b' }]);
    expect(JSON.stringify(answer)).not.toContain('secret');
  });

  it('may be empty or null', async () => {
    for (const none of [{}, null]) {
      expect(valueOf(await fetchAllOperations(answering(none).client, ORIGIN, false, OPTIONS))).toEqual([]);
    }
  });
});

describe('pools', () => {
  it('are read without their configuration', async () => {
    const raw = {
      name: 'local',
      driver: 'zfs',
      description: 'x',
      status: 'Created',
      config: { source: 'tank' },
    };
    expect(valueOf(await fetchAllPools(answering([raw]).client, ORIGIN, [], OPTIONS))).toEqual([
      { name: 'local', driver: 'zfs', description: 'x', status: 'Created' },
    ]);
  });

  it('may have no inodes', async () => {
    const { client, asked } = answering({ space: { used: 1, total: 2 } });
    const answer = await fetchPoolUsage(client, ORIGIN, 'a b', OPTIONS);
    expect(asked).toEqual(['/1.0/storage-pools/a%20b/resources']);
    expect(valueOf(answer)).toEqual({ space: { used: 1, total: 2 }, inodes: null });
  });
});

it('reads valid hardware fields, and drops invalid and unknown ones', async () => {
  const raw = {
    cpu: {
      architecture: 'x86_64',
      total: 2,
      sockets: [null, { name: 'Xeon', socket: 0, cores: 'many', novelty: 1 }],
    },
    memory: { total: 'lots', used: 5 },
    storage: null,
    system: { uuid: '', firmware: null, motherboard: { vendor: 'ACME' } },
    quantum: { qubits: 5 },
  };
  const answer = await fetchResources(answering(raw).client, ORIGIN, OPTIONS);
  expect(valueOf(answer)).toMatchObject({
    cpu: { total: 2, sockets: [{ name: 'Xeon', socket: 0, cores: [], frequency: null }] },
    memory: { total: null, used: 5, nodes: [] },
    storage: null,
    gpu: null,
    system: { firmware: null, motherboard: { vendor: 'ACME', serial: '' } },
  });
  expect(JSON.stringify(answer)).not.toMatch(/novelty|quantum/);
});

it("reads a member's state by its URL-encoded name", async () => {
  const sysinfo = {
    uptime: 3535,
    load_averages: [0, 0.01, 0.04],
    total_ram: 4,
    free_ram: 3,
    shared_ram: 2,
    buffered_ram: 1,
    total_swap: 0,
    free_swap: 0,
    processes: 235,
  };
  const { client, asked } = answering({ sysinfo, storage_pools: null });
  const answer = await fetchMemberState(client, ORIGIN, 'rack 1', OPTIONS);
  expect(asked).toEqual(['/1.0/cluster/members/rack%201/state']);
  expect(valueOf(answer)).toEqual({ sysinfo: { ...sysinfo, logical_cpus: null }, storage_pools: {} });
});

it('names the endpoint and the field for an invalid member state', async () => {
  const answer = await fetchMemberState(answering({ sysinfo: { uptime: -5 } }).client, ORIGIN, 'a', OPTIONS);
  expect(answer).toMatchObject({
    ok: true,
    value: {
      leftOut: { kind: 'garbage', message: expect.stringMatching(/members\/a\/state.*sysinfo\.uptime/) },
    },
  });
});

describe('impossible values from a member', () => {
  const sysinfo = {
    uptime: 3535,
    load_averages: [0, 0.01, 0.04],
    total_ram: 64e9,
    free_ram: 30e9,
    shared_ram: 0,
    buffered_ram: 0,
    total_swap: 0,
    free_swap: 0,
    processes: 235,
    logical_cpus: 8,
  };
  const well = { space: { used: 1e11, total: 1e12 }, inodes: null };
  // An unsigned 64-bit underflow, as parsed from JSON.
  const BELOW_ZERO = 18446744073709547520;

  it.each([
    ['a pool that is empty', {}, { odd: { space: { total: 1e12 } } }, {}, { odd: { used: 0, total: 1e12 } }],
    ['more used than there is', {}, { odd: { space: { used: BELOW_ZERO, total: 1e12 } } }, {}, {}],
    ['a thin pool above its size', {}, { odd: { space: { used: 1.3e12, total: 1e12 } } }, {}, {}],
    ['a pool without numbers', {}, { odd: null }, {}, {}],
    ['more free than there is', { free_ram: BELOW_ZERO }, {}, { free_ram: null }, {}],
    ['no loads', { load_averages: [1, null, 1] }, {}, { load_averages: null }, {}],
    ['an out-of-range load', { load_averages: [1, 1.8e19, 1] }, {}, { load_averages: null }, {}],
    ['an out-of-range uptime', { uptime: 2 ** 64 }, {}, { uptime: null }, {}],
    ['an out-of-range pool size', {}, { odd: { space: { used: 1e11, total: 2 ** 64 } } }, {}, {}],
  ])('do not affect other state fields: %s', async (_what, oddSysinfo, oddPools, readSysinfo, readPools) => {
    const raw = { sysinfo: { ...sysinfo, ...oddSysinfo }, storage_pools: { ...oddPools, well } };
    const answer = await fetchMemberState(answering(raw).client, ORIGIN, 'a', OPTIONS);
    const pools = Object.entries(readPools).map(([name, space]) => [name, { space, inodes: null }]);
    expect(valueOf(answer)).toEqual({
      sysinfo: { ...sysinfo, ...readSysinfo },
      storage_pools: { ...Object.fromEntries(pools), well },
    });
  });

  it('become null for used memory', async () => {
    const raw = { memory: { used: BELOW_ZERO, total: 64e9, nodes: [{ used: BELOW_ZERO, total: 32e9 }] } };
    expect(valueOf(await fetchResources(answering(raw).client, ORIGIN, OPTIONS))).toMatchObject({
      memory: { used: null, total: 64e9, nodes: [{ used: null, total: 32e9 }] },
    });
  });

  it.each([
    [1000, 1000],
    [65_535, null],
    [4_294_967_295, null],
  ])('become null for the link speed, while valid ones are kept: %d', async (link_speed, known) => {
    const raw = {
      network: { total: 1, cards: [{ ports: [{ id: 'eth0', link_detected: true, link_speed }] }] },
    };
    expect(valueOf(await fetchResources(answering(raw).client, ORIGIN, OPTIONS))).toMatchObject({
      network: { cards: [{ ports: [{ id: 'eth0', link_speed: known }] }] },
    });
  });

  it.each([
    [-1, null],
    [BELOW_ZERO, null],
    [0, 0],
  ])('become null for CPU and memory totals, while valid ones are kept: %d', async (total, known) => {
    const raw = { cpu: { total }, memory: { used: 1e9, total } };
    expect(valueOf(await fetchResources(answering(raw).client, ORIGIN, OPTIONS))).toMatchObject({
      cpu: { total: known },
      memory: { used: 1e9, total: known },
    });
  });
});

it('reads warnings, and reports a 403 as forbidden', async () => {
  const raw = {
    uuid: 'w',
    type: 'Offline cluster member',
    severity: 'low',
    status: 'new',
    count: 3,
    last_seen_at: 'x',
  };
  expect(valueOf(await fetchWarnings(answering([raw]).client, ORIGIN, OPTIONS))).toMatchObject([
    { uuid: 'w', count: 3, lastSeenAtMs: null, firstSeenAtMs: null, entity_url: '' },
  ]);
  const refused = answering(null, { code: 403, text: 'Certificate is restricted' });
  expect(await fetchWarnings(refused.client, ORIGIN, OPTIONS)).toMatchObject({
    error: { kind: 'forbidden' },
  });
});
