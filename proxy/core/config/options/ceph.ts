/** A cluster's `ceph` options. */

import { z } from 'zod';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Files } from '../files.ts';
import { type Section, withoutUnset } from '../section.ts';
import { type Parsed, invalid } from '../values.ts';
import { loginOf, parseUrl, readSecret } from './channel-secrets.ts';
import { TargetOptions, parseToken, readCa, readLogin } from './credentials.ts';
import { duration, listOf, names, orSingle } from './option.ts';

const { url: _url, urlFile: _urlFile, ...credentials } = TargetOptions.shape;

export const CephOptions = z.strictObject({
  urls: orSingle(
    listOf(parseManagerUrl, 'list the URL of each manager, such as http://10.0.0.1:9283'),
  ).describe('URLs of the Prometheus endpoints of all managers.'),
  ...credentials,
  timeout: duration(SECOND_MS, MINUTE_MS).prefault('10s').describe('How long to wait for a response.'),
  pools: orSingle(names).optional().describe("Ceph's names of the pools that the cluster uses."),
});

/** Contains secrets. Never log this object. */
export type CephConfig = ReturnType<typeof readCeph>;

export function readCeph(section: Section<typeof CephOptions>, files: Files) {
  const { urls = [], timeout: timeoutMs, pools } = section.values();
  const login = readLogin(section.at(TargetOptions), null, files);
  const token = readSecret(section, 'token', parseToken, files) ?? null;
  if (login !== null && token !== null)
    section.problem('has both a token and a password', 'remove one of them');
  const caPem = readCa(section.at(TargetOptions), files);
  const managers = [...new Set(urls)].map((url) => ({ url, login, token, caPem, timeoutMs }));
  return { managers, ...withoutUnset({ pools }) };
}

/** `ceph mgr services` prints the URL without the path of the metrics. */
function parseManagerUrl(text: string): Parsed<string> {
  const parsed = parseUrl(['http:', 'https:'])(text);
  if (!parsed.ok) return parsed;
  const url = parsed.value;
  if (loginOf(url) !== null) return invalid('contains a login', 'move it to the options user and password');
  if (url.pathname === '/') url.pathname = '/metrics';
  return { ok: true, value: url.href };
}
