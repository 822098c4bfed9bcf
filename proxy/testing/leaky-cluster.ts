/**
 * A single-member cluster that records all requests and returns a secret in every field where LXD could have
 * one.
 */

import { type LxdClient, createLxdClient } from '../core/lxd/client.ts';
import { type Endpoints, createEndpoints } from '../core/lxd/endpoints.ts';
import { JOIN_TOKEN, SECRET, UNPACKING } from '../core/lxd/redact/testing/frames.ts';
import { httpResponse, startTlsServer } from '../core/lxd/testing/servers.ts';
import { type CertifiedKey, selfSigned } from '../core/util/self-signed.ts';

export type LeakyCluster = {
  client: LxdClient;
  endpoints: Endpoints;
  /** `https://127.0.0.1:PORT` */
  origin: string;
  /** The complete raw requests. */
  received: readonly string[];
  /** The client certificate that Rollcall uses. */
  clientIdentity: CertifiedKey;
  close(): Promise<void>;
};

/** The server stops when the test ends. Call `close` to close the client. */
export async function startLeakyCluster(): Promise<LeakyCluster> {
  const made = { fromMs: Date.now(), years: 1 };
  const [clientIdentity, serverIdentity] = await Promise.all([
    selfSigned({ ...made, commonName: 'rollcall', usage: 'client' }),
    selfSigned({ ...made, commonName: 'node-1', usage: 'server' }),
  ]);
  const headers = `Set-Cookie: session=${SECRET}\r\nX-LXD-secret: ${SECRET}\r\nServer: ${SECRET}\r\n`;
  const server = await startTlsServer(serverIdentity, (socket, request) => {
    const path = /^GET (\S+)/.exec(server.received[request - 1] ?? '')?.[1] ?? '';
    socket.write(httpResponse(JSON.stringify(responseFor(path, request)), headers));
  });
  const client = createLxdClient({
    clientCertPem: clientIdentity.certPem,
    clientKeyPem: clientIdentity.keyPem,
    serverFingerprint: serverIdentity.fingerprint,
  });
  return {
    client,
    endpoints: createEndpoints([server.origin]),
    origin: server.origin,
    received: server.received,
    clientIdentity,
    close: () => client.close(),
  };
}

/** Paths whose responses can contain secrets. Other responses are forwarded unchanged. */
const HOLDS_SECRETS = /^\/1\.0(?:\/(?:operations|warnings).*)?$/;

/** Every tenth response is an error with extra fields. */
function responseFor(path: string, request: number): object {
  const more = HOLDS_SECRETS.test(path) ? { token: SECRET } : {};
  if (request % 10 === 0)
    return { type: 'error', error_code: 404, error: 'Not found', metadata: more, ...more };
  return { type: 'sync', status: 'Success', status_code: 200, metadata: metadataOf(path), ...more };
}

function metadataOf(path: string): unknown {
  if (path === '/1.0') {
    const config = { 'core.trust_password': SECRET, 'loki.auth.password': SECRET };
    return {
      api_version: '1.0',
      auth: 'trusted',
      config,
      secret: SECRET,
      environment: { server_name: 'node-1' },
    };
  }
  if (/^\/1\.0\/operations\/[^?]/.test(path)) return JOIN_TOKEN;
  if (path.startsWith('/1.0/operations')) return { running: [JOIN_TOKEN, UNPACKING, SECRET], [SECRET]: [] };
  const configured = { config: { 'user.ipmi-password': SECRET } };
  if (/^\/1\.0\/cluster\/(?:members|groups)\/[^/]+$/.test(path)) return configured;
  if (/^\/1\.0\/cluster\/(?:members|groups)(?:\?|$)/.test(path)) return [configured];
  const warning = { last_message: `Invalid config: Invalid raw.lxc line: ${SECRET}` };
  if (/^\/1\.0\/warnings\/[^?]/.test(path)) return warning;
  return path.startsWith('/1.0/warnings') ? [warning] : [];
}
