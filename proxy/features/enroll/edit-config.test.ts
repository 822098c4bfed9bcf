import { expect, it, test } from 'vitest';
import { parse } from 'yaml';
import { clustersIn, withCluster } from './edit-config.ts';

const NEW = {
  name: 'prod',
  endpoints: ['https://10.0.0.1:8443', 'https://[fd00::1]:8443'],
  clientCert: 'prod.crt',
  clientKey: 'prod.key',
  serverCert: 'prod-cluster.crt',
};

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

it('makes a file where there is none', () => {
  for (const nothing of [null, '', '\n']) {
    const made = withCluster(nothing, NEW);
    expect(parse(made)).toEqual({ clusters: [NEW] });
    expect(made).toMatch(/^# Rollcall configuration/);
  }
});

it('leaves every line of a file as it is', () => {
  const made = withCluster(OLD, NEW);
  expect(parse(made)).toEqual({ ...parse(OLD), clusters: [...parse(OLD).clusters, NEW] });
  const lines = made.split('\n');
  for (const line of OLD.split('\n')) expect(lines.map((each) => each.trim())).toContain(line.trim());
});

it('adds the first cluster to a file that has none, or comments alone', () => {
  expect(parse(withCluster('listen: 127.0.0.1:1\n', NEW))).toEqual({
    listen: '127.0.0.1:1',
    clusters: [NEW],
  });
  const commented = withCluster('# listen: 127.0.0.1:1\n', NEW);
  expect(parse(commented)).toEqual({ clusters: [NEW] });
  expect(commented).toContain('# listen: 127.0.0.1:1');
});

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
])('%j has its names, or says why not', (text, expected) => {
  expect(clustersIn(text)).toEqual(expected);
});
