import type { Member } from '../member.ts';
import { hashOf, pick } from '../random.ts';
import type { Random } from '../random.ts';
import type { Pool } from '../storage/pools.ts';
import { isUp, withoutFaults } from './instance.ts';
import type { Instance, InstanceStatus } from './instance.ts';
import { secretPrefix } from './settings.ts';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** Instance name prefixes, by project. */
const roles = {
  default: ['git', 'mail', 'wiki', 'dns', 'vpn', 'monitor', 'ldap', 'backup', 'registry', 'bastion'],
  web: ['frontend', 'api', 'cache', 'db', 'queue', 'search', 'proxy', 'cdn'],
  batch: ['runner', 'worker', 'render', 'import', 'report'],
} as const;

const projectOf = (random: Random): keyof typeof roles => {
  const drawn = random();
  if (drawn < 0.65) return 'default';
  return drawn < 0.88 ? 'web' : 'batch';
};

function statusOf(random: Random): InstanceStatus {
  const drawn = random();
  if (drawn < 0.8) return 'Running';
  if (drawn < 0.96) return 'Stopped';
  return drawn < 0.99 ? 'Frozen' : 'Error';
}

/**
 * Returns a random time between the instance's creation and now. Returns null for some stopped instances, to
 * simulate ones that never ran.
 */
function lastUsed(random: Random, nowMs: number, createdAtMs: number, status: InstanceStatus): number | null {
  if (status === 'Stopped' && random() < 0.2) return null;
  return Math.round(createdAtMs + random() ** 0.3 * (nowMs - createdAtMs));
}

type PopulateOptions = { random: Random; nowMs: number; members: readonly Member[]; pools: readonly Pool[] };

/** Generates `count` instances on random members. Names are unique within a project. */
export function populate(
  count: number,
  { random, nowMs, members, pools }: PopulateOptions,
): Omit<Instance, 'id'>[] {
  const taken = new Map<string, number>();
  return Array.from({ length: count }, () => {
    const project = projectOf(random);
    const role = pick(random, roles[project]) ?? 'host';
    const number = (taken.get(`${project}/${role}`) ?? 0) + 1;
    taken.set(`${project}/${role}`, number);
    const status = statusOf(random);
    const createdAtMs = Math.round(nowMs - hourMs - random() * 700 * dayMs);
    const name = `${role}-${number}`;
    const type = random() < 0.25 ? 'virtual-machine' : 'container';
    const member = pick(random, members);
    const pool = (random() < 0.3 ? pools.at(-1) : pools[0])?.name ?? 'local';
    const hash = hashOf(`${project}/${name}/data`);
    const data = {
      path: '/srv/data',
      source: `/srv/tenants/${secretPrefix}${hash.toString(16)}`,
      type: 'disk',
    };
    return {
      name,
      project,
      type,
      status,
      memberId: member?.id ?? 0,
      pool,
      description: random() < 0.3 ? `${role} for ${project === 'default' ? 'all teams' : project}` : '',
      // Generated instances are never ephemeral, because an evacuation would delete them.
      ephemeral: false,
      architecture: member?.architecture ?? 'x86_64',
      config: {
        // Set the mode explicitly. With `auto`, a disk that mounts a host directory would crash LXD 5.
        'cluster.evacuate': pool === 'local' ? 'stop' : 'migrate',
        ...(project === 'batch' && random() < 0.5 ? { 'boot.autostart': 'false' } : {}),
      },
      devices: type === 'container' && pool === 'local' && hash % 2 === 0 ? { data } : {},
      lastPower: isUp({ status }) ? 'RUNNING' : 'STOPPED',
      memoryUsage: null,
      ...withoutFaults,
      createdAtMs,
      lastUsedAtMs: lastUsed(random, nowMs, createdAtMs, status),
    };
  });
}
