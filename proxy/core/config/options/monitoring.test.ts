import { expect, it } from 'vitest';
import { DEFAULT_THRESHOLDS } from '#core/domain/resources/thresholds.ts';
import { client, fileWith, parse, problemsOf } from '../testing/settings.ts';

function clusterWith(option: string) {
  const result = parse(fileWith({ option }));
  expect(problemsOf(result)).toEqual([]);
  return result.ok ? result.config.clusters[0] : undefined;
}

it.each(['', 'allowWriteAccess: false'])('omits the monitoring options for %j', (option) => {
  expect(clusterWith(option)).not.toHaveProperty('monitoring');
});

it.each([
  [
    'watch: { include: [shop/db-*], exclude: [ci-*] }',
    { watch: { include: ['shop/db-*'], exclude: ['*/ci-*'] } },
  ],
  ['uiUrl: https://lxd.example.org:8443/ui/', { uiUrl: 'https://lxd.example.org:8443' }],
  ['uiUrl: https://example.org/lxd/', { uiUrl: 'https://example.org/lxd' }],
  ['ignore: [oom-kills, clock-skew]', { ignore: ['oom-kills', 'clock-skew'] }],
  [
    'thresholds: { instanceMemory: 80%, instanceDisk: 85 }',
    { thresholds: DEFAULT_THRESHOLDS, instanceMemoryThreshold: 0.8, instanceDiskThreshold: 0.85 },
  ],
  ['visibleUserKeys: [user.team]', { visibleUserKeys: ['user.team'] }],
  ['runsOn: none', { runsOn: { kind: 'none' } }],
  ['runsOn: h1', { runsOn: { kind: 'member', name: 'h1' } }],
  ['runsOn: ops/monitor', { runsOn: { kind: 'instance', project: 'ops', name: 'monitor' } }],
  ['allowWriteAccess: true', { allowWriteAccess: true }],
])('reads %s', (option, expected) => {
  expect(clusterWith(option)?.monitoring).toEqual(expected);
});

it.each([
  ['evacuated: 2h', { evacuatedMs: 7_200_000 }],
  ['memory: { notice: 80, degraded: 92.5% }', { memory: { notice: 0.8, degraded: 0.925 } }],
  ['pool: { degraded: 80% }', { pool: { notice: 0.8, degraded: 0.8 } }],
  ['pool: { notice: 98% }', { pool: { notice: 0.98, degraded: 0.98 } }],
  [
    'pool: { notice: 70% }, pools: { backup: { degraded: 99% } }',
    { pool: { notice: 0.7, degraded: 0.95 }, pools: [{ name: 'backup', notice: 0.7, degraded: 0.99 }] },
  ],
])('reads the thresholds %s', (text, expected) => {
  expect(clusterWith(`thresholds: { ${text} }`)?.monitoring?.thresholds).toEqual({
    ...DEFAULT_THRESHOLDS,
    ...expected,
  });
});

it('reads the metrics certificate', () => {
  const cluster = clusterWith('metrics: { clientCert: client.crt, clientKey: client.key }');
  expect(cluster?.metrics?.clientCertPem).toContain(client.cert.trim());
});

it.each([
  ['thresholds: { pool: { notice: 0.9 } }', /pool\.notice: "0\.9" is not a percentage/],
  ['thresholds: { memory: { degraded: 101% } }', /memory\.degraded: "101%" is not a percentage/],
  ['thresholds: { pool: { notice: 96, degraded: 90 } }', /pool\.notice: is higher than degraded/],
  ['thresholds: { pools: { fast: { notise: 80 } } }', /pools\.fast\.notise: .*notice/],
  ['thresholds: { pools: { fast: 80% } }', /pools\.fast: is the single value/],
  ['thresholds: { evacuated: 24 }', /thresholds\.evacuated: /],
  ['watch: { include: [a/b/c] }', /include\[0\]: "a\/b\/c" is not an instance pattern/],
  ['watch: { exclude: [] }', /watch\.exclude: .*list a pattern/],
  ['uiUrl: "javascript:alert(1)"', /uiUrl: is not an HTTP or HTTPS URL/],
  ['uiUrl: https://admin:secret@example.org', /^(?!.*secret).*uiUrl: is not an HTTP or HTTPS URL/],
  ['visibleUserKeys: [team]', /visibleUserKeys\[0\]: "team" is not the name of a user\.\* key.*user\.team/s],
  ['visibleUserKeys: [user.*]', /"user\.\*" is not the name/],
  ['visibleUserKeys: [user.token=secret]', /^(?!.*secret).*"user\.token=\.\.\." is not the name/s],
  ['visibleUserKeys: user.team', /visibleUserKeys: .*list/s],
  ['runsOn: ops/', /runsOn: "ops\/" is not a member or an instance/],
  ['allowWriteAccess: maybe', /allowWriteAccess: "maybe"/],
  ['metrics: { clientCert: client.crt }', /metrics\.clientKey/],
])('rejects %s with one error', (option, problem) => {
  expect(problemsOf(parse(fileWith({ option })))).toEqual([expect.stringMatching(problem)]);
});

it('rejects ignoring a problem that cannot be turned off, and lists those that can', () => {
  expect(problemsOf(parse(fileWith({ option: 'ignore: [offline]' })))).toEqual([
    expect.stringMatching(/ignore.*"offline".*oom-kills/s),
  ]);
});
