import type { IncomingMessage } from 'node:http';
import type { FastifyBaseLogger, FastifyInstance } from 'fastify';
import type { Authenticator } from '../auth/authenticator.ts';
import type { Oidc } from '../auth/oidc/login.ts';
import type { Passwords } from '../auth/password-login.ts';
import type { Tokens } from '../auth/tokens.ts';
import type { Viewer } from '../auth/viewer.ts';
import type { Clusters } from '../cluster/clusters.ts';
import type { ClusterConfig, Config } from '../config/config.ts';
import type { StoreLocation } from '../history/location/location.ts';
import type { HistoryStore } from '../history/store.ts';
import type { Peers } from '../peers/peers.ts';
import type { ReloadProblem } from '../wire/settings.ts';
import type { Audit } from './audit.ts';
import type { Enroller } from './enroller.ts';
import type { TlsServer } from './tls/server.ts';

/**
 * Registers the routes of one feature. `app/features.ts` lists all features. `Services` are dependencies from a layer
 * above this one.
 */
export type Feature<Services = unknown> = (
  app: FastifyInstance,
  deps: FeatureDeps & Services,
) => FeatureLifecycle | void | Promise<FeatureLifecycle | void>;

export type FeatureLifecycle = {
  /** Runs after all routes are registered and before the server listens. */
  start?(): Promise<void>;
  /**
   * Runs when the server starts to close. It must end any long-lived connections of the feature. The store
   * stays open until it resolves.
   */
  stop?(): void | Promise<void>;
};

/** A Prometheus gauge that a feature contributes to `/metrics`. */
export type FeatureGauge = {
  name: string;
  help: string;
  labels: readonly string[];
  /** Returns the samples that this user may see. */
  collect(viewer: Viewer): { labels: Record<string, string>; value: number }[];
};

export type FeatureDeps = {
  config: Config;
  clusters: Clusters;
  /**
   * Returns the current configuration of each cluster. Unlike `config.clusters`, it reflects reloads and
   * includes the demo cluster.
   */
  clusterConfigs(): readonly ClusterConfig[];
  /** Returns why the configuration on disk is not in use, or null if it is. */
  reloadProblem(): ReloadProblem | null;
  store: HistoryStore;
  /** Null for an in-memory store. */
  storeLocation: StoreLocation | null;
  /** Other Rollcall processes on the same database. Null unless the store is PostgreSQL. */
  peers: Peers | null;
  access: Authenticator;
  /** `passwords`, `oidc` and `tokens` are each null unless that login method is configured. */
  passwords: Passwords | null;
  oidc: Oidc | null;
  tokens: Tokens | null;
  audit: Audit;
  /** Features add their gauges to this list when they are registered. */
  gauges: FeatureGauge[];
  /** Null disables enrollment from the browser. */
  enroller: Enroller | null;
  /** Null when serving plain HTTP. */
  tls: TlsServer | null;
  /** The directory of the built web app. If null, only the API is served. */
  staticDir: string | null;
  /** Routes matching requests to the server's `upgrade` event. Other upgrade requests are handled as plain HTTP. */
  acceptUpgrades(matches: (request: IncomingMessage) => boolean): void;
  log: FastifyBaseLogger;
  version: string;
  /** A random ID that changes with every start of the service. */
  run: string;
  startedAtMs: number;
  now(): number;
};
