/** The HTTP side of the proxy, put together by hand in a visible order. */
import type { IncomingMessage, RequestListener } from 'node:http';
import type { ServerOptions } from 'node:https';
import swagger from '@fastify/swagger';
import fastify, { type FastifyBaseLogger, type FastifyInstance, LogController } from 'fastify';
import { createJsonSchemaTransform, serializerCompiler, validatorCompiler } from 'fastify-type-provider-zod';
import { createQuota } from '../http/quota.ts';
import type { Access } from '../auth/authenticator.ts';
import { belowRoot } from '../auth/base-path.ts';
import { createAudit } from '../http/audit.ts';
import { registerAccess } from '../http/plugins/authorize.ts';
import { limitConnections } from '../http/plugins/connections.ts';
import { apiError, refuse, refuseConnection, registerErrors } from '../http/plugins/errors.ts';
import { registerHeaders } from '../http/plugins/headers.ts';
import { registerHost } from '../http/plugins/host.ts';
import { registerRules } from '../http/plugins/rules.ts';
import { buildOf, registerStatic } from '../http/plugins/static.ts';
import type { Peers } from '../features/actions/actions.ts';
import { registerActions } from '../features/actions/routes.ts';
import type { Alerts } from '../features/alerts/alerts.ts';
import { registerAlerts } from '../features/alerts/routes.ts';
import { registerAudit } from '../features/audit/routes.ts';
import { registerAllChanges } from '../features/history/all-changes-routes.ts';
import { registerChanges } from '../features/history/changes-routes.ts';
import { registerClusters } from '../features/clusters/routes.ts';
import { registerDisplays } from '../features/auth/display-routes.ts';
import { type Enrolling, registerEnrolment } from '../features/enroll/routes.ts';
import { registerEvents } from '../features/history/events-routes.ts';
import { createEventsDoor } from '../features/forward/event-routes.ts';
import { registerForward } from '../features/forward/routes.ts';
import { registerExport } from '../features/export/routes.ts';
import { registerHealth } from '../features/clusters/health-routes.ts';
import { registerLogIn } from '../features/auth/oidc-routes.ts';
import { registerInstances } from '../features/clusters/instance-routes.ts';
import { registerMembers } from '../features/clusters/member-routes.ts';
import { registerMetrics } from '../features/metrics/routes.ts';
import { registerNotes } from '../features/notes/routes.ts';
import { registerSamples } from '../features/history/samples-routes.ts';
import { registerSearch } from '../features/search/routes.ts';
import { registerServices } from '../features/services/routes.ts';
import { registerSession } from '../features/auth/session-routes.ts';
import { registerSettings } from '../features/settings/routes.ts';
import { registerStream } from '../features/stream/routes.ts';
import { registerTokens } from '../features/auth/token-routes.ts';
import { registerTrails } from '../features/history/trails-routes.ts';
import { registerUptime } from '../features/history/uptime-routes.ts';
import { createHub } from '../features/stream/hub.ts';
import type { TlsFront } from '../http/tls/server.ts';
import type { SettingsAnswer } from '../wire/settings.ts';
import type { Passwords } from '../auth/password-login.ts';
import type { Oidc } from '../auth/oidc/login.ts';
import type { Tokens } from '../auth/tokens.ts';
import type { HistoryStore } from '../history/store.ts';
import type { Clusters } from '../cluster/clusters.ts';

export type AppDeps = {
  clusters: Clusters;
  store: HistoryStore;
  /** The names by which it may be asked for, in lower case; addresses and `localhost` go without saying. */
  hosts: readonly string[];
  /** Enrols clusters from the page; null: that is not offered. */
  enrolling: Enrolling | null;
  /** Who may get at what. */
  access: Access;
  /** The ways to become known; null: there is no such way. */
  passwords: Passwords | null;
  oidc: Oidc | null;
  tokens: Tokens | null;
  /** Null: the settings name nobody who is to be told. */
  alerts: Alerts;
  /** Other Rollcalls on the same database; null: there can be none. */
  peers: Peers | null;
  /** What it runs with at present. */
  settings(): SettingsAnswer;
  /** Serves by TLS; null: plain HTTP. */
  tls: TlsFront | null;
  log: FastifyBaseLogger;
  version: string;
  /** Names this run of the proxy. */
  run: string;
  /** The interval of heart-beats on streams, ms. */
  beatMs: number;
  /** Where the built page lies; null serves the API alone. */
  staticDir: string | null;
  now(): number;
};

/** What a client can open is bounded: readers of the stream, and connections with some room beside them. */
const MAX_READERS = 2000;
const MAX_CONNECTIONS = 4000;
/** Of which one address has at most so many. A viewer's browser opens six, and a wall one stream. */
const MAX_OF_AN_ADDRESS = { streams: 100, connections: 400 };
/** How long a request may take to arrive, and a connection without one may stay. */
const TIMEOUTS = { requestTimeout: 30_000, keepAliveTimeout: 72_000 };
/** How often that is looked after, ms. */
const LOOK_EVERY_MS = 5000;
/** How long requests under way may take to end once the proxy is closing. */
const CLOSING_GRACE_MS = 2000;

