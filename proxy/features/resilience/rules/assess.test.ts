import { describe, expect, it } from 'vitest';
import { GIB, instance } from '#core/domain/placement/testing/state.ts';
import { Resilience } from '../wire/resilience.ts';
import { assessResilience } from './assess.ts';
import { healing, host, hosts, inputOf, remote } from './testing/inputs.ts';
import type { ResilienceInput } from './types.ts';

const findingsOf = (input: ResilienceInput) => assessResilience(input).findings;
const DOWN = { isDown: true, status: 'Offline' };
const large = remote('large', { config: { 'limits.memory': '64GiB' } });

it('has no findings for a sound cluster, and only the limit about backups', () => {
  const assessment = assessResilience(inputOf([remote('web')]));
  expect(Resilience.parse({ ...assessment, observedAtMs: 0 })).toEqual({ ...assessment, observedAtMs: 0 });
  expect(assessment).toMatchObject({
    findingCount: 0,
    findings: [],
    limits: [expect.stringContaining('backups')],
  });
});

it('lists members that are up, then their failure domains', () => {
  const members = hosts(DOWN, { failureDomain: 'b' }, { failureDomain: 'b' });
  const { scenarios, limits } = assessResilience(inputOf([], { members }));
  expect(scenarios.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'member node-2',
    'member node-3',
    'domain b',
  ]);
  expect(limits).toEqual([expect.stringContaining('node-1 is already down')]);
});

it.each<[string, ResilienceInput]>([
  ['The cluster survives the loss of any one member, and no instance stays down.', inputOf([remote('web')])],
  ['If node-2 or node-3 fails, quorum is lost.', inputOf([instance('db')], { members: hosts(DOWN) })],
  ['Quorum is already lost.', inputOf([instance('db')], { members: hosts(DOWN, DOWN) })],
  [
    'If node-3 fails, 2 instances stay down.',
    inputOf([instance('a', { location: 'node-1' }), instance('b'), instance('c')]),
  ],
  [
    'If node-3 fails and healing is off (the default), 1 instance stays down.',
    inputOf([remote('web')], healing('unknown')),
  ],
  ['If node-3 fails, node-1 may reach 125% of its memory.', inputOf([large])],
  [
    'The cluster survives the loss of any one member. The effect on instances is unknown.',
    inputOf([], { instancesReadable: false }),
  ],
  ['No member is known to be up.', inputOf([], { members: [] })],
])('summarizes the worst failure: %s', (summary, input) => {
  expect(assessResilience(input).summary).toBe(summary);
});

it('names unread inputs as limits only if healing can run', () => {
  const unread = { projects: null, hasScriptlet: null };
  expect(assessResilience(inputOf([remote('web')], unread, 'Incus 7')).limits).toEqual([
    expect.stringContaining('backups'),
    expect.stringContaining('ping'),
    expect.stringContaining('scriptlet'),
    expect.stringContaining('projects'),
  ]);
  expect(assessResilience(inputOf([remote('web')], unread, 'LXD 5.0'))).toMatchObject({
    healing: { state: 'off', source: 'version' },
    limits: [],
  });
});

describe('capacity', () => {
  const { memoryUsageBytes: _usage, ...unsized } = instance('unsized');

  it('sums the running instances, largest first', () => {
    const instances = [
      unsized,
      instance('container', { memoryUsageBytes: 2 * GIB }),
      instance('vm', { type: 'virtual-machine' }),
      instance('quarter', { config: { 'limits.memory': '25%' } }),
      instance('stopped', { status: 'Stopped' }),
    ];
    const { capacity, limits } = assessResilience(inputOf(instances));
    expect(capacity[2]).toMatchObject({
      totalBytes: 64 * GIB,
      usedBytes: 16 * GIB,
      committedBytes: 19 * GIB,
    });
    expect(capacity[2]?.instances.map(({ basis }) => basis)).toEqual([
      'limit',
      'usage',
      'default',
      'unknown',
    ]);
    expect(limits).toEqual(['Memory figures leave out 1 instance of unknown size.']);
  });

  it('distinguishes an empty member from one whose instances are unknown', () => {
    const { capacity } = assessResilience(inputOf([unsized], { members: hosts(DOWN) }));
    expect(capacity.map(({ committedBytes }) => committedBytes)).toEqual([null, 0, null]);
    expect(capacity[0]?.usedBytes).toBeNull();
  });
});

