import { beforeEach, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Identity } from '#e2e/clusters/cluster.ts';
import { fingerprintOf, makeIdentity } from '#e2e/clusters/identity.ts';
import { connectTo } from '../https.ts';
import { outcomeOf, read } from '../responses.ts';
import { Success } from '../shapes/envelope.ts';
import { type Subject, untrustedErrorOf } from '../subject.ts';

const Token = z.object({ addresses: z.array(z.string()) });

/** Checks trust tokens and certificate replacement. */
export function certificateChecks(subject: () => Subject): void {
  /** Each check has its own certificate name, because LXD 5.21 and 6 reject duplicates. */
  let name = '';
  beforeEach(({ task }) => {
    name = `newcomer-${task.id}`;
  });
  /** Uses a new connection, because an existing one may still be trusted. */
  const once = async <T>(
    endpoint: string,
    identity: Identity,
    ask: (client: ReturnType<typeof connectTo>) => Promise<T>,
  ): Promise<T> => {
    const client = connectTo(endpoint, identity);
    try {
      return await ask(client);
    } finally {
      await client.close();
    }
  };
  const ownPath = ({ certPem }: Identity) => `/1.0/certificates/${fingerprintOf(certPem)}`;
  const redeem = (endpoint: string, identity: Identity, token: string) => {
    const field = subject().has('token-as-password') ? 'password' : 'trust_token';
    return once(endpoint, identity, (client) =>
      client.ask('/1.0/certificates', { method: 'POST', json: { type: 'client', [field]: token } }),
    );
  };
  const originIn = (token: string): string => {
    const { addresses } = Token.parse(JSON.parse(Buffer.from(token, 'base64').toString()));
    return `https://${addresses[0]}`;
  };
  const enrolled = async (projects: readonly string[] | null): Promise<Identity> => {
    const identity = await makeIdentity('newcomer');
    const token = await subject().cluster.printTrustToken(name, projects);
    const { status, body } = await redeem(originIn(token), identity, token);
    expect([status, Success.parse(body).metadata]).toEqual([201, null]);
    return identity;
  };

  describe('a token', () => {
    it.each([
      [[], { restricted: true, projects: [] }],
      [['default'], { restricted: true, projects: ['default'] }],
      [null, { restricted: false, projects: [] }],
    ])('for %j trusts a certificate with that access on every member', async (projects, grant) => {
      const identity = await enrolled(projects);
      for (const endpoint of subject().cluster.endpoints) {
        const metadata = await once(endpoint, identity, (client) => read(client, ownPath(identity)));
        expect(metadata).toMatchObject({
          name,
          type: 'client',
          ...grant,
          fingerprint: fingerprintOf(identity.certPem),
        });
      }
    });

    it('can be used only once', async () => {
      const token = await subject().cluster.printTrustToken(name, []);
      expect((await redeem(originIn(token), await makeIdentity('first'), token)).status).toBe(201);
      const second = await redeem(originIn(token), await makeIdentity('second'), token);
      expect([second.status, second.body]).toEqual([
        403,
        expect.objectContaining({ error: 'No matching certificate add operation found' }),
      ]);
    });

    it('can reuse the name of a trusted certificate, except in LXD 5.21 and 6', async () => {
      const { cluster, has } = subject();
      await enrolled([]);
      const token = await cluster.printTrustToken(name, []);
      const { status } = await redeem(originIn(token), await makeIdentity('namesake'), token);
      expect(status).toBe(has('certificate-names-unique') ? 409 : 201);
    });

    it('fails on another LXD 5.0 member and is then invalid everywhere', async () => {
      const { cluster } = subject();
      const token = await cluster.printTrustToken(name, []);
      const elsewhere = cluster.endpoints.find((endpoint) => endpoint !== originIn(token)) ?? '';
      const identity = await makeIdentity('lost');
      const { status } = await redeem(elsewhere, identity, token);
      expect(status).toBe(subject().has('token-as-password') ? 500 : 201);
      if (subject().has('token-as-password'))
        expect((await redeem(originIn(token), identity, token)).status).toBe(403);
    });
  });

  describe('a certificate', () => {
    it.each([[[]], [['default']], [null]])(
      'restricted to %j can replace itself on all members at once',
      async (projects) => {
        const { cluster } = subject();
        const old = await enrolled(projects);
        const next = await makeIdentity('next');
        const change = { method: 'PATCH', json: { certificate: next.certPem } } as const;
        const [first = ''] = cluster.endpoints;
        expect(await once(first, old, (client) => outcomeOf(client, ownPath(old), change))).toBe('200');
        for (const endpoint of cluster.endpoints) {
          const metadata = await once(endpoint, next, (client) => read(client, ownPath(next)));
          expect(metadata).toMatchObject({
            name,
            restricted: projects !== null,
            projects: projects ?? [],
          });
          expect(await once(endpoint, old, (client) => outcomeOf(client, ownPath(next)))).toBe(
            `403 ${untrustedErrorOf(subject())}`,
          );
        }
      },
    );

    it('cannot replace other certificates if restricted', async () => {
      const { cluster } = subject();
      const identity = await enrolled([]);
      const next = await makeIdentity('next');
      const change = { method: 'PATCH', json: { certificate: next.certPem } } as const;
      const [first = ''] = cluster.endpoints;
      expect(await once(first, identity, (client) => outcomeOf(client, ownPath(cluster.admin), change))).toBe(
        subject().has('foreign-certificate-forbidden')
          ? '403 Forbidden'
          : '403 Certificate cannot be changed',
      );
    });
  });
}
