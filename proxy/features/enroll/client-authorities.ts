/**
 * The authorities of which a server takes client certificates, as its TLS handshake names them. LXD and Incus name one in PKI
 * mode (`server.ca`), and say it nowhere else. Node has no way to that part of a handshake, but gives out the keys of our own
 * connection, by which the server's messages can be read along (RFC 8446).
 */
import { createDecipheriv, createHmac } from 'node:crypto';
import { connect as connectTcp } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import { connect } from 'node:tls';
import { addressOf } from '../../lxd/address.ts';

const WITHIN_MS = 3000;
const RECORD_HEAD_BYTES = 5;
const TAG_BYTES = 16;
const APPLICATION_DATA = 23;
const HANDSHAKE = 22;
const CERTIFICATE_REQUEST = 13;
const CERTIFICATE_AUTHORITIES = 47;

/**
 * Their names, such as `CN=Example CA`. Empty: the server takes any certificate, or nothing was learned, also because it presents
 * another certificate than that of `fingerprint` (SHA-256, 64 lower-case hexadecimal digits). It is sent no request.
 */
export function clientAuthorities(
  origin: string,
  fingerprint: string,
  withinMs = WITHIN_MS,
): Promise<string[]> {
  const { promise, resolve } = Promise.withResolvers<string[]>();
  const received: Buffer[] = [];
  let secret: Buffer | null = null;
  const tcp = connectTcp(addressOf(new URL(origin)));
  const inbound = new PassThrough().on('data', (piece: Buffer) => void received.push(piece));
  const socket = connect({
    socket: Duplex.from({ readable: tcp.pipe(inbound), writable: tcp }),
    rejectUnauthorized: false,
    ALPNProtocols: ['http/1.1'],
    minVersion: 'TLSv1.3',
    ciphers: 'TLS_AES_128_GCM_SHA256',
  });
  const end = (authorities: string[]): void => {
    clearTimeout(timer);
    resolve(authorities);
    socket.destroy();
    tcp.destroy();
  };
  const timer = setTimeout(() => end([]), withinMs);
  for (const each of [tcp, socket]) each.on('error', () => end([]));
  socket.on('keylog', (line) => {
    const [label, , hex = ''] = line.toString('latin1').trim().split(' ');
    if (label === 'SERVER_HANDSHAKE_TRAFFIC_SECRET') secret = Buffer.from(hex, 'hex');
  });
  socket.once('secureConnect', () => {
    const presented = socket.getPeerCertificate().fingerprint256?.replaceAll(':', '').toLowerCase();
    if (secret === null || presented !== fingerprint) end([]);
    else void authoritiesIn(Buffer.concat(received), secret).then(end);
  });
  return promise;
}

/** `stream`: all that the server sent up to the end of the handshake. */
async function authoritiesIn(stream: Buffer, secret: Buffer): Promise<string[]> {
  try {
    const request = parts(decrypted(stream, secret), 1, 3).find(({ kind }) => kind === CERTIFICATE_REQUEST);
    if (request === undefined) return [];
    // Before the extensions stand a context, with its length in one byte, and the length of all of them.
    const extensions = parts(request.body.subarray(1 + request.body.readUInt8(0) + 2), 2, 2);
    const list = extensions.find(({ kind }) => kind === CERTIFICATE_AUTHORITIES)?.body.subarray(2);
    if (list === undefined) return [];
    await import('reflect-metadata');
    const { Name } = await import('@peculiar/x509');
    return parts(list, 0, 2).map(({ body }) => new Name(body).toString());
  } catch {
    // What can't be read says nothing, and is no reason to refuse anybody.
    return [];
  }
}

/** The messages of the handshake that the server sent encrypted. */
function decrypted(stream: Buffer, secret: Buffer): Buffer {
  const key = derive(secret, 'key', 16);
  const iv = derive(secret, 'iv', 12);
  const messages: Buffer[] = [];
  let sequence = 0;
  for (let at = 0; at + RECORD_HEAD_BYTES <= stream.length;) {
    const head = stream.subarray(at, at + RECORD_HEAD_BYTES);
    const from = at + RECORD_HEAD_BYTES;
    at = from + head.readUInt16BE(3);
    if (head[0] !== APPLICATION_DATA) continue;
    const body = stream.subarray(from, at);
    const nonce = Buffer.from(iv);
    nonce.writeUInt32BE((nonce.readUInt32BE(8) ^ sequence) >>> 0, 8);
    sequence += 1;
    const decipher = createDecipheriv('aes-128-gcm', key, nonce, { authTagLength: TAG_BYTES });
    decipher.setAAD(head).setAuthTag(body.subarray(-TAG_BYTES));
    const inner = decipher.update(body.subarray(0, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      // From here on the keys are those of the connection itself.
      break;
    }
    // The kind of the record stands behind it, and zeros may follow.
    const end = inner.findLastIndex((byte) => byte !== 0);
    if (inner[end] === HANDSHAKE) messages.push(inner.subarray(0, end));
  }
  return Buffer.concat(messages);
}

/** HKDF-Expand-Label (RFC 8446, 7.1) for up to 32 bytes, without a context. */
function derive(secret: Buffer, label: string, length: number): Buffer {
  const name = `tls13 ${label}`;
  const info = Buffer.from([0, length, name.length, ...Buffer.from(name), 0, 1]);
  return createHmac('sha256', secret).update(info).digest().subarray(0, length);
}

/** What stands one after the other, each with its kind (in so many bytes, or none) and its length before it. */
function parts(bytes: Buffer, kindBytes: number, lengthBytes: number): { kind: number; body: Buffer }[] {
  const found: { kind: number; body: Buffer }[] = [];
  for (let at = 0; at + kindBytes + lengthBytes <= bytes.length;) {
    const kind = kindBytes === 0 ? 0 : bytes.readUIntBE(at, kindBytes);
    const from = at + kindBytes + lengthBytes;
    at = from + bytes.readUIntBE(at + kindBytes, lengthBytes);
    found.push({ kind, body: bytes.subarray(from, at) });
  }
  return found;
}
