import { expect, it } from 'vitest';
import { failed, snapshotOf } from '~domain/testing/snapshots.ts';
import type { ClusterIdentity, ClusterSnapshot, Failure } from '~wire/snapshot.ts';
import { accessAdvice } from './access-notice.ts';
import { ACCESS_TOPICS } from './access-topics.ts';

function denying(
  topics: readonly (typeof ACCESS_TOPICS)[number][],
  server: Partial<ClusterIdentity>,
  kind: Failure['kind'] = 'forbidden',
): ClusterSnapshot {
  const snapshot = snapshotOf();
  const slowPolls = { ...snapshot.rings };
  for (const topic of topics)
    slowPolls[topic] = { ...slowPolls[topic], ...failed(kind, null), status: 'refused' };
  return { ...snapshot, rings: slowPolls, cluster: { ...snapshot.cluster, key: 'prod', ...server } };
}
const commandsFor = (snapshot: ClusterSnapshot) =>
  accessAdvice(snapshot, 'sudo rollcall')?.steps.map(({ command }) => command);

it('lists all denied data', () => {
  const text = accessAdvice(denying(ACCESS_TOPICS, { product: 'incus' }), 'sudo rollcall')?.text;
  for (const topic of ['instances', 'events', 'operations', 'warnings']) expect(text).toContain(topic);
});

it.each<[Partial<ClusterIdentity>, string[]]>([
  [{ product: 'incus' }, ['sudo rollcall enroll --scriptlet --name prod']],
  [{ product: 'lxd' }, ['sudo rollcall enroll --metrics --name prod']],
  [
    { product: 'lxd', hasIdentities: true },
    ['identity create tls/rollcall', 'sudo rollcall enroll --renew prod TOKEN'],
  ],
])('gives the commands for %j', (server, commands) => {
  expect(commandsFor(denying(ACCESS_TOPICS, server))).toEqual(
    commands.map((each) => expect.stringContaining(each)),
  );
});

it('adds an existing identity to the group instead of creating another', () => {
  const snapshot = denying(ACCESS_TOPICS, { hasIdentities: true });
  const trust = { ...snapshot.trust, grant: { kind: 'identity' as const, projects: [], groups: [] } };
  expect(commandsFor({ ...snapshot, trust })).toEqual([expect.stringContaining('identity group add')]);
});

it('gives no command once the server has no more read-only access to offer', () => {
  expect(commandsFor(denying(['warnings'], { product: 'incus' }))).toEqual([]);
  const lxd = denying(['instances', 'warnings'], { product: 'lxd' });
  expect(commandsFor({ ...lxd, certificates: { ...lxd.certificates, metricsNotAfterMs: 1 } })).toEqual([]);
});

it('is absent if nothing is denied or the certificate is not trusted', () => {
  expect(accessAdvice(denying([], {}), 'sudo rollcall')).toBeNull();
  expect(accessAdvice(denying(ACCESS_TOPICS, {}, 'untrusted'), 'sudo rollcall')).toBeNull();
});
