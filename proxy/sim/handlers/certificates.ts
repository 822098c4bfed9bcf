import { X509Certificate } from 'node:crypto';
import { z } from 'zod';
import { fingerprintOf } from '#core/util/self-signed.ts';
import { accepted, created, failure, notAuthorized, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import type { SimRequest } from '../request.ts';
import { tokenContext, secretIn, trustToken } from '../tokens.ts';
import type { Grant, TrustedCertificate } from '../trust.ts';

const notFound = (): SimResponse => failure(404, 'Certificate not found');

const TokenRequest = z.object({
  name: z.string().default(''),
  type: z.string().default(''),
  restricted: z.boolean().default(false),
  projects: z.array(z.string()).default([]),
  certificate: z.string().default(''),
  token: z.literal(true),
});

/** `certificate` is DER in base64. */
const Addition = TokenRequest.omit({ token: true }).extend({ certificate: z.string().min(1) });

function add(addition: z.output<typeof Addition>, { cluster }: SimRequest): SimResponse {
  const { name, type, restricted, projects } = addition;
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(Buffer.from(addition.certificate, 'base64'));
  } catch {
    return failure(400, 'Invalid certificate material');
  }
  const fingerprint = fingerprintOf(certificate);
  if (cluster.trust.trusted.has(fingerprint)) return failure(409, 'Certificate already in trust store');
  const client: Grant = restricted ? { trust: 'restricted', projects } : { trust: 'admin' };
  const grant: Grant =
    type === 'metrics' ? { trust: 'metrics', projects: restricted ? projects : null } : client;
  cluster.trust.trusted.set(fingerprint, { name, certPem: certificate.toString(), grant });
  return created(null, `/1.0/certificates/${fingerprint}`);
}

/** `POST /1.0/certificates`: adds a certificate or creates a token. An untrusted client redeems a token. */
export function postCertificates(request: SimRequest): SimResponse {
  const { cluster, client } = request;
  const { version } = cluster.world;
  if (client.trust === 'untrusted') return redeem(request);
  if (client.trust !== 'admin') return failure(403, version.restrictedError);
  const addition = Addition.safeParse(request.body);
  if (addition.success) return add(addition.data, request);
  const body = TokenRequest.safeParse(request.body);
  if (!body.success) return failure(400, 'Client is already trusted');
  if (body.data.type === 'metrics') return failure(400, 'Tokens can only be issued for client certificates');
  const more = version.product === 'incus' ? { description: '', trust_token: '' } : { password: '' };
  return accepted(trustToken({ ...body.data, ...more }, tokenContext(request)));
}

const RedeemRequest = z.object({ password: z.string().catch(''), trust_token: z.string().catch('') });
/** The metadata of a `token` operation. */
const TokenMetadata = z.object({ request: TokenRequest, secret: z.string() });

/**
 * Redeems a single-use trust token. On LXD 5.0 the token works only on the member that issued it, and a
 * failed attempt on another member still consumes it.
 */
function redeem({ cluster, member, client, body }: SimRequest): SimResponse {
  const { operations, trust, world } = cluster;
  const given = RedeemRequest.safeParse(body);
  const token = world.version.tokenFields
    .map((field) => given.data?.[field] ?? '')
    .find((text) => text !== '');
  const secret = token === undefined ? undefined : secretIn(token);
  if (secret === undefined || client.fingerprint === undefined || client.certPem === undefined)
    return notAuthorized(world.version);
  const found = operations.list().flatMap(({ operation }) => {
    const tokenRequest = TokenMetadata.safeParse(operation.metadata);
    return operation.status === 'Running' && tokenRequest.data?.secret === secret
      ? [{ operation, asked: tokenRequest.data.request }]
      : [];
  })[0];
  if (found === undefined) return failure(403, 'No matching certificate add operation found');
  operations.cancel(found.operation.id);
  if (world.version.name === 'lxd-5.0' && found.operation.location !== member.name)
    return failure(500, 'Bad certificate add operation data');
  const { name, restricted, projects } = found.asked;
  const { duplicateNameError } = world.version;
  if (duplicateNameError !== undefined && [...trust.trusted.values()].some((each) => each.name === name))
    return failure(409, duplicateNameError);
  trust.trusted.set(client.fingerprint, {
    name,
    certPem: client.certPem,
    grant: restricted ? { trust: 'restricted', projects } : { trust: 'admin' },
  });
  return created(null, `/1.0/certificates/${client.fingerprint}`);
}

/** Looks up a trusted certificate by fingerprint. Fine-grained TLS identities are excluded. */
function find({
  cluster,
  params,
}: SimRequest): { fingerprint: string; trusted: TrustedCertificate } | undefined {
  const fingerprint = params[0] ?? '';
  const trusted = cluster.trust.trusted.get(fingerprint);
  return trusted === undefined || trusted.grant.trust === 'identity' ? undefined : { fingerprint, trusted };
}

function describeCertificate(
  { cluster }: SimRequest,
  fingerprint: string,
  { name, certPem, grant }: TrustedCertificate,
) {
  const projects = 'projects' in grant ? grant.projects : null;
  return {
    name,
    type: grant.trust === 'metrics' ? 'metrics' : 'client',
    restricted: projects !== null,
    projects: projects ?? [],
    certificate: certPem,
    fingerprint,
    ...(cluster.world.version.product === 'incus' ? { description: '' } : {}),
  };
}

/** `GET /1.0/certificates/{fingerprint}`. Restricted clients can read any certificate, not only their own. */
export function getCertificate(request: SimRequest): SimResponse {
  const found = find(request);
  if (found === undefined) return notFound();
  const metadata = describeCertificate(request, found.fingerprint, found.trusted);
  return success(metadata, metadata);
}

/** `GET /1.0/certificates?recursion=1`. */
export const getCertificates = (request: SimRequest): SimResponse =>
  success(
    [...request.cluster.trust.trusted]
      .filter(([, { grant }]) => grant.trust !== 'identity')
      .map(([fingerprint, trusted]) => describeCertificate(request, fingerprint, trusted)),
  );

const Change = z.strictObject({ certificate: z.string() });

/**
 * `PATCH /1.0/certificates/{fingerprint}` with `{"certificate": PEM}`. Only the owner or an admin can replace
 * a certificate.
 */
export function patchCertificate(request: SimRequest): SimResponse {
  const { client } = request;
  const found = find(request);
  if (found === undefined) return notFound();
  const change = Change.safeParse(request.body);
  const isOwn = client.trust === 'admin' || client.fingerprint === found.fingerprint;
  if (!isOwn || !change.success) return failure(403, request.cluster.world.version.foreignCertificateError);
  return replaceCertificate(request, found.fingerprint, change.data.certificate);
}

/** Transfers the old certificate's permissions to the new one, on all members at once. */
export function replaceCertificate(
  { cluster }: SimRequest,
  fingerprint: string,
  certPem: string,
): SimResponse {
  const trusted = cluster.trust.trusted.get(fingerprint);
  if (trusted === undefined) return notFound();
  let next: X509Certificate;
  try {
    next = new X509Certificate(certPem);
  } catch {
    return failure(400, 'Invalid PEM encoded certificate');
  }
  cluster.trust.trusted.delete(fingerprint);
  cluster.trust.trusted.set(fingerprintOf(next), { ...trusted, certPem: next.toString() });
  return success({});
}

export function deleteCertificate(request: SimRequest): SimResponse {
  const found = find(request);
  if (found === undefined) return notFound();
  request.cluster.trust.trusted.delete(found.fingerprint);
  return success({});
}
