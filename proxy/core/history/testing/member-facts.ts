import { memberLane } from '../facts.ts';
import type { Fact } from '../store.ts';
import type { MemberFact, PoolsFact } from '../stored/member.ts';
import { fact } from './batches.ts';

export type TestPool = { name: string; driver: string; remote: boolean };

/** Returns the records of an online member with these pools. */
export function memberFacts(name: string, fromMs: number, pools: readonly TestPool[]): Fact[] {
  const member: MemberFact = {
    server_name: name,
    url: `https://${name}.example:8443`,
    database: false,
    status: 'Online',
    message: '',
    architecture: 'x86_64',
    roles: [],
    failure_domain: 'default',
    description: '',
    config: {},
    groups: [],
    statusSince: { atMs: fromMs, witnessed: false },
    probe: {
      state: 'answering',
      version: null,
      failure: null,
      since: { atMs: fromMs, witnessed: false },
      observed: 'fresh',
    },
  };
  const stored: PoolsFact = {
    part: { status: 'ok', failure: null, observed: 'fresh', failingSinceMs: null },
    value: pools.map(({ name: pool, driver, remote }) => ({
      name: pool,
      pool: { name: pool, driver, description: '', status: 'Created' },
      remote,
      inodes: null,
      totalBytes: 2 ** 45,
    })),
  };
  return [
    fact(name, fromMs, member),
    fact(name, fromMs, stored, 'pools'),
    fact(memberLane(name), fromMs, { status: 'Online', ours: 'answering' }, 'lane'),
  ];
}
