/**
 * The keys whose values Rollcall shows and stores with an edit. The server validates each as a number, a size, a
 * flag, a schedule, a path or the name of another object. Any other key can hold a secret.
 */

const CONFIG_KEYS: ReadonlySet<string> = new Set([
  'boot.autorestart',
  'boot.autostart',
  'boot.autostart.delay',
  'boot.autostart.priority',
  'boot.host_shutdown_timeout',
  'boot.stop.priority',
  'cluster.evacuate',
  'limits.cpu',
  'limits.cpu.allowance',
  'limits.cpu.nodes',
  'limits.cpu.priority',
  'limits.disk.priority',
  'limits.memory',
  'limits.memory.enforce',
  'limits.memory.hugepages',
  'limits.memory.swap',
  'limits.memory.swap.priority',
  'limits.processes',
  'migration.stateful',
  'placement.group',
  'scheduler.instance',
  'security.idmap.isolated',
  'security.nesting',
  'security.privileged',
  'security.protection.delete',
  'security.protection.start',
  'security.secureboot',
  'snapshots.expiry',
  'snapshots.schedule',
  'snapshots.schedule.stopped',
]);

const DEVICE_OPTIONS: ReadonlySet<string> = new Set([
  'ipv4.address',
  'ipv6.address',
  'limits.egress',
  'limits.ingress',
  'limits.max',
  'limits.read',
  'limits.write',
  'mtu',
  'network',
  'nictype',
  'parent',
  'path',
  'pool',
  'readonly',
  'size',
  'vlan',
]);

export const isHarmlessKey = (key: string): boolean => CONFIG_KEYS.has(key);
export const isHarmlessDeviceOption = (option: string): boolean => DEVICE_OPTIONS.has(option);
