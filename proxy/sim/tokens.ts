import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { goTimestamp } from './go-format.ts';
import { requestorOf } from './lifecycle.ts';
import type { Member } from './member.ts';
import type { Requestor, Operation } from './operations.ts';
import type { Cluster, SimRequest } from './request.ts';

const joinExpiryMs = 3 * 3_600_000;

const secret = (): string => randomBytes(32).toString('hex');

const hostOf = ({ url }: Member): string => new URL(url).host;

const EncodedToken = z.object({ secret: z.string() });

type TokenContext = { cluster: Cluster; member: Member; requestor: Requestor };

export const tokenContext = ({ cluster, member, client }: SimRequest): TokenContext => ({
  cluster,
  member,
  requestor: requestorOf(client, cluster.world.version),
});

/**
 * A token is an operation with the secret in its metadata, so any client that can read operations can read
 * the secret.
 */
const tokenOf = (
  { cluster, member, requestor }: TokenContext,
  metadata: Record<string, unknown>,
  more = {},
): Operation =>
  cluster.operations.start({
    class: 'token',
    description: 'Executing operation',
    location: member.name,
    project: 'default',
    metadata: { fingerprint: cluster.serverFingerprint, secret: secret(), ...metadata },
    may_cancel: true,
    requestor,
    ...more,
  });

/** Creates a join token that expires after three hours. */
export function joinToken(serverName: string, context: TokenContext): Operation {
  const { world, clock, operations, events } = context.cluster;
  const online = world.members().filter((each) => !world.isOverdue(each));
  const expiresAt = goTimestamp(clock.nowMs() + joinExpiryMs);
  const metadata = { addresses: online.map(hostOf), expiresAt, serverName };
  const project = world.version.joinTokensHaveProject ? 'default' : undefined;
  const operation = tokenOf(context, metadata, { project, resources: { cluster: null } });
  clock.setTimeout(() => operations.cancel(operation.id), joinExpiryMs);
  const { member, requestor } = context;
  events.lifecycle('cluster-token-created', '/1.0/cluster/members', member.name, { requestor });
  return operation;
}

/** Creates the token operation that LXD 6 lists during an image download. */
export const imageToken = (location: string, { operations }: Pick<Cluster, 'operations'>): Operation =>
  operations.start({
    class: 'token',
    description: 'Image download token',
    location,
    project: 'default',
    resources: { images: [`/1.0/images/${secret()}`] },
    metadata: { secret: secret() },
  });

/** Creates a client trust token. It contains only the address of the issuing member. */
export const trustToken = (request: Readonly<Record<string, unknown>>, context: TokenContext): Operation =>
  tokenOf(context, { addresses: [new URL(context.member.clientUrl).host], request });

/** Extracts the secret from a token in the CLI format. Returns undefined if the token is malformed. */
export function secretIn(token: string): string | undefined {
  try {
    return EncodedToken.parse(JSON.parse(Buffer.from(token, 'base64').toString())).secret;
  } catch {
    return undefined;
  }
}

/**
 * Creates a token for a pending identity. Unlike other tokens, it is returned directly instead of as an
 * operation.
 */
export function identityToken(
  name: string,
  groups: readonly string[],
  { cluster, member }: TokenContext,
): object {
  const token = {
    client_name: name,
    fingerprint: cluster.serverFingerprint,
    addresses: [hostOf(member)],
    secret: secret(),
    expires_at: '0001-01-01T00:00:00Z',
    type: 'Client certificate',
  };
  cluster.trust.pendingIdentities.set(token.secret, { name, groups });
  return token;
}
