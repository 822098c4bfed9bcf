/** Reads from and writes to a cluster with the actions certificate. */

import { z } from 'zod';
import type { ClusterCalls, WriteRequest } from '#core/cluster/calls.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { parseEnvelope, parseWriteResponse } from '#core/lxd/envelope.ts';
import { type ServerInfo, fetchMembers, fetchServer } from '#core/lxd/read/cluster.ts';
import { IDENTITIES_EXTENSION, fetchPermissions } from '#core/lxd/read/grant.ts';
import { OperationSchema } from '#core/lxd/read/operations.ts';
import { responseListOf, stringMap, text } from '#core/lxd/read/read.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { JoinTokens } from '#core/wire/action.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { Failure, LxdMember } from '#core/wire/snapshot.ts';
import { JoinTokensResponse } from './join-token.ts';
import { at } from './requests.ts';

export type ListedInstance = z.infer<typeof ListedInstance>;
const ListedInstance = z.object({
  name: z.string(),
  project: text('default'),
  status: text(),
  location: text(),
  description: text(),
  config: stringMap,
  expanded_config: stringMap,
});

/**
 * The background operation that a write request started. Null if the request completed synchronously, in
 * which case the response metadata is null or an empty map.
 */
export type StartedOperation = z.infer<typeof StartedOperation>;
const StartedOperation = z.object({ id: z.string(), metadata: z.unknown() }).nullable().catch(null);

export type WithEtag<T> = { value: T; etag: string | null };

export type Acting = {
  /** Sends a GET request to `path` and parses the `metadata` field of the response with `schema`. */
  read<T>(path: string, schema: z.core.$ZodType<T>): Promise<Result<T, Failure>>;
  readWithEtag<T>(path: string, schema: z.core.$ZodType<T>): Promise<Result<WithEtag<T>, Failure>>;
  server(): Promise<Result<ServerInfo, Failure>>;
  members(): Promise<Result<LxdMember[], Failure>>;
  /** Lists the instances of all projects. */
  instances(): Promise<Result<ListedInstance[], Failure>>;
  instance(name: Pick<ListedInstance, 'project' | 'name'>): Promise<Result<ListedInstance, Failure>>;
  operation(id: string): Promise<Result<Operation, Failure>>;
  /** Lists the join tokens that are still valid. */
  joinTokens(): Promise<Result<JoinTokens['tokens'], Failure>>;
  /**
   * Returns the reason why the certificate may not modify the cluster, or null if no restriction is known.
   * Server error messages are prefixed with `product`.
   */
  refusal(server: ServerInfo, product: string): Promise<string | null>;
  /** Sends a write request once, without retries. Server error messages are prefixed with `product`. */
  write(request: WriteRequest, product: string): Promise<Result<StartedOperation, Failure>>;
};

export const NO_CERTIFICATE: Failure = {
  kind: 'unreachable',
  message: 'no certificate for actions is configured',
};

/** The server entitlements that allow changes to members, groups and warnings. */
const EDIT_ENTITLEMENTS: ReadonlySet<string> = new Set(['admin', 'can_edit']);
const NOT_GRANTED =
  'LXD would deny this action. Add the actions identity to a group that has the can_edit entitlement on the server (docs/actions.md).';

export function actAs(calls: ClusterCalls): Acting {
  const client: Pick<LxdClient, 'get'> = { get: (_origin, path) => calls.get(path) };
  const options = { deadlineMs: 0 };
  const readWithEtag: Acting['readWithEtag'] = async (path, schema) => {
    const response = await calls.get(path);
    if (!response.ok) return response;
    const { body, status, etag } = response.value;
    const parsed = parseEnvelope(body.toString('utf8'), status, schema, `GET ${path}`);
    return parsed.ok ? ok({ value: parsed.value, etag }) : parsed;
  };
  const read: Acting['read'] = async (path, schema) => {
    const result = await readWithEtag(path, schema);
    return result.ok ? ok(result.value.value) : result;
  };
  return {
    read,
    readWithEtag,
    async server() {
      const server = await fetchServer(client, '', options);
      return server.ok ? ok(server.value.value) : server;
    },
    async members() {
      const members = await fetchMembers(client, '', options);
      return members.ok ? ok(members.value.value) : members;
    },
    instances: () => read(at`instances?recursion=1&all-projects=true`, responseListOf(ListedInstance)),
    instance: ({ project, name }) => read(at`instances/${name}?project=${project}`, ListedInstance),
    operation: (id) => read(at`operations/${id}`, OperationSchema),
    joinTokens: () => read(at`operations?recursion=1`, JoinTokensResponse),
    async refusal({ apiExtensions }, product) {
      if (apiExtensions.has(IDENTITIES_EXTENSION)) {
        const granted = await fetchPermissions(client, '', options);
        if (granted.ok && granted.value !== null) {
          const mayEdit = granted.value.some(
            ({ entity_type, entitlement }) => entity_type === 'server' && EDIT_ENTITLEMENTS.has(entitlement),
          );
          return mayEdit ? null : NOT_GRANTED;
        }
      }
      // Test for a restricted certificate by reading the warnings. A certificate that cannot read them cannot
      // modify the cluster either.
      const response = await calls.get(at`warnings`);
      if (!response.ok) return null;
      const { body, status } = response.value;
      const warnings = parseEnvelope(body.toString('utf8'), status, z.unknown(), product);
      return !warnings.ok && warnings.error.kind === 'forbidden' ? warnings.error.message : null;
    },
    async write(request, product) {
      const response = await calls.send(request);
      if (!response.ok) return response;
      const { body, status } = response.value;
      const metadata = parseWriteResponse(body.toString('utf8'), status, product);
      return metadata.ok ? ok(StartedOperation.parse(metadata.value)) : metadata;
    },
  };
}