describe('findings', () => {
  it('reports voters in one failure domain, with a quoted command for the product', () => {
    const rack = { failureDomain: 'a' };
    const members = [...hosts({ ...rack, server_name: "it's" }, rack, rack), host('node-4', { vote: null })];
    expect(findingsOf(inputOf([], { members }, 'Incus 7'))).toMatchObject([
      { code: 'voters-in-one-domain', command: String.raw`incus cluster edit 'it'\''s'` },
    ]);
  });

  it.each([
    ['default', []],
    ['a', ['voters-in-one-domain']],
  ])('with all voters in the default domain and a spare in %s, reports %j', (failureDomain, codes) => {
    const unset = { failureDomain: 'default' };
    const members = [...hosts(unset, unset, unset), host('node-4', { vote: null, failureDomain })];
    expect(findingsOf(inputOf([], { members }, 'Incus 7')).map(({ code }) => code)).toEqual(codes);
  });

  it('groups instances without another eligible member by reason', () => {
    const config = { 'volatile.cluster.group': 'gpu' };
    const instances = [
      remote('a', { config }),
      instance('b', { config }),
      remote('pinned', { config: { ...config, 'cluster.evacuate': 'stop' } }),
      remote('arm', { architecture: 'aarch64' }),
    ];
    const members = hosts({}, {}, { groups: ['gpu'] });
    expect(findingsOf(inputOf(instances, { members }, 'Incus 7'))).toMatchObject([
      { text: expect.stringContaining('a and b have'), command: 'incus cluster group edit gpu' },
      { code: 'no-eligible-member', members: ['node-3'], fix: expect.stringContaining('aarch64') },
    ]);
  });

  it('does not report missing targets during maintenance or on a standalone server', () => {
    const members = hosts(DOWN, { status: 'Evacuated' });
    expect(findingsOf(inputOf([remote('web')], { members }))).toEqual([]);
    expect(findingsOf(inputOf([remote('web')], { isStandalone: true, members: [host('node-3')] }))).toEqual(
      [],
    );
  });

  it('reports all overloads in one finding, unless healing is off', () => {
    const instances = [large, { ...large, name: 'other', location: 'node-1' }];
    expect(findingsOf(inputOf(instances))).toMatchObject([
      { code: 'overload', members: ['node-1', 'node-3'] },
    ]);
    expect(findingsOf(inputOf(instances, healing('off')))).toEqual([]);
  });

  it('names the members whose kernel or version differs, and ignores unknown values', () => {
    const members = hosts({ kernel: '6.1.0', serverVersion: null }, {}, { serverVersion: '6.10' });
    expect(findingsOf(inputOf([], { members }))).toMatchObject([
      { code: 'mixed-kernels', members: ['node-1'] },
      { code: 'mixed-versions', text: 'Members run different LXD versions: 6.9 on node-2; 6.10 on node-3.' },
    ]);
  });

  it('reports each pool that will be full within 14 days once', () => {
    const growth = (pool: string, member: string | null, bytesPerDay: number) => ({
      pool,
      member,
      usedBytes: 860,
      totalBytes: 1000,
      bytesPerDay,
    });
    const poolGrowth = [
      growth('local', 'node-1', 10),
      growth('local', 'node-2', 20),
      growth('local', 'node-3', 9),
      growth('ceph', null, 200),
      growth('shrinking', null, -5),
    ];
    expect(findingsOf(inputOf([], { poolGrowth }))).toMatchObject([
      {
        text: 'Pool ceph will be full within a day at its current growth.',
        command: 'lxc storage info ceph',
      },
      { members: ['node-2', 'node-1'], command: 'lxc storage info --target node-2 local' },
    ]);
  });
});
