import { expect, it } from 'vitest';
import { client, fileWith, own, parse, problemsOf } from '../testing/settings.ts';

const withActions = (lines: string): string => fileWith({ actions: `actions:\n${lines}` });
const OWN = '      clientCert: own.crt\n      clientKey: own.key';

it('reads a separate actions identity and requires login by default', () => {
  const result = parse(withActions(OWN));
  expect(problemsOf(result)).toEqual([]);
  expect(result.ok && result.config.clusters[0]).toMatchObject({
    clientCertPem: client.cert,
    actions: { clientCertPem: own.cert, clientKeyPem: own.key, withoutLogIn: false },
  });
  const open = parse(withActions(`${OWN}\n      withoutLogIn: true`));
  expect(open.ok && open.config.clusters[0]?.actions?.withoutLogIn).toBe(true);
});

it('has no actions identity by default', () => {
  const result = parse(fileWith());
  expect(result.ok && result.config.clusters[0]).not.toHaveProperty('actions');
});

it('rejects withoutLogIn on a non-loopback address', () => {
  const yaml = `listen: 0.0.0.0:8484\n${withActions(`${OWN}\n      withoutLogIn: true`)}`;
  expect(problemsOf(parse(yaml, {}, { insecureListen: true }))).toEqual([
    expect.stringMatching(
      /actions\.withoutLogIn: would let anyone who can reach Rollcall run actions; listen on/,
    ),
  ]);
});

it.each([
  [
    '      clientCert: client.crt\n      clientKey: client.key',
    /^rollcall\.yaml:8: clusters\[0\]\.actions\.clientCert: is the same as the cluster client certificate; create a separate certificate for actions/,
  ],
  ['      clientCert: own.crt', /clusters\[0\]\.actions\.clientKey: is missing/],
  ['      clientCert: own.crt\n      clientKey: client.key', /actions\.clientKey: does not match/],
  [`${OWN}\n      withoutLogIn: maybe`, /actions\.withoutLogIn: "maybe" is neither true nor false/],
])('rejects %j with one error', (lines, problem) => {
  expect(problemsOf(parse(withActions(lines)))).toEqual([expect.stringMatching(problem)]);
});

it('reads withoutLogIn: True as true, and still limits it to this machine', () => {
  const yaml = fileWith({
    actions: 'actions: { clientCert: own.crt, clientKey: own.key, withoutLogIn: True }',
  });
  expect(parse(yaml)).toMatchObject({ config: { clusters: [{ actions: { withoutLogIn: true } }] } });
  expect(parse(`${yaml}publicUrl: https://example.org\n`)).toMatchObject({
    problems: [{ key: 'clusters[0].actions.withoutLogIn' }],
  });
});
