import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  client,
  fileWith,
  GOOD_ENVIRONMENT,
  parse,
  problemsOf,
  SECRETS,
  warningsOf,
} from './testing/settings.ts';

const URL_REMEDY = 'use https://HOST:PORT, such as https://10.0.0.1:8443';
const NAME_REMEDY = 'use 1 to 63 characters, including at least one letter, digit or emoji';
const ID_REMEDY =
  'use 1 to 63 letters (a to z), digits, dots, hyphens and underscores, starting with a letter or digit';
const PATH_REMEDY = 'use the path of a PEM file, relative to /etc/rollcall';
const KEY_REMEDY = 'use the file that starts with -----BEGIN PRIVATE KEY-----';
const CERT_REMEDY = 'use the file that starts with -----BEGIN CERTIFICATE-----';
const LISTEN_REMEDY = 'use host:port, such as 127.0.0.1:8484 or [::1]:8484';

/** Each case has one invalid line and the expected error. */
test.each([
  ['name', 'name: "--"', `3: clusters[0].name: "--" is not valid as a cluster name; ${NAME_REMEDY}`],
  ['name', 'name: a\n    id: a/b', `4: clusters[0].id: "a/b" is not valid as a cluster id; ${ID_REMEDY}`],
  ['name', 'name: []', '3: clusters[0].name: is a list; use a single value'],
  ['name', 'name:', '3: clusters[0].name: is empty; give it a value or remove the line'],
  ['name', '', '3: clusters[0].name: is missing; add a single value'],
  [
    'endpoints',
    'endpoints: https://a',
    '4: clusters[0].endpoints: is the single value "https://a"; use a list (lines that start with "- ")',
  ],
  [
    'endpoints',
    'endpoints: []',
    '4: clusters[0].endpoints: is an empty list; list at least one member, such as https://10.0.0.1:8443',
  ],
  [
    'endpoints',
    'endpoints: [http://a]',
    `4: clusters[0].endpoints[0]: "http://a" is not an https URL; ${URL_REMEDY}`,
  ],
  [
    'endpoints',
    'endpoints: ["10.0.0.1"]',
    `4: clusters[0].endpoints[0]: "10.0.0.1" is not an https URL; ${URL_REMEDY}`,
  ],
  [
    'endpoints',
    'endpoints: [https://a/1.0]',
    `4: clusters[0].endpoints[0]: "https://a/1.0" contains a path; ${URL_REMEDY}`,
  ],
  [
    'endpoints',
    'endpoints: ["https://a?b"]',
    `4: clusters[0].endpoints[0]: "https://a?b" contains a query or fragment; ${URL_REMEDY}`,
  ],
  [
    'endpoints',
    'endpoints: [https://u:pw@a]',
    '4: clusters[0].endpoints[0]: "https://***@a" contains a user name or password; remove it: the client certificate identifies Rollcall',
  ],
  [
    'endpoints',
    'endpoints: [https://a, "https://A:8443/"]',
    '4: clusters[0].endpoints[1]: "https://a:8443" is listed twice; remove one of them',
  ],
  [
    'clientCert',
    'clientCert: nope.crt',
    `5: clusters[0].clientCert: cannot read "nope.crt": no such file; ${PATH_REMEDY}`,
  ],
  [
    'clientCert',
    'clientCert: locked.crt',
    `5: clusters[0].clientCert: cannot read "locked.crt": permission denied; ${PATH_REMEDY}`,
  ],
  [
    'clientCert',
    'clientCert: garbage.crt',
    `5: clusters[0].clientCert: is not a PEM certificate; ${CERT_REMEDY}`,
  ],
  [
    'clientCert',
    'clientCert: client.key',
    `5: clusters[0].clientCert: contains a private key, not a certificate; ${CERT_REMEDY}`,
  ],
  ['clientKey', 'clientKey: notes.txt', `6: clusters[0].clientKey: is not a PEM private key; ${KEY_REMEDY}`],
  [
    'clientKey',
    'clientKey: client.crt',
    `6: clusters[0].clientKey: contains a certificate, not a key; ${KEY_REMEDY}`,
  ],
  [
    'clientKey',
    'clientKey: encrypted.key',
    '6: clusters[0].clientKey: is encrypted with a passphrase; decrypt it: openssl pkey -in OLD.key -out NEW.key',
  ],
  [
    'clientKey',
    'clientKey: other.key',
    '6: clusters[0].clientKey: does not match the client certificate; use the key that was generated with clientCert',
  ],
  [
    'serverCert',
    'serverFingerprint: "12:34"',
    '7: clusters[0].serverFingerprint: is not a SHA-256 fingerprint (64 hexadecimal digits; this has 4 characters); copy it from `lxc info` (certificate_fingerprint), or set serverCert instead',
  ],
  [
    'serverCert',
    '',
    '3: clusters[0]: neither clusters[0].serverCert nor clusters[0].serverFingerprint is set; specify the cluster certificate (cluster.crt) or its SHA-256 fingerprint',
  ],
  [
    'extra',
    `serverFingerprint: ${'ab'.repeat(32)}`,
    '8: clusters[0].serverFingerprint: is set together with clusters[0].serverCert; keep one of the two',
  ],
  ['extra', 'server_certs: x', '8: clusters[0].server_certs: unknown option; did you mean serverCert?'],
  [
    'extra',
    'colour: blue',
    '8: clusters[0].colour: unknown option; use name, id, endpoints, clientCert, clientKey, serverCert, serverFingerprint, serverCa, serverName, members, labels, actions, metrics, allowWriteAccess, ignore, uiUrl, runsOn, watch, visibleUserKeys, thresholds, healing, offlineThreshold, maintenance, ceph',
  ],
])('rejects %s written as "%s"', (field, line, problem) => {
  // Add a leading line, so that an incorrect line number cannot match by chance.
  const yaml = `listen: 127.0.0.1:80\n${fileWith({ [field]: line })}`;
  expect(problemsOf(parse(yaml))).toEqual([`rollcall.yaml:${problem}`]);
});

