// Tests the certificate, permission and extension checks without a cluster.

import { describe, expect, test } from 'vitest';
import type { ClusterConfig } from '#core/config/config.ts';
import { makePair } from '#core/config/testing/certificates.ts';
import type { PermissionReport } from '#core/lxd/read/permissions.ts';
import { connectAs } from '#core/lxd/testing/connect.ts';
import { startStandaloneServer } from '#core/lxd/testing/servers.ts';
import type { Grant } from '#core/wire/grant.ts';
import { examineClientCertificate, examineClusterCertificate } from './certificates.ts';
import { DEFAULT_TIMEOUTS } from './context.ts';
import { examineExtensions } from './extensions.ts';
import { type Finding, reporterFor } from './finding.ts';
import { evaluatePermissions } from './permissions.ts';
import { messagesOf } from './testing/installation.ts';
import { examineTrust } from './trust.ts';

const NOW_MS = Date.UTC(2026, 10, 26);
const DAY_MS = 86_400_000;
const pair = await makePair('rollcall', new Date(NOW_MS - DAY_MS), new Date(NOW_MS + 400 * DAY_MS));

const cluster: ClusterConfig = {
  key: 'prod',
  name: 'prod',
  endpoints: [],
  clientCertPem: pair.cert,
  clientKeyPem: pair.key,
  serverFingerprint: pair.fingerprint,
  clientCertNotAfterMs: NOW_MS + 400 * DAY_MS,
  serverCertNotAfterMs: null,
  files: null,
  from: 'file',
};

