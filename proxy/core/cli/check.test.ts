import { expect, it } from 'vitest';
import { cheapHash } from '../auth/testing/cheap-hash.ts';
import { NOW_MS, parse } from '../config/testing/settings.ts';
import { check } from './check.ts';

const HASH = cheapHash('correct horse');

it('lists every login method with provider details and no secrets', () => {
  const { exitCode, stdout, stderr } = check(
    parse(`publicUrl: https://board.example.org
access:
  accounts: [{ name: ana, password: "${HASH}", role: operator }]
  oidc:
    issuer: https://sso.example.org
    clientId: rollcall
    clientSecretFile: oidc.secret
    roles: { viewer: [staff] }
  header: { name: X-Forwarded-User, from: [127.0.0.1, 10.1.0.0/16], everyone: true }
`),
    NOW_MS,
  );
  expect([exitCode, stderr]).toEqual([0, '']);
  expect(stdout).toContain(
    'access     ana (operator); OIDC https://sso.example.org as rollcall, ' +
      'redirect URI https://board.example.org/api/login/oidc/callback; ' +
      'reverse proxy 127.0.0.1, 10.1.0.0/16 with header x-forwarded-user; sessions expire after 12h idle, at most 30d\n',
  );
  expect(stdout).not.toMatch(/scrypt|the secret of the file/);
});
