/** Builds the HTTP server: the shared plugins first, then the features, then the web app. */

import type { IncomingMessage, RequestListener } from 'node:http';
import type { ServerOptions } from 'node:https';
import swagger from '@fastify/swagger';
import fastify, { type FastifyInstance, LogController } from 'fastify';
import { createJsonSchemaTransform, serializerCompiler, validatorCompiler } from 'fastify-type-provider-zod';
import { stripBasePath } from '../core/auth/base-path.ts';
import { createAudit } from '../core/http/audit.ts';
import type { Feature, FeatureDeps, FeatureLifecycle } from '../core/http/feature.ts';
import { installationFor } from '../core/http/installation.ts';
import { registerAuthorization } from '../core/http/plugins/authorize.ts';
import { limitConnections } from '../core/http/plugins/connections.ts';
import { apiError, sendError, rejectConnection, registerErrors } from '../core/http/plugins/errors.ts';
import { registerHeaders } from '../core/http/plugins/headers.ts';
import { registerHost } from '../core/http/plugins/host.ts';
import { registerIdempotency } from '../core/http/plugins/idempotency.ts';
import { registerOtherOriginReport } from '../core/http/plugins/other-origin.ts';
import { registerRouteDefaults } from '../core/http/plugins/rules.ts';
import { registerStatic } from '../core/http/plugins/static.ts';
import { createQuota } from '../core/http/quota.ts';
import type { TlsServer } from '../core/http/tls/server.ts';
import { createActions } from '../features/actions/actions.ts';
import { createDigests } from '../features/digest/digests.ts';
import { FEATURES } from './features.ts';
import { registerFieldDescriptions } from './field-descriptions.ts';

export type AppDeps = Omit<FeatureDeps, 'audit' | 'gauges' | 'acceptUpgrades'> & { demoFeature?: Feature };

type UpgradeMatcher = (request: IncomingMessage) => boolean;

/** Twice the maximum number of event streams, to leave room for ordinary requests. */
const MAX_CONNECTIONS = 4000;
/** A browser opens up to six connections, so this allows dozens of users behind one address. */
const MAX_CONNECTIONS_PER_ADDRESS = 400;
const TIMEOUTS = { requestTimeout: 30_000, keepAliveTimeout: 72_000 };
const TIMEOUT_CHECK_INTERVAL_MS = 5000;
/** How long in-flight requests may continue after the server starts to close. */
const SHUTDOWN_GRACE_MS = 2000;

/** Returns a server whose features are running. It does not listen yet. Closing it stops the features. */
export async function buildApp(deps: AppDeps): Promise<FastifyInstance> {
  const { config, clusters, store, access, tls, staticDir, log, now } = deps;
  const upgradeMatchers: UpgradeMatcher[] = [];
  const app = createServer(deps, (request) => upgradeMatchers.some((matches) => matches(request)));

  registerHeaders(app, { https: tls !== null });
  registerErrors(app);
  registerHost(app, new Set(config.hosts));
  registerRouteDefaults(app);
  registerOtherOriginReport(app);
  registerAuthorization(app, { access, clusters: clusters.keys });
  registerIdempotency(app);
  await registerOpenApi(app, deps);

  const featureDeps: FeatureDeps = {
    ...deps,
    audit: createAudit({
      store,
      clientOf: access.clientOf,
      onError: ({ kind, message }) =>
        log.error({ kind, reason: message }, 'the audit log could not be written'),
      now,
    }),
    gauges: [],
    acceptUpgrades: (matches) => void upgradeMatchers.push(matches),
  };
  const services = { actions: createActions(featureDeps), digests: createDigests(featureDeps) };
  const lifecycles: FeatureLifecycle[] = [];
  const features = deps.demoFeature === undefined ? FEATURES : [deps.demoFeature, ...FEATURES];
  for (const feature of features)
    lifecycles.push((await feature(app, { ...featureDeps, ...services })) ?? {});
  await registerStatic(app, {
    staticDir,
    root: access.root,
    timeZone: config.timeZone,
    clusters,
    installationOf: (viewer) => installationFor(viewer, deps),
    now,
  });

  // An open stream or a stalled request would prevent the server from closing.
  let forceCloseTimer: NodeJS.Timeout | undefined;
  let stopping: Promise<unknown> | undefined;
  app.addHook('preClose', async () => {
    stopping = Promise.all(lifecycles.map(async ({ stop }) => stop?.()));
    access.close();
    forceCloseTimer = setTimeout(() => {
      app.server.closeAllConnections();
      tls?.closeAll();
    }, SHUTDOWN_GRACE_MS);
  });
  app.addHook('onClose', async () => {
    await stopping;
    clearTimeout(forceCloseTimer);
  });

  await app.ready();
  for (const { start } of lifecycles) await start?.();
  return app;
}

