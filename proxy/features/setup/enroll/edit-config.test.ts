import { expect, test, vi } from 'vitest';
import { clusterIn, clustersIn } from './edit-config.ts';

const OLD = `# Ours; ask before you change it.
listen: 127.0.0.1:9000 # not the usual one

clusters:
  # The laboratory.
  - name: lab
    endpoints: [https://lab-1:8443]
    clientCert: lab.crt
    clientKey: lab.key
    serverFingerprint: 5f2a # short
history:
  maxSize: 4GiB
`;

test.each([
  [null, { ok: true, value: [] }],
  ['# nothing\n', { ok: true, value: [] }],
  ['listen: x\n', { ok: true, value: [] }],
  [OLD, { ok: true, value: [{ name: 'lab', id: 'lab' }] }],
  ['clusters: [{ name: Büro Köln }]', { ok: true, value: [{ name: 'Büro Köln', id: 'buro-koln' }] }],
  ['clusters: [{ name: 矫俊, id: office }]', { ok: true, value: [{ name: '矫俊', id: 'office' }] }],
  ['clusters: [1]', { ok: true, value: [{ name: '', id: expect.any(String) }] }],
  ['clusters: prod', { ok: false, error: 'has a clusters value that is not a list' }],
  ['[a, b]', { ok: false, error: 'is not a YAML map' }],
  ['hosts: [*.a]', { ok: false, error: 'has a value that starts with * and must be quoted' }],
  ['a: [', { ok: false, error: 'is not valid YAML' }],
])('clustersIn returns the clusters or an error for %j', (text, expected) => {
  expect(clustersIn(text)).toEqual(expected);
});

test('clusterIn follows merge keys and variables', () => {
  vi.stubEnv('KEYS', '/keys');
  const text = `x-a: &a { clientCert: '\${KEYS}/a.crt', endpoints: [b] }\nclusters: [{ <<: *a, name: lab }]`;
  expect(clusterIn(text, 'lab')).toMatchObject({ value: { clientCert: '/keys/a.crt', endpoints: ['b'] } });
});