export async function buildApp(deps: AppDeps): Promise<FastifyInstance> {
  const { clusters, store, access, log, version, run, beatMs, now } = deps;
  const { root } = access;
  const hosts: ReadonlySet<string> = new Set(deps.hosts);
  const events = createEventsDoor({ clusters, hosts, access });
  const httpOptions = {
    // Ours says why.
    requireHostHeader: false,
    connectionsCheckingInterval: LOOK_EVERY_MS,
    shouldUpgradeCallback(request: IncomingMessage) {
      // Before anything else asks what it is for; what gets no socket is an ordinary request with this URL.
      request.url = belowRoot(root, request.url ?? '');
      return events.opensFor(request);
    },
  };
  const app = fastify({
    ...(deps.tls === null ? { http: httpOptions } : overTls(deps.tls, { ...httpOptions, ...TIMEOUTS })),
    loggerInstance: log,
    rewriteUrl: (request) => belowRoot(root, request.url ?? ''),
    // One line per state change, not one per request.
    logController: new LogController({ disableRequestLogging: true }),
    // No endpoint takes a body but those of notes, of the log-in and of enrolment, which say so.
    bodyLimit: 1024,
    ...TIMEOUTS,
    routerOptions: { maxParamLength: 300 },
    schemaController: { compilersFactory: { buildValidator: neverBuilt, buildSerializer: neverBuilt } },
    forceCloseConnections: 'idle',
    frameworkErrors: (_error, request, reply) => {
      void refuse(request, reply, 400, apiError('bad-url', 'bad request'));
    },
    clientErrorHandler: refuseConnection,
  });
  app.server.maxConnections = MAX_CONNECTIONS;
  app.server.headersTimeout = 15_000;
  limitConnections(app.server, createQuota(MAX_OF_AN_ADDRESS.connections), access.clientOf);
  app.setValidatorCompiler(validatorCompiler);
  app.setSerializerCompiler(serializerCompiler);

  const audit = createAudit({
    store,
    clientOf: access.clientOf,
    onTrouble: ({ kind, message }) =>
      log.error({ kind, reason: message }, 'the audit log could not be written'),
    now,
  });
  const hub = createHub({ clusters, run, version, build: buildOf(deps.staticDir), beatMs, now });
  // An open stream would keep the server from closing, and so would a request that never ends.
  let impatience: NodeJS.Timeout | undefined;
  app.addHook('preClose', async () => {
    hub.close();
    events.close();
    access.close();
    impatience = setTimeout(() => {
      app.server.closeAllConnections();
      deps.tls?.closeAll();
    }, CLOSING_GRACE_MS);
  });
  app.addHook('onClose', async () => clearTimeout(impatience));

  registerHeaders(app, { https: deps.tls !== null });
  registerErrors(app);
  registerHost(app, hosts);
  registerRules(app);
  registerAccess(app, { access, clusters: clusters.keys });
  await app.register(swagger, {
    openapi: {
      openapi: '3.1.0',
      info: { title: 'Rollcall', description: DESCRIPTION, version, license: LICENSE },
      ...(root === '' ? {} : { servers: [{ url: root }] }),
    },
    transform: createJsonSchemaTransform({ zodToJsonConfig: { override: allowMore } }),
  });
  registerClusters(app, { clusters, run, now });
  registerMembers(app, { clusters, now });
  registerInstances(app, { clusters, now });
  registerSearch(app, clusters);
  registerServices(app, { clusters, now });
  registerTrails(app, { clusters, now });
  registerUptime(app, { clusters, now });
  registerChanges(app, { clusters, now });
  registerAllChanges(app, { clusters, now });
  registerEvents(app, { clusters, now });
  registerSamples(app, { clusters, now });
  registerNotes(app, { clusters, store, audit, now });
  registerSession(app, { access, passwords: deps.passwords, audit });
  registerDisplays(app, { access, tokens: deps.tokens, audit, clusters: clusters.keys });
  registerTokens(app, { access, tokens: deps.tokens, audit, clusters: clusters.keys, now });
  await registerActions(app, { clusters, store, access, audit, log, now, peers: deps.peers });
  registerAlerts(app, { alerts: deps.alerts, clusters: clusters.keys, now });
  registerEnrolment(app, deps.enrolling);
  registerLogIn(app, { access, oidc: deps.oidc, audit });
  registerAudit(app, { store, now });
  registerSettings(app, deps.settings);
  registerExport(app, { clusters, store, root, now });
  const quota = createQuota(MAX_OF_AN_ADDRESS.streams);
  registerStream(app, { clusters, hub, access, maxReaders: MAX_READERS, quota });
  registerHealth(app, { clusters, now });
  registerMetrics(app, { clusters, version, now });
  app.get('/api/openapi.json', { config: { access: 'viewer' }, schema: { hide: true } }, async () =>
    app.swagger(),
  );
  registerForward(app, { clusters, events, now });
  await registerStatic(app, { staticDir: deps.staticDir, root, clusters, now });
  await app.ready();
  return app;
}

/** Those of zod are there from the start. Fastify would load its own all the same, which are megabytes. */
function neverBuilt(): never {
  throw new Error('fastify asks for a compiler of its own');
}

/** `https` is there for the address that fastify tells of: the server is not of its making. */
function overTls(tls: TlsFront, options: ServerOptions) {
  return { https: {}, serverFactory: (handler: RequestListener) => tls.serve(handler, options) };
}

/** Fields will be added; a client made from the document must not choke on them. */
function allowMore({ jsonSchema }: { jsonSchema: { additionalProperties?: unknown } }): void {
  if (jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties;
}

const LICENSE = { name: 'Apache-2.0', identifier: 'Apache-2.0' };
const DESCRIPTION =
  'What Rollcall knows of LXD and Incus clusters. Beside these, LXD endpoints are forwarded under their own paths ' +
  '(GET /1.0, /1.0/cluster, /1.0/cluster/members, /1.0/cluster/groups, /1.0/operations, /1.0/warnings and below, ' +
  '/1.0/resources, and the websocket /1.0/events), in the envelope of LXD.';
