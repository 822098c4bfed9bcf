import { expect, it } from 'vitest';
import { fileWith, parse, problemsOf } from '../testing/settings.ts';

function monitoringWith(option: string) {
  const result = parse(fileWith({ option }));
  expect(problemsOf(result)).toEqual([]);
  return result.ok ? result.config.clusters[0]?.monitoring : undefined;
}

const checks = (...items: string[]): string =>
  `maintenance: { checks: [${items.map((item) => `{ ${item} }`).join(', ')}] }`;
const CEPH = 'name: ceph, url: "https://ceph.example.org/SECRET"';

it.each([
  ['on', true],
  ['Off', false],
  ['true', true],
  ['false', false],
])('reads healing: %s', (text, healing) => {
  expect(monitoringWith(`healing: ${text}`)).toEqual({ healing });
});

it('reads the wait without any check', () => {
  expect(monitoringWith('maintenance: { wait: 30m }')?.maintenanceWaitMs).toBe(1_800_000);
});

it('reads a check with its defaults', () => {
  expect(monitoringWith(checks(CEPH))?.maintenanceChecks).toEqual([
    {
      name: 'ceph',
      url: 'https://ceph.example.org/SECRET',
      login: null,
      token: null,
      caPem: null,
      timeoutMs: 10_000,
    },
  ]);
});

it('reads the password and CA of a check from files', () => {
  const check =
    'name: lb, url: "https://ops@lb.example.org", passwordFile: oidc.secret, ca: cluster.crt, timeout: 3s';
  expect(monitoringWith(checks(check))?.maintenanceChecks).toMatchObject([
    {
      url: 'https://lb.example.org/',
      login: { user: 'ops', password: 'the secret of the file' },
      caPem: expect.stringContaining('BEGIN CERTIFICATE'),
      timeoutMs: 3000,
    },
  ]);
});

it.each([
  ['healing: 30', /healing: "30" is neither on nor off/],
  ['maintenance: { checks: [] }', /checks: .*with a name and a url/],
  [checks('name: ceph'), /checks\[0\]\.url: is missing/],
  [checks('url: "https://example.org/SECRET"'), /checks\[0\]\.name: is missing/],
  [checks('name: ceph, url: example.org/SECRET'), /checks\[0\]\.url: is not a supported URL/],
  [
    checks('name: "https://example.org/SECRET", url: "https://example.org"'),
    /name: is not a valid check name/,
  ],
  [checks(CEPH, CEPH), /checks\[1\]\.name: "ceph" is already used/],
  [checks(`${CEPH}, token: SECRET, user: ops, password: SECRET`), /both a token and a password/],
  [checks(`${CEPH}, tokenFile: missing.token`), /tokenFile: /],
  [checks(`${CEPH}, timeout: 10m`), /timeout: /],
  ['maintenance: { checks: ["https://example.org/SECRET"] }', /checks\[0\]: /],
])('rejects %s with one error that has no secret', (option, problem) => {
  const problems = problemsOf(parse(fileWith({ option })));
  expect(problems).toEqual([expect.stringMatching(problem)]);
  expect(problems.join()).not.toContain('SECRET');
});