describe('certificates', () => {
  test.each([
    [400, 'ok', /^Rollcall's certificate is valid until 2027-12-31$/],
    [12, 'warning', /^Rollcall's certificate expires on 2026-12-08, in 12 days$/],
    [1, 'warning', /, in a day$/],
    [-1, 'problem', /^Rollcall's certificate expired on 2026-11-25, so servers reject it$/],
  ])('assesses a client certificate with %d days left', (days, finding, what) => {
    const found = examineClientCertificate(
      { ...cluster, clientCertNotAfterMs: NOW_MS + days * DAY_MS },
      NOW_MS,
    );
    expect(found).toMatchObject({ finding, what: expect.stringMatching(what) });
  });

  test('reports a client certificate that is not yet valid', () => {
    expect(examineClientCertificate(cluster, NOW_MS - 2 * DAY_MS)).toMatchObject({
      finding: 'problem',
      what: "Rollcall's certificate is not valid before 2026-11-25",
    });
  });

  test.each([
    [400, 'ok'],
    [12, 'warning'],
    [-1, 'problem'],
  ])('assesses a cluster certificate with %d days left', (days, finding) => {
    expect(examineClusterCertificate('prod', NOW_MS + days * DAY_MS, NOW_MS)).toMatchObject({ finding });
  });
});

describe('evaluatePermissions', () => {
  const tried = (writes: string[], refused: string[] = []): PermissionReport => ({
    reads: ['members', 'instances', 'warnings'].map((what) => ({
      what,
      right: refused.includes(what) ? 'refused' : 'allowed',
    })),
    writes: ['instances', 'profiles', 'storage pools'].map((what) => ({
      what,
      right: writes.includes(what) ? 'allowed' : 'refused',
    })),
  });
  const grant = (kind: Grant['kind'], projects: string[] = [], groups: string[] = []): Grant => ({
    kind,
    projects,
    groups,
  });
  const rightsOf = (
    rights: PermissionReport,
    granted: Grant | null,
    hasIdentities = false,
    product: 'lxd' | 'incus' = 'lxd',
  ): Finding[] =>
    evaluatePermissions({ key: 'prod', name: 'prod' }, rights, granted, { product, hasIdentities });
  const texts = (findings: Finding[]): string[] => messagesOf(findings, 'rights');

  test('accepts a read-only restricted certificate and lists denied reads', () => {
    expect(texts(rightsOf(tried([], ['warnings']), grant('restricted')))).toEqual([
      "ok prod: Rollcall's certificate is restricted, with no project, and is read-only",
      'note prod: cannot read: warnings',
    ]);
  });

  test('allowWriteAccess turns off the warning about write access', () => {
    const allowing = { key: 'prod', name: 'prod', monitoring: { allowWriteAccess: true as const } };
    const server = { product: 'lxd', hasIdentities: false } as const;
    for (const granted of [grant('unrestricted'), grant('identity', [], ['admins'])])
      expect(evaluatePermissions(allowing, tried(['instances']), granted, server)).toMatchObject([
        { finding: 'ok' },
      ]);
  });

  test.each([
    ['lxd', 'enroll --metrics --name prod'],
    ['incus', 'enroll --scriptlet --name prod'],
  ] as const)('suggests read-only access to instances on %s', (product, command) => {
    const findings = rightsOf(tried([], ['instances', 'warnings']), grant('restricted'), false, product);
    expect(findings[1]?.remedy).toContain(command);
  });

  test('gives the command that updates a scriptlet only if it is outdated', () => {
    const current = { ...grant('restricted'), scriptlet: true } as const;
    const remediesFor = (granted: Parameters<typeof rightsOf>[1]) =>
      rightsOf(tried([], ['warnings']), granted, false, 'incus').flatMap(({ remedy }) => remedy ?? []);
    expect(remediesFor(current)).toEqual([]);
    expect(remediesFor({ ...current, scriptletLacks: ['user-keys'] })).toEqual([
      expect.stringContaining('enroll --scriptlet --name prod --local'),
    ]);
  });

  test("notes write access to the certificate's own projects", () => {
    expect(texts(rightsOf(tried(['instances', 'profiles']), grant('restricted', ['default'])))).toEqual([
      "note prod: Rollcall's certificate is restricted to default, and can change instances, profiles there",
    ]);
  });

  test('warns about unexpected write access', () => {
    expect(texts(rightsOf(tried(['storage pools']), grant('restricted', ['default'])))).toEqual([
      "warning prod: Rollcall's certificate is restricted to default, but can change storage pools",
    ]);
    expect(texts(rightsOf(tried(['profiles']), null))).toEqual([
      "warning prod: Rollcall's certificate is trusted, with unknown permissions, but can change profiles",
    ]);
  });

  test('accepts a read-only identity and warns about one with write access', () => {
    const identity = grant('identity', [], ['viewers']);
    expect(texts(rightsOf(tried([]), identity))).toEqual([
      "ok prod: Rollcall's certificate is an identity in the group viewers, and is read-only",
    ]);
    expect(rightsOf(tried(['instances']), identity)).toMatchObject([
      { finding: 'warning', remedy: expect.stringContaining('a read-only group') },
    ]);
  });

  test('suggests an identity for denied reads if the server supports identities', () => {
    const remedies = (hasIdentities: boolean): (string | null)[] =>
      rightsOf(tried([], ['warnings']), grant('restricted'), hasIdentities).map(({ remedy }) => remedy);
    expect(remedies(false)).toEqual([null, null]);
    expect(remedies(true)).toEqual([null, expect.stringContaining('lxc auth identity create')]);
  });

  test('suggests a group for the denied reads of an identity', () => {
    const monitor = { ...grant('identity'), identity: 'monitor' };
    expect(rightsOf(tried([], ['warnings']), monitor, true).at(-1)?.remedy).toContain(
      'group add tls/monitor viewers',
    );
  });

  test('does not treat an unknown permission as denied', () => {
    const untold: PermissionReport = { reads: [], writes: [{ what: 'instances', right: 'unknown' }] };
    expect(texts(rightsOf(untold, grant('restricted')))).toEqual([
      "note prod: Rollcall's certificate is restricted, with no project; unknown whether it can change instances",
    ]);
  });

  test('warns about an unrestricted certificate, with a remedy', () => {
    const all = rightsOf(tried(['instances', 'storage pools']), grant('unrestricted'));
    expect(texts(all)).toEqual([
      "warning prod: Rollcall's certificate is unrestricted: anyone with its key can change instances, storage pools",
    ]);
    expect(all[0]?.remedy).toMatch(
      /restricted certificate: lxc config trust add .*--restricted; .*allowWriteAccess/,
    );
    const [incus] = rightsOf(tried(['instances']), grant('unrestricted'), false, 'incus');
    expect(incus?.remedy).toMatch(/: incus config trust add rollcall --restricted;/);
  });
});

describe('examineExtensions', () => {
  const ALL = new Set([
    'clustering',
    'cluster_member_state',
    'clustering_groups',
    'resources',
    'storage',
    'instances',
    'instance_all_projects',
    'operation_description',
    'operations_get_query_all_projects',
    'warnings',
    'event_lifecycle',
  ]);
  const without = (extension: string): Set<string> => new Set([...ALL].filter((each) => each !== extension));

  test('passes if all are supported, and reports nothing without data', () => {
    expect(messagesOf(examineExtensions('prod', new Map([['node-1', ALL]])), 'extensions')).toEqual([
      'ok prod: supports all 11 extensions that Rollcall uses',
    ]);
    expect(examineExtensions('prod', new Map())).toEqual([]);
  });

  test('notes the effect of an extension that no member has', () => {
    const offers = new Map([['node-1', without('cluster_member_state')]]);
    expect(messagesOf(examineExtensions('prod', offers), 'extensions')).toEqual([
      expect.stringMatching(/^note prod: without cluster_member_state: no member load or memory/),
    ]);
  });

  test('warns about an extension that only some members have', () => {
    const offers = new Map([
      ['node-1', ALL],
      ['node-2', without('warnings')],
    ]);
    expect(messagesOf(examineExtensions('prod', offers), 'extensions')).toEqual([
      'warning prod: node-2 without warnings, unlike the others: no warnings',
    ]);
  });
});

test("reports a different server at a member's address", async () => {
  const { origin } = await startStandaloneServer({ certPem: pair.cert, keyPem: pair.key });
  const findings: Finding[] = [];
  await examineTrust(
    reporterFor(`prod node-1 ${origin}`, 'prod'),
    { client: connectAs(cluster), origin, cluster, expected: 'node-1' },
    { signal: new AbortController().signal, timeouts: DEFAULT_TIMEOUTS },
    (finding) => void findings.push(finding),
  );
  expect(messagesOf(findings, 'identity')).toEqual([
    `problem prod node-1 ${origin}: lonely responds at the address of node-1`,
  ]);
});
