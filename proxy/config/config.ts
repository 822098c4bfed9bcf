/** The types of the parsed configuration. Each is defined next to its options. */
export { type AlertChannel, BEARER_TYPES, CHANNEL_TYPES, EXTRA_KINDS } from './alert-channel.ts';
export type { AlertSettings } from './alerts.ts';
export type { AccessConfig } from './auth.ts';
export type { ClientPair, ClusterConfig } from './cluster.ts';
export type { MaintenanceCheck } from './maintenance-checks.ts';
export type { MonitoringConfig, RunsOn } from './monitoring.ts';
export type { Config } from './parse-config.ts';
export type { TlsConfig, TlsPair, TlsPaths } from './tls.ts';
export type { ListenAddress } from './values.ts';
