import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { createProvider } from './provider.ts';
import { OIDC_DEFAULTS, type OidcSettings } from './settings.ts';

const CLIENT_ID = '12-ab.apps.example.test';
const BOTH = ['client_secret_post', 'client_secret_basic'];

/** Returns the token requests to a provider that compares Basic credentials without decoding them. */
async function tokenRequests(supported: string[], settings: Partial<OidcSettings>): Promise<string[]> {
  const requests: string[] = [];
  let issuer = '';
  const server = createServer((request, response) => {
    const send = (status: number, body: object): void =>
      void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    void text(request).then((body) => {
      if (request.url !== '/token')
        return send(200, {
          issuer,
          token_endpoint: `${issuer}/token`,
          token_endpoint_auth_methods_supported: supported,
        });
      const form = new URLSearchParams(body);
      const basic = request.headers.authorization?.split(' ')[1];
      const sent =
        basic === undefined ? `${form.get('client_id')}:${form.get('client_secret')}` : atob(basic);
      const isAccepted = sent === `${CLIENT_ID}:${settings.clientSecret}`;
      requests.push(`${basic === undefined ? 'post' : 'basic'} ${isAccepted ? 'accepted' : 'rejected'}`);
      return send(400, { error: isAccepted ? 'invalid_grant' : 'invalid_client' });
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  issuer = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  const provider = createProvider({
    settings: {
      ...OIDC_DEFAULTS,
      issuer,
      clientId: CLIENT_ID,
      clientSecret: null,
      roles: { operator: [], viewer: [] },
      redirectUri: 'https://rollcall.example.org/callback',
      ...settings,
    },
    deadlineMs: 30_000,
    now: Date.now,
  });
  await provider.claimsOf(new URLSearchParams('code=1&state=s'), { state: 's', nonce: 'n', verifier: 'v' });
  return requests;
}

it.each<[string[], Partial<OidcSettings>, string[]]>([
  [BOTH, { clientSecret: 'a-b_c.d~e' }, ['basic accepted']],
  [BOTH, { clientSecret: 'a+b/c=' }, ['basic rejected', 'post accepted']],
  [['client_secret_post'], { clientSecret: 'a' }, ['post accepted']],
  [['client_secret_basic'], { clientSecret: 'a+b' }, ['basic rejected']],
  [BOTH, { clientSecret: 'a', tokenEndpointAuthMethod: 'client_secret_post' }, ['post accepted']],
  [BOTH, { clientSecret: 'a+b', tokenEndpointAuthMethod: 'client_secret_basic' }, ['basic rejected']],
])('authenticates at a provider that supports %j with %j: %j', async (supported, settings, expected) => {
  expect(await tokenRequests(supported, settings)).toEqual(expected);
});