test.each([
  ['', '1: the file is empty; add clusters to it, or remove the file'],
  ['- a\n- b\n', '1: is a list; use a map (lines of "key: value")'],
  ['clusters: []', '1: clusters: is an empty list; add a cluster, or remove the line to run the demo'],
  ['clusters: { name: a }', '1: clusters: is a map; use a list (lines that start with "- ")'],
  ['clusters:\n  - prod', '2: clusters[0]: is the single value "prod"; use a map (lines of "key: value")'],
  ['cluster: []', '1: cluster: unknown option; did you mean clusters?'],
  ['data: x\nlisten: 127.0.0.1', `2: listen: "127.0.0.1" is not a listen address; ${LISTEN_REMEDY}`],
  ['listen: "[::g]:80"', `1: listen: "[::g]:80" is not a listen address; ${LISTEN_REMEDY}`],
  ['listen: :70000', '1: listen: port 70000 is out of range; choose a port from 0 to 65535'],
  [
    'listen: 0.0.0.0:80',
    '1: listen: "0.0.0.0:80" is open to other machines, without login; listen on 127.0.0.1, set access, or override with --insecure-listen',
  ],
  [
    'listen: "[::]:80"',
    '1: listen: "[::]:80" is open to other machines, without login; listen on 127.0.0.1, set access, or override with --insecure-listen',
  ],
  [
    'listen: example.net:80',
    '1: listen: "example.net:80" is open to other machines, without login; listen on 127.0.0.1, set access, or override with --insecure-listen',
  ],
  [
    'intervals:\n  rollCall: 2',
    '2: intervals.rollCall: "2" is not a duration; use a number with a unit (ms, s, m, h or d), such as 500ms',
  ],
  [
    'intervals: { probe: 100ms }',
    '1: intervals.probe: "100ms" is out of range; use a value from 500ms to 5m',
  ],
  ['intervals: { probe: 6m }', '1: intervals.probe: "6m" is out of range; use a value from 500ms to 5m'],
  ['intervals: { probes: 2s }', '1: intervals.probes: unknown option; did you mean probe?'],
  ['history: 400d', '1: history: is the single value "400d"; use a map (lines of "key: value")'],
  ['history: { size: 4GB }', '1: history.size: unknown option; did you mean maxSize?'],
  ['history: { keep: { minute: 3d } }', '1: history.keep.minute: unknown option; did you mean minutes?'],
  [
    'history:\n  keep:\n    changes: 400 days',
    '3: history.keep.changes: "400 days" is not a duration; use a number with a unit (ms, s, m, h or d), such as 1h',
  ],
  [
    'history:\n  keep: { changes: 5m }',
    '2: history.keep.changes: "5m" is out of range; use a value from 1h to 3650d',
  ],
  [
    'history:\n  keep:\n    raw: 60d',
    '3: history.keep.raw: "60d" is longer than minutes, which is 30d; choose values so that raw <= minutes <= quarters',
  ],
  [
    'history:\n  keep:\n    raw: 4d\n    minutes: 36h',
    '4: history.keep.minutes: "36h" is shorter than raw, which is 4d; choose values so that raw <= minutes <= quarters',
  ],
  [
    'history:\n  keep:\n    quarters: 7d',
    '3: history.keep.quarters: "7d" is shorter than minutes, which is 30d; choose values so that raw <= minutes <= quarters',
  ],
  [
    'history:\n  maxSize: 4',
    '2: history.maxSize: "4" is not a size; use a number with a unit (MB, GB, TB, MiB, GiB or TiB), such as 4GB',
  ],
  ['history:\n  maxSize: 10MB', '2: history.maxSize: "10MB" is out of range; use a value from 64MB to 16TiB'],
  [
    'listen: a: b',
    '1:9: not valid YAML: a nested map on the line of its key (is a value with ": " unquoted?); correct the line',
  ],
  [
    'history:\n  keep:\n\u00a0\u00a0\u00a0 raw: 4d\n    minutes: 36h',
    '3: has a non-breaking space (U+00A0) instead of a space, probably copied from a web page; type a plain space',
  ],
  [
    'history:\u00a0\n  maxSize: 4GB',
    '1: has a non-breaking space (U+00A0) instead of a space, probably copied from a web page; type a plain space',
  ],
  [
    '\n```yaml\nlisten: 127.0.0.1:1\n```',
    '2: begins with ``` (a Markdown code fence); remove this line, and the one at the end',
  ],
  [
    'hosts:\n  -\u00a0nas.example.org',
    '2: has a non-breaking space (U+00A0) instead of a space, probably copied from a web page; type a plain space',
  ],
  [
    'data\u00a0: a',
    '1: has a non-breaking space (U+00A0) instead of a space, probably copied from a web page; type a plain space',
  ],
  [
    'data: a\n\u00a0\nlisten: 127.0.0.1:1',
    '2: has a non-breaking space (U+00A0) instead of a space, probably copied from a web page; type a plain space',
  ],
  [
    'history:\n\u2003keep: {}',
    '2: has a Unicode space (U+2003) instead of a space, probably copied from a web page; type a plain space',
  ],
  [
    'listen: \u201c127.0.0.1:1\u201d',
    '1: has a curly quote (U+201C) instead of a quote, probably copied from a web page; type a plain quote',
  ],
  [
    'hosts:\n  – nas.example.org\n  – pi.example.org',
    '2: has a dash (U+2013) instead of a hyphen, probably copied from a web page; type a plain hyphen',
  ],
  [
    'data： a',
    '1: has a full-width colon (U+FF1A) instead of a colon, probably copied from a web page; type a plain colon',
  ],
  [
    'history:\n\tkeep:\n\t\traw: 4d\n\t\tminutes: 36h',
    '2:1: not valid YAML: a tab as indentation; use spaces; correct the line',
  ],
  ['data: a\ndata: b', '2:1: not valid YAML: the same key twice; correct the line'],
])('rejects the file %j', (yaml, problem) => {
  expect(problemsOf(parse(yaml))).toEqual([`rollcall.yaml:${problem}`]);
});

