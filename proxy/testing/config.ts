import type { Config } from '../core/config/config.ts';
import { DEFAULT_ALERTS } from '../core/config/options/alerts.ts';
import { DEFAULT_RETENTION } from '../core/history/upkeep/retention.ts';

/** Short, to keep tests fast. */
const POLL_INTERVAL_MS = 200;

export const TEST_CONFIG: Config = {
  listen: { host: '127.0.0.1', port: 0 },
  insecureListen: false,
  hosts: [],
  tls: null,
  publicUrl: null,
  trustedProxies: [],
  access: null,
  alerts: DEFAULT_ALERTS,
  timeZone: 'UTC',
  store: null,
  logLevel: 'info',
  rollCallIntervalMs: POLL_INTERVAL_MS,
  probeIntervalMs: POLL_INTERVAL_MS,
  history: { retention: DEFAULT_RETENTION },
  file: null,
  source: 'test',
  dataDir: '/nonexistent',
  clusters: [],
};
