import type { AlertChannel } from '../core/config/config.ts';

/** Returns a channel without credentials or filters, named after its type. */
export const testChannel = (
  type: AlertChannel['type'],
  url: string,
  overrides: Partial<AlertChannel> = {},
): AlertChannel => ({
  name: type,
  type,
  url,
  login: null,
  token: null,
  caPem: null,
  to: type === 'email' ? ['ops@example.org'] : [],
  from: type === 'email' ? { name: 'Rollcall', address: 'rollcall@example.org' } : null,
  topic: null,
  secret: null,
  extraKinds: [],
  digest: null,
  digestTime: '08:00',
  levels: null,
  clusters: null,
  members: null,
  projects: null,
  ...overrides,
});