test('rejects duplicate cluster names', () => {
  const twice = fileWith() + fileWith().replace('clusters:\n', '');
  expect(problemsOf(parse(twice))).toEqual([
    'rollcall.yaml:7: clusters[1].name: "prod" is already the name of another cluster; rename one of them',
  ]);
});

test.each([
  [
    { LXD_ENDPOINT: 'https://a' },
    'LXD_ENDPOINT: unknown variable "LXD_ENDPOINT"; did you mean LXD_ENDPOINTS?',
  ],
  [
    { ...GOOD_ENVIRONMENT, LXD_CLIENT_KEY: undefined },
    'LXD_CLIENT_KEY: is required with LXD_ENDPOINTS, LXD_CLIENT_CERT, LXD_SERVER_CERT; set it, or unset the others',
  ],
  [
    { ...GOOD_ENVIRONMENT, LXD_SERVER_FINGERPRINT: 'ab'.repeat(32) },
    'LXD_SERVER_FINGERPRINT: is set together with LXD_SERVER_CERT; keep one of the two',
  ],
  [
    { ...GOOD_ENVIRONMENT, LXD_ENDPOINTS: 'https://a,http://b' },
    `LXD_ENDPOINTS: "http://b" is not an https URL; ${URL_REMEDY}`,
  ],
  [
    { ...GOOD_ENVIRONMENT, LXD_CLUSTER_NAME: '-' },
    `LXD_CLUSTER_NAME: "-" is not valid as a cluster name; ${NAME_REMEDY}`,
  ],
  [{ ROLLCALL_LOG_LEVEL: 'debgu' }, 'ROLLCALL_LOG_LEVEL: "debgu" is not a log level; use debug'],
])('rejects the environment %j', (env, problem) => {
  expect(problemsOf(parse(null, env))).toEqual([`environment: ${problem}`]);
});

