// Input for `lxd init --preseed` and `incus admin init --preseed`, written as JSON, which is valid YAML.

export const STORAGE_POOL = 'local';

/** `address` is host:port. */
const serverSettings = (address: string): object => ({
  config: {
    'core.https_address': address,
    // Disables requests to image servers. Incus rejects a number here.
    'images.auto_update_interval': '0',
  },
  storage_pools: [{ name: STORAGE_POOL, driver: 'dir' }],
  profiles: [{ name: 'default', devices: { root: { type: 'disk', path: '/', pool: STORAGE_POOL } } }],
});

export const standalonePreseed = (address: string): string => JSON.stringify(serverSettings(address));

export const bootstrapPreseed = (name: string, address: string): string =>
  JSON.stringify({ ...serverSettings(address), cluster: { server_name: name, enabled: true } });

/** The token contains the member's name. */
export function joinPreseed(address: string, token: string): string {
  return JSON.stringify({
    cluster: {
      enabled: true,
      server_address: address,
      cluster_token: token,
      member_config: [{ entity: 'storage-pool', name: STORAGE_POOL, key: 'source', value: '' }],
    },
  });
}
