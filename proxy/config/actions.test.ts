import { expect, it } from 'vitest';
import { client, fileWith, own, parse, problemsOf } from './testing/settings.ts';

const withActions = (lines: string): string => fileWith({ actions: `actions:\n${lines}` });
const OWN = '      clientCert: own.crt\n      clientKey: own.key';

it('gives actions an identity of their own, and asks for a log-in unless told', () => {
  const result = parse(withActions(OWN));
  expect(problemsOf(result)).toEqual([]);
  expect(result.ok && result.config.clusters[0]).toMatchObject({
    clientCertPem: client.cert,
    actions: { clientCertPem: own.cert, clientKeyPem: own.key, withoutLogIn: false },
  });
  const open = parse(withActions(`${OWN}\n      withoutLogIn: true`));
  expect(open.ok && open.config.clusters[0]?.actions?.withoutLogIn).toBe(true);
});

it('has none unless the settings name it', () => {
  const result = parse(fileWith());
  expect(result.ok && result.config.clusters[0]).not.toHaveProperty('actions');
});

it('lets nobody act without log-in from elsewhere', () => {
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
])('refuses %j in one clear line', (lines, problem) => {
  expect(problemsOf(parse(withActions(lines)))).toEqual([expect.stringMatching(problem)]);
});
