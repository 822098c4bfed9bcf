/**
 * Defines which LXD endpoints are forwarded. The upstream request is rebuilt from the parsed URL, so only
 * validated names and parameters reach the server.
 */

import { isName } from '#core/lxd/names.ts';
import { UUID } from '#core/lxd/redact/operation.ts';
import { type Parameter, formatQuery, parseParameters } from './query.ts';

/** The kind, path and allowed query parameters of each endpoint. NAME and UUID are placeholders. */
const ENDPOINTS = [
  ['server', '/1.0'],
  ['cluster', '/1.0/cluster'],
  ['members', '/1.0/cluster/members', 'recursion', 'filter'],
  ['member', '/1.0/cluster/members/NAME'],
  ['state', '/1.0/cluster/members/NAME/state'],
  ['groups', '/1.0/cluster/groups', 'recursion'],
  ['group', '/1.0/cluster/groups/NAME'],
  ['resources', '/1.0/resources', 'target'],
  ['operations', '/1.0/operations', 'recursion', 'all-projects', 'project'],
  ['operation', '/1.0/operations/UUID'],
  ['warnings', '/1.0/warnings', 'recursion', 'project'],
  ['warning', '/1.0/warnings/UUID'],
  ['events', '/1.0/events', 'type', 'all-projects', 'project'],
] as const satisfies readonly (readonly [kind: string, path: string, ...parameters: Parameter[]])[];
type Kind = (typeof ENDPOINTS)[number][0];

/**
 * `name` is the decoded name or UUID from the path, or the target member for `resources`. It is null if the
 * request has neither.
 */
export type Resource = { kind: Exclude<Kind, 'events'>; name: string | null };

/**
 * A `project` filter matches that project's events and events without a project. Null matches all projects.
 */
export type EventFilter = { types: ReadonlySet<string>; project: string | null };

/** The cluster key in `/lxd/:cluster/1.0`. Null for `/1.0`, which refers to the first cluster. */
type Addressed = { cluster: string | null };

export type ForwardRequest = Addressed & {
  kind: 'read';
  resource: Resource;
  /** The path and query to send upstream. */
  path: string;
  /** The cache key: a normalized URL that is identical for equivalent requests. */
  key: string;
};

export type EventsRequest = Addressed & { kind: 'listen'; filter: EventFilter };

export type ForwardRejection = { status: number; error: string };
export type ParsedForward =
  | { ok: true; request: ForwardRequest | EventsRequest }
  | { ok: false; rejection: ForwardRejection };

/** Accepts only the characters and percent escapes that the forwarded endpoints need. */
const PLAIN_PATH = /^(?:\/(?:[A-Za-z0-9._~!$'()*+,;=:@-]|%[0-9A-Fa-f]{2})+)+$/;

/** The event types that LXD sends by default. */
const DEFAULT_TYPES = 'lifecycle,operation';
const DEFAULT_PROJECT = 'default';

const reject = (status: number, error: string): ParsedForward => ({
  ok: false,
  rejection: { status, error },
});
const NOT_FOUND = reject(404, 'not found');
/** Depends only on the URL, so it does not reveal which clusters exist. */
const NOT_FORWARDED = reject(404, 'Rollcall does not forward this path. See /docs/forwarding.');

/** Parses and validates a raw request URL (`req.url`). */
export function parseForward(rawUrl: string): ParsedForward {
  const mark = rawUrl.indexOf('?');
  const rawPath = mark < 0 ? rawUrl : rawUrl.slice(0, mark);
  if (!PLAIN_PATH.test(rawPath)) return NOT_FORWARDED;
  const segments = rawPath.split('/').slice(1);
  const hasClusterPrefix = segments[0] === 'lxd';
  const cluster = hasClusterPrefix ? decodeName(segments[1]) : null;
  const endpoint = endpointOf(hasClusterPrefix ? segments.slice(2) : segments);
  if (endpoint === 'unlisted') return NOT_FORWARDED;
  if (endpoint === 'invalid-name' || (hasClusterPrefix && cluster === null)) return NOT_FOUND;
  const { kind, name, path } = endpoint;
  const parameters = parseParameters(mark < 0 ? '' : rawUrl.slice(mark + 1), endpoint.parameters);
  if (!parameters.ok) return reject(400, parameters.error);
  if (kind === 'events') return parseEventsRequest(cluster, parameters.value);
  const key = path + formatQuery(parameters.value);
  if (kind !== 'resources')
    return { ok: true, request: { kind: 'read', cluster, resource: { kind, name }, path: key, key } };
  // `target` is not sent upstream. The request goes directly to that member, because forwarding through
  // another member would hang while the target is offline.
  const target = parameters.value.get('target') ?? null;
  return { ok: true, request: { kind: 'read', cluster, resource: { kind, name: target }, path, key } };
}

function parseEventsRequest(cluster: string | null, parameters: Map<Parameter, string>): ParsedForward {
  const project = parameters.get('project');
  const all = parameters.has('all-projects');
  if (all && project !== undefined)
    return reject(400, 'Cannot specify a project when requesting all projects');
  const types = new Set((parameters.get('type') ?? DEFAULT_TYPES).split(','));
  const filter = { types, project: all ? null : (project ?? DEFAULT_PROJECT) };
  return { ok: true, request: { kind: 'listen', cluster, filter } };
}

/** Decodes a path segment. Returns null unless it is a plain name. */
function decodeName(segment = ''): string | null {
  try {
    const name = decodeURIComponent(segment);
    return isName(name) ? name : null;
  } catch {
    return null;
  }
}

/**
 * Finds the endpoint for a path and returns the normalized path. Fixed segments must match literally, without
 * percent-encoding.
 */
function endpointOf(
  segments: readonly string[],
):
  | { kind: Kind; name: string | null; path: string; parameters: readonly Parameter[] }
  | 'unlisted'
  | 'invalid-name' {
  for (const [kind, pattern, ...parameters] of ENDPOINTS) {
    const parts = pattern.slice(1).split('/');
    const placeholderIndex = parts.findIndex((part) => part === 'NAME' || part === 'UUID');
    const isMatch = parts.every((part, index) => index === placeholderIndex || part === segments[index]);
    if (!isMatch || parts.length !== segments.length) continue;
    if (placeholderIndex < 0) return { kind, name: null, path: pattern, parameters };
    const name = decodeName(segments[placeholderIndex]);
    if (name === null || (parts[placeholderIndex] === 'UUID' && !UUID.test(segments[placeholderIndex] ?? '')))
      return 'invalid-name';
    return { kind, name, path: pattern.replace(/NAME|UUID/, () => encodeURIComponent(name)), parameters };
  }
  return 'unlisted';
}
