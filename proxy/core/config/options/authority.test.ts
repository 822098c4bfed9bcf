import { expect, it } from 'vitest';
import { GOOD_ENVIRONMENT, fileWith, parse, problemsOf, server } from '../testing/settings.ts';

const authority = { caPem: server.cert, name: 'lxd.example.org' };

it('reads the server CA and name from the file or environment', () => {
  const inFile = parse(
    fileWith({ serverCa: 'serverCa: cluster.crt', serverName: 'serverName: LXD.example.org' }),
  );
  expect(inFile.ok && inFile.config.clusters[0]?.authority).toEqual(authority);
  const inEnvironment = parse(null, {
    ...GOOD_ENVIRONMENT,
    LXD_SERVER_CA: 'cluster.crt',
    LXD_SERVER_NAME: 'lxd.example.org',
  });
  expect(inEnvironment.ok && inEnvironment.config.clusters[0]?.authority).toEqual(authority);
});

it.each([
  [
    { serverCa: 'serverCa: cluster.crt' },
    'clusters[0].serverCa: is set without clusters[0].serverName; a CA is trusted for one host name only, so set both or neither',
  ],
  [
    { serverCa: 'serverCa: notes.txt', serverName: 'serverName: a.example' },
    'clusters[0].serverCa: is not a PEM certificate; use the file that starts with -----BEGIN CERTIFICATE-----',
  ],
  [
    { serverCa: 'serverCa: cluster.crt', serverName: 'serverName: https://a.example' },
    `clusters[0].serverName: "https://a.example" is not a host name; use the host name in the cluster certificate, such as lxd.example.org`,
  ],
])('rejects %o with one error', (lines, problem) => {
  expect(problemsOf(parse(fileWith(lines)))).toEqual([expect.stringContaining(problem)]);
});
