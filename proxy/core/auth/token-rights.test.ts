import { describe, expect, it } from 'vitest';
import type { StoredToken } from '../history/store.ts';
import { ok } from '../util/result.ts';
import type { Account } from './account.ts';
import { type ConfiguredLogins, type TokenCreator, readCreatorRights } from './token-rights.ts';
import { openTokens } from './tokens.ts';
import type { HeaderAuthConfig } from './trusted-header.ts';

const ANA: Account = { name: 'ana', password: '', role: 'operator' };
const VIEWER: Account = { ...ANA, role: 'viewer' };
const HEADER: HeaderAuthConfig = {
  name: 'x-user',
  groups: null,
  from: [],
  operators: [],
  operatorGroups: [],
  viewers: [],
  viewerGroups: [],
  everyone: false,
};
const NO_LOGINS: ConfiguredLogins = { accounts: [], oidc: null, header: null };

it.each<[TokenCreator['by'], string, Partial<ConfiguredLogins>, string | undefined]>([
  ['account', 'demoted', { accounts: [VIEWER] }, 'viewer'],
  ['account', 'missing beside single sign-on', { oidc: {} }, undefined],
  [null, 'demoted beside single sign-on', { accounts: [VIEWER], oidc: {} }, 'viewer'],
  [null, 'missing', {}, undefined],
  [null, 'possibly a user of single sign-on', { oidc: {} }, 'operator'],
  ['oidc', 'the namesake of an account', { accounts: [VIEWER], oidc: {} }, 'operator'],
  ['oidc', 'unable to log in', { accounts: [ANA] }, undefined],
  ['header', 'listed as an operator', { header: { ...HEADER, operators: ['ana'] } }, 'operator'],
  ['header', 'possibly in a group', { header: { ...HEADER, operatorGroups: ['ops'] } }, 'operator'],
  ['header', 'demoted', { header: { ...HEADER, viewers: ['ana'] } }, 'viewer'],
  ['header', 'no longer listed', { header: { ...HEADER, operators: ['ben'] } }, undefined],
])('decides the role of a creator with the login %s who is %s', (by, _case, logins, role) => {
  expect(readCreatorRights({ name: 'ana', by }, { ...NO_LOGINS, ...logins })?.role).toBe(role);
});

describe('a token of an account', () => {
  const DRAFT = { clusters: 'all', role: 'operator', expiresAtMs: null } as const;

  async function createTokens() {
    const config = { accounts: [ANA], isLocked: false };
    const saved: StoredToken[] = [];
    const tokens = await openTokens({
      store: { tokens: async () => ok([]), putToken: async (token) => ok(void saved.push(token)) },
      creatorRights: (creator) =>
        readCreatorRights(creator, { ...NO_LOGINS, ...config }, () => config.isLocked),
      onError: () => {},
      now: () => 0,
    });
    const token = await tokens.create({ ...DRAFT, name: 'deploy' }, { by: 'account', name: 'ana' });
    if (!token.ok) throw new Error(token.error.kind);
    const link = { ...DRAFT, role: null };
    const { id } = token.value.issued;
    const derived = await tokens.create({ ...link, name: 'derived' }, { by: 'token', name: 'deploy' }, id);
    if (!derived.ok) throw new Error(derived.error.kind);
    await tokens.create({ ...link, name: 'lobby' }, { by: 'account', name: 'ana' });
    await tokens.create({ ...DRAFT, name: 'of-cli' }, null);
    const works = (): boolean[] => [
      tokens.identifyApiToken(token.value.secret) !== null,
      tokens.authenticateDisplay(derived.value.secret, '::1').ok,
    ];
    return { config, saved, tokens, works };
  }

  it.each([{ accounts: [] }, { isLocked: true }])(
    'is suspended with its display links while %o, and nothing is revoked',
    async (change) => {
      const { config, saved, tokens, works } = await createTokens();
      const before = { ...config };
      Object.assign(config, change);
      expect(works()).toEqual([false, false]);
      expect(tokens.list()?.flatMap(({ name, isSuspended }) => (isSuspended ? name : []))).toEqual([
        'derived',
        'deploy',
      ]);
      Object.assign(config, before);
      expect(works()).toEqual([true, true]);
      expect(saved.filter(({ revokedAtMs }) => revokedAtMs !== null)).toEqual([]);
    },
  );

  it('is listed with the rights that remain', async () => {
    const { config, tokens } = await createTokens();
    config.accounts = [{ ...VIEWER, clusters: ['lab'] }];
    expect(tokens.list()).toMatchObject([
      { name: 'of-cli', role: 'operator', clusters: 'all' },
      { name: 'lobby', role: null, clusters: 'all' },
      { name: 'derived', role: null, clusters: ['lab'] },
      { name: 'deploy', role: 'viewer', clusters: ['lab'] },
    ]);
  });
});
