import { spawnSync } from 'node:child_process';
import { X509Certificate, createPrivateKey, generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { derToPem } from './der.ts';
import { systemFiles } from './files.ts';
import { type ConfigResult, parseConfig } from './parse-config.ts';
import { NOW_MS, client, fileWith, server } from './testing/settings.ts';

const der = (pem: string): Buffer => new X509Certificate(pem).raw;
const key = createPrivateKey(client.key);

let dir = '';
const write = (name: string, content: string | Buffer): void =>
  writeFileSync(join(dir, name), content, { mode: 0o600 });
const parse = (): ConfigResult =>
  parseConfig({ env: {}, flags: {}, cwd: dir, files: systemFiles, nowMs: NOW_MS });

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'rollcall-der-'));
  write('rollcall.yaml', `${fileWith({})}\ntls: { cert: tls.crt, key: tls.key }\n`);
  for (const name of ['client', 'tls']) {
    write(`${name}.crt`, client.cert);
    write(`${name}.key`, client.key);
  }
  write('cluster.crt', server.cert);
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

it.each(['pkcs8', 'sec1'] as const)('reads DER certificates and %s keys', (type) => {
  for (const name of ['client', 'tls']) {
    write(`${name}.crt`, der(client.cert));
    write(`${name}.key`, key.export({ format: 'der', type }));
  }
  write('cluster.crt', der(server.cert));
  expect(parse()).toMatchObject({
    ok: true,
    config: { clusters: [{ serverFingerprint: server.fingerprint }] },
  });
});

it('converts a PKCS #1 key', () => {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 1024 });
  const pem = derToPem(privateKey.export({ format: 'der', type: 'pkcs1' }));
  expect(pem).toBe(privateKey.export({ format: 'pem', type: 'pkcs8' }));
});

it('converts every certificate of a chain', () => {
  const pem = derToPem(Buffer.concat([der(client.cert), der(server.cert)]));
  expect(pem).toBe([client, server].map(({ cert }) => new X509Certificate(cert).toString()).join(''));
});

it.each(['0', '0123 password', `0 s:CN=host\n${client.cert}`])('leaves text unchanged (%#)', (text) => {
  expect(derToPem(Buffer.from(text))).toBeNull();
});

it('reports an encrypted DER key as encrypted', () => {
  write(
    'client.key',
    key.export({ format: 'der', type: 'pkcs8', cipher: 'aes-256-cbc', passphrase: 'test' }),
  );
  expect(JSON.stringify(parse())).toContain('is encrypted with a passphrase');
});

describe.runIf(spawnSync('openssl', ['version']).status === 0)('bundles (requires OpenSSL)', () => {
  const openssl = (args: string): Buffer => spawnSync('openssl', args.split(' '), { cwd: dir }).stdout;

  it.each(['client.crt', 'client.key', 'cluster.crt', 'tls.crt', 'tls.key'])(
    'names a command that converts a PFX file used as %s',
    (name) => {
      const pfx = openssl('pkcs12 -export -in client.crt -inkey client.key -passout pass:test');
      write('FILE.pfx', pfx);
      write(name, pfx);
      const problems = JSON.stringify(parse());
      expect(problems).toContain('is a PFX (PKCS #12) file');
      write(name, openssl(`${/openssl (pkcs12 .+?) -out /.exec(problems)?.[1]} -passin pass:test`));
      expect(parse()).toMatchObject({ ok: true });
    },
  );

  it.each(['der', 'pem'])('names a PKCS #7 file in %s format', (format) => {
    write('cluster.crt', openssl(`crl2pkcs7 -nocrl -certfile client.crt -outform ${format}`));
    expect(JSON.stringify(parse())).toContain('openssl pkcs7 -print_certs');
  });
});
