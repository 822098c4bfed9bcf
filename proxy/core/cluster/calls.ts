/** Sends on-demand read and write requests to a cluster or one of its members. */

import { X509Certificate } from 'node:crypto';
import { z } from 'zod';
import { toFingerprint } from '../config/certificates.ts';
import type { ClusterConfig } from '../config/config.ts';
import { hasNoRoute } from '../domain/members/member-status.ts';
import { type LxdClient, createLxdClient } from '../lxd/client.ts';
import { type CostlyRequests, costlyKindOf } from '../lxd/costly-requests.ts';
import { type Endpoints, silentOrigins } from '../lxd/endpoints.ts';
import { parseEnvelope } from '../lxd/envelope.ts';
import type { LxdResponse, WriteMethod } from '../lxd/exchange.ts';
import { type HedgeOptions, hedge } from '../lxd/hedge.ts';
import type { PinnedIdentity } from '../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../util/result.ts';
import type { Failure, Member } from '../wire/snapshot.ts';

const GET_HEDGE_OPTIONS: HedgeOptions = { hedgeAfterMs: 1000, deadlineMs: 10_000, maxInFlight: 3 };
/** Longer than the timeout for polls, because a user is waiting and write requests are never retried. */
const CONNECT_TIMEOUT_MS = 5000;
const MEMBER_PATH = /^\/1\.0\/cluster\/members\/([^/]+)\//;

export type ClusterCalls = {
  /** Returns the first response from any member, or queries only `member` if it is given. */
  get(path: string, member?: string | null): Promise<Result<LxdResponse, Failure>>;
  /**
   * Sends a write request to one server. It is never retried, because it may have been applied even if no
   * response arrives.
   */
  send(request: WriteRequest): Promise<Result<LxdResponse, Failure>>;
};

export type WriteRequest = {
  method: WriteMethod;
  path: string;
  json?: object;
  /** The ETag to send in the `If-Match` header. */
  etag?: string | null;
  /**
   * The name of a member that is about to leave the cluster. The request goes to it only if no other member
   * is available.
   */
  notBy?: string;
  /** Overrides the default timeout of 30 s. */
  timeoutMs?: number;
};

export type ClusterCallsDeps = {
  /** It must apply the limits of the cluster's costly requests. */
  client: LxdClient;
  endpoints: Endpoints;
  members(): readonly Member[];
};

export function createClusterCalls({ client, endpoints, members }: ClusterCallsDeps): ClusterCalls {
  const originsFor = (name: string | null): string[] => {
    if (name === null) return endpoints.order(new Set(silentOrigins(members(), endpoints)));
    // Query the member directly. A forwarded request takes 10 s if the member is down and never returns if it
    // is frozen.
    const member = members().find(({ server_name }) => server_name === name);
    const own = member === undefined ? null : endpoints.originFor(member);
    return own === null ? [] : [own];
  };
  /**
   * Every attempt would start the work again, so there is only one. It goes to the member that does the work, with
   * the same path as its poll, so that both share a response.
   */
  const getCostly = async (path: string, member: string | null): Promise<Result<LxdResponse, Failure>> => {
    const url = new URL(path, 'https://cluster');
    const target = url.searchParams.get('target') ?? decodeURIComponent(MEMBER_PATH.exec(path)?.[1] ?? '');
    const isDirect = members().some(({ server_name, probe }) => server_name === target && !hasNoRoute(probe));
    const [origin] = originsFor(isDirect ? target : member);
    if (origin === undefined) return err(unknownAddress(member));
    if (isDirect) url.searchParams.delete('target');
    const response = await client.get(origin, isDirect ? url.pathname + url.search : path, {
      deadlineMs: GET_HEDGE_OPTIONS.deadlineMs,
    });
    return (response.ok && malformed(path, response.value)) || response;
  };
  return {
    async get(path, member = null) {
      if (costlyKindOf(path) !== undefined) return getCostly(path, member);
      const origins = originsFor(member);
      if (origins.length === 0) return err(unknownAddress(member));
      let serverError: LxdResponse | null = null;
      /**
       * A malformed response or server error may be specific to one member, so try the next. Only 501 and
       * statuses below 500 are final.
       */
      const attempt = async (origin: string, signal: AbortSignal): Promise<Result<LxdResponse, Failure>> => {
        const response = await client.get(origin, path, { deadlineMs: GET_HEDGE_OPTIONS.deadlineMs, signal });
        if (!response.ok) return response;
        const { status } = response.value;
        const garbage = malformed(path, response.value);
        if (garbage !== null) return garbage;
        if (status < 500 || status === 501) return response;
        serverError = response.value;
        return err({ kind: 'lxd-error', message: `HTTP ${status}` });
      };
      const response = await hedge(origins, attempt, GET_HEDGE_OPTIONS);
      return response.ok || serverError === null ? response : ok(serverError);
    },
    async send({ method, path, json = null, etag = null, notBy, timeoutMs }) {
      const origins = originsFor(null);
      const [leaving] = notBy === undefined ? [] : originsFor(notBy);
      const origin = origins.find((each) => each !== leaving) ?? origins[0];
      if (origin === undefined) return err(unknownAddress(null));
      return client.send(origin, method, path, json, etag, timeoutMs);
    },
  };
}

