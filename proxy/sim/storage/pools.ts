import type { Clock } from '#core/util/clock.ts';
import { hostOf } from '../hardware/host.ts';
import { drift, wholePages } from '../hardware/metrics.ts';
import type { Member } from '../member.ts';
import { hashOf, seededRandom } from '../random.ts';

export type SharedDriver = 'ceph' | 'powerflex';

export type Pool = {
  name: string;
  driver: 'dir' | SharedDriver;
  description: string;
  /** The pool's cluster-wide configuration, without member-specific keys. */
  config: Record<string, string>;
  /** All members report the same usage for a shared pool. */
  isShared: boolean;
};

const local: Pool = { name: 'local', driver: 'dir', description: '', config: {}, isShared: false };

const remote: Pool = {
  name: 'remote',
  driver: 'ceph',
  description: 'Replicated three times',
  config: {
    'ceph.cluster_name': 'ceph',
    'ceph.osd.pg_num': '32',
    'ceph.osd.pool_name': 'instances',
    'ceph.user.name': 'cluster',
    'volatile.pool.pristine': 'true',
  },
  isShared: true,
};

const powerflex: Pool = {
  ...remote,
  driver: 'powerflex',
  description: 'Storage array',
  config: { 'powerflex.pool': 'instances' },
};

/** Space is in bytes. Inode counts are 0 if the driver has no inodes. */
type Usage = { space: { used: number; total: number }; inodes: { used: number; total: number } };

type Options = { clock: Clock; seed: number; /** The initial number of members. */ memberCount: number };

/**
 * The simulated storage pools: a local pool on each member, plus a shared pool in clusters of three or more
 * members.
 */
export class Pools {
  readonly #options: Options;
  readonly #pools: readonly Pool[];
  /** Usage overrides from 0 to 1, keyed by pool and, for local pools, member. */
  readonly #filled = new Map<string, number>();
  /** The pools that failed to mount, as `POOL/MEMBER_ID` keys. */
  readonly #unavailable = new Set<string>();

  readonly #hung = new Set<string>();
  /** The number of programs that wait for a hung pool, by member ID. */
  readonly #work = new Map<Member['id'], number>();
  /** Replaces the usage that is generated from the seed. */
  usedBytesAt?: (pool: Pool, member: Member, atMs: number) => number;

  constructor(options: Options, sharedDriver: SharedDriver = 'ceph') {
    this.#options = options;
    this.#pools = options.memberCount >= 3 ? [local, sharedDriver === 'ceph' ? remote : powerflex] : [local];
  }

  list(): readonly Pool[] {
    return this.#pools;
  }

  find(name: string): Pool | undefined {
    return this.#pools.find((pool) => pool.name === name);
  }

  /** Overrides the usage with a fraction from 0 to 1. Null clears the override. */
  fill(pool: Pool, member: Member, share: number | null): void {
    const key = keyOf(pool, member);
    if (share === null) this.#filled.delete(key);
    else this.#filled.set(key, share);
  }

  filledShare(pool: Pool, member: Member): number | undefined {
    return this.#filled.get(keyOf(pool, member));
  }

  setAvailable({ name }: Pool, { id }: Member, available: boolean): void {
    if (available) this.#unavailable.delete(`${name}/${id}`);
    else this.#unavailable.add(`${name}/${id}`);
  }

  isAvailable(name: string, { id }: Member): boolean {
    return !this.#unavailable.has(`${name}/${id}`);
  }

  setHung(pool: Pool, member: Member, isHung: boolean): void {
    if (isHung) this.#hung.add(keyOf(pool, member));
    else this.#hung.delete(keyOf(pool, member));
  }

  isHung(pool: Pool, member: Member): boolean {
    return this.#hung.has(keyOf(pool, member));
  }

  /** Counts a waiting program until the returned function is called. */
  beginWork(member: Member): () => void {
    const add = (change: number): void =>
      void this.#work.set(member.id, this.outstandingWork(member) + change);
    add(1);
    return () => add(-1);
  }

  outstandingWork({ id }: Member): number {
    return this.#work.get(id) ?? 0;
  }

  clearFaults(): void {
    this.#hung.clear();
    this.#filled.clear();
  }

  usage(pool: Pool, member: Member): Usage {
    const { clock, seed, memberCount } = this.#options;
    const random = seededRandom(hashOf(`${seed}/${keyOf(pool, member)}`));
    const baseline = 0.15 + 0.5 * random() + 0.05 * drift(random, clock.nowMs());
    const total = wholePages(
      pool.isShared ? memberCount * 10_000_000_000_000 : hostOf(member.id, seed).poolDisk.size * 0.98,
    );
    const usedBytes = this.usedBytesAt?.(pool, member, clock.nowMs());
    const share =
      this.filledShare(pool, member) ?? (usedBytes === undefined ? baseline : Math.min(1, usedBytes / total));
    const inodes = pool.isShared ? 0 : Math.floor(total / 16_384);
    return {
      space: { used: wholePages(total * share), total },
      inodes: { used: Math.floor(inodes * share * 0.2), total: inodes },
    };
  }
}

const keyOf = (pool: Pool, member: Member): string =>
  pool.isShared ? pool.name : `${pool.name}/${member.id}`;
