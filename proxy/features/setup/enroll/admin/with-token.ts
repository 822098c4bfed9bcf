/** Creates a token for one use, and revokes it if it was not used. */

import { shellArg } from '#core/domain/text/shell.ts';
import { type Result, err } from '#core/util/result.ts';
import type { EnrollFailure } from '../failure.ts';
import { freeName } from '../free-name.ts';
import type { Progress } from '../progress.ts';
import type { AdminClient } from './client.ts';
import type { AdminServer } from './server.ts';
import {
  type TrustMethod,
  restrictedCertificate,
  unrestrictedCertificate,
  viewerIdentity,
} from './trust-store.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** `trustName` is the client's name in the trust store. Entries that `progress` does not list are never reused or removed. */
export async function withToken<T>(
  client: AdminClient,
  server: AdminServer,
  progress: Progress,
  redeem: (token: string, trustName: string) => Promise<Result<T, EnrollFailure>>,
  purpose: 'monitoring' | 'actions' = 'monitoring',
): Promise<Result<T, EnrollFailure>> {
  const readOnly = server.hasIdentities ? viewerIdentity : restrictedCertificate;
  const method = purpose === 'actions' ? unrestrictedCertificate : readOnly;
  const earlier = progress.read();
  if (earlier.tokenName !== undefined) await revokePending(client, method, earlier.tokenName);
  const entries = await method.list(client);
  if (!entries.ok) return entries;
  const taken = entries.value.map((entry) => entry.name);
  const name = freeName(purpose === 'actions' ? 'rollcall-actions' : 'rollcall', taken);
  // If the interrupted run has redeemed its token, the new one stays unused.
  const trustName = taken.find((each) => each === earlier.trustName) ?? name;
  const recorded = progress.record({ tokenName: name, trustName });
  if (!recorded.ok) return recorded;

  const issuing = method.issue(client, name);
  const revoke = (): Promise<boolean> => issuing.then(() => revokePending(client, method, name));
  // The listener is gone after the first signal, so the repeated signal ends the process.
  const onSignal = (signal: NodeJS.Signals): void =>
    void revoke().finally(() => process.kill(process.pid, signal));
  for (const signal of SIGNALS) process.once(signal, onSignal);
  try {
    const issued = await issuing;
    const outcome = issued.ok ? await redeem(encode(issued.value, server), trustName) : issued;
    // A failed request may still have created the token, and a resumed renewal succeeds without using it.
    const isRevoked = await revoke();
    if (outcome.ok || isRevoked) return outcome;
    const remote = client.remote === null ? '' : `${shellArg(client.remote.name, 'REMOTE')}:`;
    const command = `${client.name} ${method.revokeArguments(remote, name)}`;
    const remedy = `${outcome.error.remedy}; a token may still be pending, so run: ${command}`;
    return err({ ...outcome.error, remedy });
  } catch (error) {
    await revoke();
    throw error;
  } finally {
    for (const signal of SIGNALS) process.off(signal, onSignal);
  }
}

function encode(token: { addresses: string[] }, { preferredAddresses }: AdminServer): string {
  const addresses = [...new Set([...preferredAddresses, ...token.addresses])];
  return Buffer.from(JSON.stringify({ ...token, addresses })).toString('base64');
}

/** Returns true if no token is pending for `name` afterward. */
async function revokePending(client: AdminClient, method: TrustMethod, name: string): Promise<boolean> {
  const entries = await method.list(client);
  if (!entries.ok) return false;
  const paths = entries.value.flatMap((entry) => (entry.name === name ? (entry.revokePath ?? []) : []));
  const results = await Promise.all(paths.map((path) => client.send({ method: 'DELETE', path })));
  return results.every((result) => result.ok);
}