function malformed(path: string, { status, body }: LxdResponse): Result<never, Failure> | null {
  const parsed = parseEnvelope(body.toString('utf8'), status, z.unknown(), `GET ${path}`);
  return !parsed.ok && parsed.error.kind === 'garbage' ? parsed : null;
}

const unknownAddress = (member: string | null): Failure => ({
  kind: 'unreachable',
  message: `${member ?? 'the cluster'}: address not known yet, try again`,
});

export type ActionCalls = ClusterCalls & { withoutLogIn: boolean };

/** Client for write requests. It uses the actions certificate and its own connections. */
export type ActionClient = {
  /** Null if no actions certificate is configured. */
  calls(): ActionCalls | null;
  /** The fingerprint of the actions certificate, which servers report as the requestor. */
  fingerprint(): string | null;
  /** Switches to the actions certificate and pin of this configuration. */
  use(config: ClusterConfig): void;
  close(): Promise<void>;
};

export function createActionClient(
  config: ClusterConfig,
  costly: CostlyRequests,
  deps: Omit<ClusterCallsDeps, 'client'>,
): ActionClient {
  let acting: { client: LxdClient; calls: ActionCalls; fingerprint: string } | null = null;
  const close = async (): Promise<void> => {
    const { client } = acting ?? {};
    acting = null;
    await client?.close();
  };
  const use = ({ actions, serverFingerprint }: ClusterConfig): void => {
    if (actions === undefined) {
      void close();
      return;
    }
    const { withoutLogIn, ...pair } = actions;
    const identity = { ...pair, serverFingerprint };
    const client =
      acting?.client ?? costly.limit(createLxdClient(identity, { connectTimeoutMs: CONNECT_TIMEOUT_MS }));
    if (acting !== null) client.use(identity);
    const pooled = createClusterCalls({ ...deps, client });
    const send: ClusterCalls['send'] = (request) =>
      request.timeoutMs === undefined ? pooled.send(request) : sendDetached(request, identity, deps);
    const fingerprint = toFingerprint(new X509Certificate(pair.clientCertPem));
    acting = { client, fingerprint, calls: { ...pooled, send, withoutLogIn } };
  };
  use(config);
  return { calls: () => acting?.calls ?? null, fingerprint: () => acting?.fingerprint ?? null, use, close };
}

/**
 * Sends a long request on its own connection. A configuration reload closes the pooled connections, and the server aborts a request
 * whose client has disconnected.
 */
async function sendDetached(
  request: WriteRequest,
  identity: PinnedIdentity,
  deps: Omit<ClusterCallsDeps, 'client'>,
): Promise<Result<LxdResponse, Failure>> {
  await using client = createLxdClient(identity, { connectTimeoutMs: CONNECT_TIMEOUT_MS });
  return await createClusterCalls({ ...deps, client }).send(request);
}
