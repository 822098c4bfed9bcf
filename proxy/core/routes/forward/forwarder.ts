/** Forwards requests to one cluster. Responses use LXD's envelope and status codes. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { areGroupsFresh, isFresh } from '#core/domain/freshness.ts';
import { errorEnvelope } from '#core/lxd/envelope.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { ForwardRequest, Resource } from './allow-list.ts';
import { createResponseCache } from './cache.ts';
import { REDACTIONS, redactBody } from './redact/response.ts';

export type ForwardResponse = { status: number; body: Buffer; etag: string | null; ageMs?: number };

export type Forwarder = { forward(request: ForwardRequest): Promise<ForwardResponse> };

export type ForwarderDeps = { cluster: Pick<Cluster, 'view' | 'get' | 'userKeys'>; now(): number };

/**
 * Member names are validated against the member list, so `maxEntries` is reached only while that list is
 * unavailable. `maxBytes` limits memory use if clients send many different filters.
 */
const CACHE_LIMITS = { maxEntries: 512, maxBytes: 64 * 1024 * 1024 };
const MAX_IN_FLIGHT = 16;
/** Hardware rarely changes, and a member spends 20 ms collecting it for each request. */
const RESOURCES_TTL_MS = 60_000;

export function createForwarder({ cluster, now }: ForwarderDeps): Forwarder {
  const cache = createResponseCache<ForwardResponse>(CACHE_LIMITS, ({ body }) => body.length, now);
  let inFlight = 0;

  const load = async ({ resource, path }: ForwardRequest): Promise<ForwardResponse> => {
    const response = await cluster.get(path, targetMember(resource));
    if (!response.ok) {
      const { kind, message } = response.error;
      return kind === 'garbage'
        ? envelope(502, message)
        : envelope(503, `no member of the cluster is responding: ${message}`);
    }
    const { status, body, etag, ageMs } = response.value;
    const age = ageMs === undefined ? {} : { ageMs };
    const redaction = REDACTIONS[resource.kind];
    if (redaction === undefined) return { status, body, etag, ...age };
    // The ETag is dropped too, because it is a digest against which a guess of a secret could be tested.
    const redacted = redactBody(body, redaction, cluster.userKeys());
    return redacted === null
      ? envelope(502, `the server returned an unexpected response for ${path}`)
      : { status, body: redacted, etag: null, ...age };
  };

  return {
    async forward(request) {
      const { snapshot } = cluster.view();
      const ttlMs = snapshot.rollCallIntervalMs;
      const unknown = unknownName(request, snapshot, now());
      if (unknown !== null) return envelope(404, unknown);
      if (inFlight >= MAX_IN_FLIGHT && !cache.has(request.key)) {
        return envelope(503, 'too many concurrent requests, try again');
      }
      const isHardware = request.resource.kind === 'resources';
      return cache.get(request.key, {
        async load() {
          inFlight += 1;
          try {
            return await load(request);
          } finally {
            inFlight -= 1;
          }
        },
        ttlMsOf: ({ status }) => (isHardware && status === 200 ? Math.max(ttlMs, RESOURCES_TTL_MS) : ttlMs),
      });
    },
  };
}

/** The member that must serve the request, or null if any member can. */
const targetMember = ({ kind, name }: Resource): string | null =>
  kind === 'state' || kind === 'resources' ? name : null;

/**
 * Returns an error if the name is missing from an up-to-date list, so unknown names cause no upstream
 * requests.
 */
function unknownName({ resource }: ForwardRequest, snapshot: ClusterSnapshot, nowMs: number): string | null {
  if (resource.kind === 'group') {
    const exists = snapshot.groups.some(({ name }) => name === resource.name);
    return exists || !areGroupsFresh(snapshot.parts.groups, snapshot, nowMs)
      ? null
      : 'Cluster group not found';
  }
  const member = resource.kind === 'member' ? resource.name : targetMember(resource);
  const exists = member === null || snapshot.members.some(({ server_name }) => server_name === member);
  return exists || !isFresh(snapshot.parts.members, snapshot, nowMs) ? null : 'Cluster member not found';
}

/** Builds an error response in LXD's format. */
export const envelope = (status: number, error: string): ForwardResponse => ({
  status,
  body: Buffer.from(`${JSON.stringify(errorEnvelope(status, error))}\n`),
  etag: null,
});
