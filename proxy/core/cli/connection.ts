/** Determines the server and the credentials for a command that uses the API. */

import { resolve } from 'node:path';
import type { ConnectionOptions } from 'node:tls';
import type { Config } from '../config/config.ts';
import { type Environment, read } from '../config/environment.ts';
import { type Files, readText } from '../config/files.ts';
import type { ConfigResult } from '../config/parse-config.ts';
import { formatListen } from '../config/values.ts';
import { INVOCATION } from '../util/invocation.ts';
import { err, ok, type Result } from '../util/result.ts';
import type { CommandArgs } from './command-line.ts';
import { localAddressOf } from './health.ts';

/** Contains the token. Never log this object. */
export type Connection = {
  /** An origin and an optional base path, without a trailing slash. */
  url: string;
  token: string | null;
  tls: ConnectionOptions;
};

export type ConnectionSources = {
  given: CommandArgs;
  env: Environment;
  cwd: string;
  files: Files;
  /** Called only if no URL is given, so a remote client needs no configuration. */
  readSettings(): ConfigResult;
};

type Server = Omit<Connection, 'token'>;

export function resolveConnection(sources: ConnectionSources): Result<Connection, string> {
  const server = resolveServer(sources);
  if (!server.ok) return server;
  const token = readToken(sources);
  return token.ok ? ok({ ...server.value, token: token.value }) : token;
}

function resolveServer(sources: ConnectionSources): Result<Server, string> {
  const { url: option, 'ca-file': caFile } = sources.given.values;
  const text = option ?? read(sources.env, 'ROLLCALL_URL');
  if (text === undefined) {
    if (caFile !== undefined) return err('--ca-file applies only to a URL; pass --url or set ROLLCALL_URL');
    const settings = sources.readSettings();
    // A running server keeps its previous configuration when the file becomes invalid.
    return localServer(settings.ok ? settings.config : settings.partial);
  }
  const url = parseServerUrl(text);
  if (url === null)
    return err(
      `${option === undefined ? 'ROLLCALL_URL' : '--url'}: not the URL of a Rollcall server; use https://HOST[:PORT][/PATH], without credentials or a query`,
    );
  if (caFile === undefined) return ok({ url, tls: {} });
  const ca = readOptionFile('--ca-file', caFile, sources);
  if (!ca.ok) return ca;
  return ca.value.includes('-----BEGIN CERTIFICATE-----')
    ? ok({ url, tls: { ca: ca.value } })
    : err('--ca-file: the file contains no certificate; use a PEM file');
}

function parseServerUrl(text: string): string | null {
  const url = URL.parse(text);
  if (url === null || !['http:', 'https:'].includes(url.protocol)) return null;
  if (url.username + url.password + url.search + url.hash !== '') return null;
  return url.origin + url.pathname.replace(/\/+$/, '');
}

function localServer({ listen, tls }: Config): Result<Server, string> {
  if (listen.port === 0) return err('listen: port 0 selects a random port; pass --url');
  const address = formatListen(localAddressOf(listen));
  if (tls === null) return ok({ url: `http://${address}`, tls: {} });
  const { certPem, certificate } = tls.pair;
  // The certificate is issued for the public name, so require the configured certificate instead of a name.
  const pinned: ConnectionOptions = {
    ca: certPem,
    allowPartialTrustChain: true,
    checkServerIdentity: (_host, { fingerprint256 }) =>
      fingerprint256 === certificate.fingerprint256
        ? undefined
        : new Error('the certificate differs from tls.cert in the configuration'),
  };
  return ok({ url: `https://${address}`, tls: pinned });
}

function readToken(sources: ConnectionSources): Result<string | null, string> {
  const path = sources.given.values['token-file'];
  const text =
    path === undefined
      ? ok(read(sources.env, 'ROLLCALL_TOKEN'))
      : readOptionFile('--token-file', path, sources);
  if (!text.ok) return text;
  const token = text.value?.trim() ?? null;
  if (token === null || /^[!-~]+$/.test(token)) return ok(token);
  return err(
    `${path === undefined ? 'ROLLCALL_TOKEN' : '--token-file'}: not an API token; create one with ${INVOCATION.command} token create NAME --role operator`,
  );
}

function readOptionFile(
  option: string,
  path: string,
  { files, cwd }: ConnectionSources,
): Result<string, string> {
  // The path stays out of the message, because a user may have passed the token itself.
  const file = readText(files, resolve(cwd, path), 'FILE');
  return file.ok ? ok(file.text) : err([`${option}: ${file.what}`, file.remedy].filter(Boolean).join('; '));
}