test('rejects clusters defined in both the file and the environment', () => {
  expect(problemsOf(parse(fileWith(), GOOD_ENVIRONMENT))).toEqual([
    'rollcall.yaml:1: clusters: clusters are defined both here and in the environment; unset LXD_ENDPOINTS, LXD_CLIENT_CERT, LXD_CLIENT_KEY, LXD_SERVER_CERT, or remove clusters from rollcall.yaml',
  ]);
});

test.each([
  ['~/client.key', '~'],
  ['$HOME/client.key', 'a variable'],
])('rejects a path that needs shell expansion: %s', (path, what) => {
  expect(problemsOf(parse(null, { ...GOOD_ENVIRONMENT, LXD_CLIENT_KEY: path }))).toEqual([
    `environment: LXD_CLIENT_KEY: cannot read "${path}": no such file, because ${what} is not expanded here: use the full path; use the path of a PEM file, relative to /etc/rollcall`,
  ]);
});

test('rejects --config with a missing file', () => {
  expect(problemsOf(parse(null, {}, { config: '/nowhere.yaml' }))).toEqual([
    'command line: --config: cannot read "/nowhere.yaml": no such file; use the path of a readable configuration file',
  ]);
});

/** Forms in which a key may be pasted by mistake: whole, partial, on one line, or as base64. */
const misplaced = fc.constantFrom(client.key, client.key.replaceAll('\n', ' '), ...SECRETS, SECRETS.join(''));

test('omits misplaced key material from errors', async () => {
  const fields = ['name', 'endpoints', 'clientCert', 'clientKey', 'serverCert', 'serverFingerprint'];
  const places = fc.constantFrom(...fields, 'key', 'listen', 'raw');
  await fc.assert(
    fc.property(
      misplaced,
      places,
      fc.constantFrom(...Object.keys(GOOD_ENVIRONMENT)),
      (secret, place, variable) => {
        const quoted = JSON.stringify(secret);
        const yaml =
          place === 'raw'
            ? secret
            : place === 'listen'
              ? `listen: ${quoted}\n`
              : fileWith({
                  [place]:
                    place === 'key'
                      ? `${quoted}: x`
                      : place === 'endpoints'
                        ? `endpoints: [${quoted}]`
                        : `${place}: ${quoted}`,
                });
        const results = [parse(yaml), parse(null, { ...GOOD_ENVIRONMENT, [variable]: secret })];
        const told = results.flatMap((result) => [...problemsOf(result), ...warningsOf(result)]).join('\n');
        expect(told).not.toBe('');
        for (const line of SECRETS) expect(told).not.toContain(line);
      },
    ),
  );
});