function unusedFactory(): never {
  throw new Error('routes must use Zod schemas');
}

function createServer({ access, tls, log }: AppDeps, shouldUpgrade: UpgradeMatcher): FastifyInstance {
  const { root } = access;
  const httpOptions = {
    // The host plugin checks the Host header instead, and returns a more helpful error.
    requireHostHeader: false,
    connectionsCheckingInterval: TIMEOUT_CHECK_INTERVAL_MS,
    shouldUpgradeCallback(request: IncomingMessage) {
      // WebSocket upgrades bypass `rewriteUrl`, so strip the base path here. A request that is not upgraded
      // is then routed with the stripped URL.
      request.url = stripBasePath(root, request.url ?? '');
      return shouldUpgrade(request);
    },
  };
  const app = fastify({
    ...(tls === null ? { http: httpOptions } : tlsServerOptions(tls, { ...httpOptions, ...TIMEOUTS })),
    loggerInstance: log,
    rewriteUrl: (request) => stripBasePath(root, request.url ?? ''),
    // Rollcall logs state changes, not requests.
    logController: new LogController({ disableRequestLogging: true }),
    // Routes that accept larger bodies set their own limit.
    bodyLimit: 1024,
    ...TIMEOUTS,
    routerOptions: { maxParamLength: 300 },
    forceCloseConnections: 'idle',
    frameworkErrors: (_error, request, reply) => {
      void sendError(request, reply, 400, apiError('bad-url', 'bad request'));
    },
    clientErrorHandler: rejectConnection,
    // Without factories, Fastify loads its JSON Schema compilers, although those of Zod replace them below.
    schemaController: { compilersFactory: { buildValidator: unusedFactory, buildSerializer: unusedFactory } },
  });
  app.server.maxConnections = MAX_CONNECTIONS;
  app.server.headersTimeout = 15_000;
  limitConnections(app.server, createQuota(MAX_CONNECTIONS_PER_ADDRESS), access.clientOf);
  app.setValidatorCompiler(validatorCompiler);
  app.setSerializerCompiler(serializerCompiler);
  return app;
}

/**
 * `serverFactory` creates the HTTPS server. The empty `https` option only makes Fastify report an `https://`
 * address.
 */
function tlsServerOptions(tls: TlsServer, options: ServerOptions) {
  return { https: {}, serverFactory: (handler: RequestListener) => tls.serve(handler, options) };
}

async function registerOpenApi(app: FastifyInstance, { access: { root }, version }: AppDeps): Promise<void> {
  registerFieldDescriptions();
  await app.register(swagger, {
    openapi: {
      openapi: '3.1.0',
      info: { title: 'Rollcall', description: DESCRIPTION, version, license: LICENSE },
      ...(root === '' ? {} : { servers: [{ url: root }] }),
    },
    transform: createJsonSchemaTransform({ zodToJsonConfig: { override: allowAdditionalProperties } }),
  });
  app.get(
    '/api/openapi.json',
    { config: { access: 'viewer', compress: true }, schema: { hide: true } },
    async () => app.swagger(),
  );
}

/**
 * Later API versions may add fields, so clients generated from the OpenAPI document must accept unknown ones.
 */
function allowAdditionalProperties({ jsonSchema }: { jsonSchema: { additionalProperties?: unknown } }): void {
  if (jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties;
}

const LICENSE = { name: 'Apache-2.0', identifier: 'Apache-2.0' };
const DESCRIPTION =
  'The status and history of LXD and Incus clusters. Rollcall also forwards these LXD endpoints under their original paths, ' +
  "in LXD's response format: GET /1.0, /1.0/cluster, /1.0/cluster/members, /1.0/cluster/groups, /1.0/operations, " +
  '/1.0/warnings and their subpaths, /1.0/resources, and the websocket /1.0/events.';
