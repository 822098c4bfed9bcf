import { describe, expect, it, vi } from 'vitest';
import { stringify } from 'yaml';
import { contentOf, editConfigText } from './edit-file.ts';
import { fileWith, parse, problemsOf } from './testing/settings.ts';

const withSecret = (secret: string): string =>
  `alerts:\n  channels:\n    - type: webhook\n      url: https://example.org/\n      secret: ${secret}\n`;

it.each([
  ['${A}', 'one'],
  ['x${A}${A}${EMPTY}y', 'xoneoney'],
  ['$${A}', '${A}'],
  ['$A $$ ${A:-b} ${', '$A $$ ${A:-b} ${'],
  ['${ODD}', '$& ${A}\nlisten: "#'],
])('expands %s', (written, secret) => {
  const result = parse(withSecret(written), { A: 'one', EMPTY: '', ODD: '$& ${A}\nlisten: "#' });
  expect(result).toMatchObject({ config: { alerts: { channels: [{ secret }] } }, warnings: [] });
});

it.each(['UNSET', 'toString'])('keeps the unset variable %s as text, with a warning', (name) => {
  expect(parse(withSecret(`\${${name}}`))).toMatchObject({
    config: { alerts: { channels: [{ secret: `\${${name}}` }] } },
    warnings: [
      { where: 'rollcall.yaml:5', key: 'alerts.channels[0].secret', what: expect.stringContaining(name) },
    ],
  });
});

it('names the variable of an invalid or empty value', () => {
  for (const PORT of ['', '99999'])
    expect(problemsOf(parse('listen: localhost:${PORT}', { PORT }))).toEqual([
      expect.stringContaining('${PORT}'),
    ]);
});

const all = (keys: string, value: unknown = '${S}'): object =>
  Object.fromEntries(keys.split(' ').map((key) => [key, value]));
const list = ['${S}'];
const target = all('url user password token ca');
const EVERYWHERE = stringify({
  ...all('listen publicUrl data history'),
  ...all('hosts trustedProxies', list),
  tls: all('cert key'),
  store: all('postgres passwordFile'),
  intervals: all('probe'),
  access: {
    accounts: [{ ...all('name password role'), clusters: list }],
    oidc: { ...all('issuer clientId label clientSecretFile tokenEndpointAuthMethod'), scopes: list },
    header: { ...all('name groups everyone'), from: list },
  },
  alerts: {
    ...all('after remind alive'),
    channels: ['${S}', all('type'), { type: 'email', ...target, ...all('to from secretFile'), levels: list }],
  },
  clusters: [
    {
      ...all('name id clientCert clientKey serverCert serverCa serverName uiUrl runsOn healing'),
      ...all('endpoints ignore', list),
      ...all('members labels', { a: '${S}' }),
      watch: { include: list },
      thresholds: all('instanceMemory evacuated'),
      maintenance: { checks: [{ ...target, ...all('name timeout') }] },
    },
  ],
});

it.each([
  'Hunter2',
  'a"Hunter2"b',
  'a@example.org, Hunter2',
  'https://example.org/Hunter2?Hunter2',
  'postgres://user@host/db?Hunter2=1&sslmode=Hunter2',
  'postgres://user:Hunter2/x@host/db',
])('never shows the value %s in an error or a warning', (S) => {
  const result = parse(EVERYWHERE, { S });
  expect(problemsOf(result).length).toBeGreaterThan(20);
  const found = [...result.warnings, ...(result.ok ? [] : result.problems)];
  expect(found.filter((each) => /hunter2/i.test(JSON.stringify(each)))).toEqual([]);
});

describe('an edit', () => {
  it('keeps the variables of the strings that it writes back', () => {
    vi.stubEnv('HOST', 'secret');
    const text = 'hosts:\n  - ${HOST}\ndata: ${HOST}\n';
    expect(contentOf(text)).toEqual({ hosts: ['secret'], data: 'secret' });
    expect(editConfigText(text, [{ set: ['hosts'], value: ['secret', 'b'] }])).toEqual({
      ok: true,
      value: 'hosts:\n  - ${HOST}\n  - b\ndata: ${HOST}\n',
    });
  });

  it.each(['${HOST}', '$${HOST}'])('cannot make the new name %s read the environment', (name) => {
    vi.stubEnv('HOST', 'secret');
    const edited = editConfigText(fileWith(), [{ append: ['clusters'], value: { name } }]);
    expect(edited.ok && contentOf(edited.value)).toMatchObject({ clusters: [{}, { name }] });
  });
});
