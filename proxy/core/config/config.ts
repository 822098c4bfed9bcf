/** The types of the parsed configuration. Each is defined next to its options. */
export { type AlertChannel, BEARER_TYPES, CHANNEL_TYPES, EXTRA_KINDS } from './options/alert-channel.ts';
export type { AlertSettings } from './options/alerts.ts';
export type { AccessConfig } from './options/auth.ts';
export type { ClientPair, ClusterConfig } from './options/cluster.ts';
export type { MaintenanceCheck } from './options/maintenance-checks.ts';
export type { MonitoringConfig, RunsOn } from './options/monitoring.ts';
export type { Config } from './parse-config.ts';
export type { TlsConfig, TlsPair, TlsPaths } from './options/tls.ts';
export type { ListenAddress } from './values.ts';
