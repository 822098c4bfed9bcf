import { expect, it } from 'vitest';
import { failed, snapshotOf } from '~domain/testing/snapshots.ts';
import type { Grant } from '~wire/grant.ts';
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

function commandsWith(grant: Partial<Grant>): (string | null)[] | undefined {
  const snapshot = denying(ACCESS_TOPICS, { hasIdentities: true });
  const trust = {
    ...snapshot.trust,
    grant: { kind: 'identity' as const, projects: [], groups: [], ...grant },
  };
  return commandsFor({ ...snapshot, trust });
}

it.each<[Partial<Grant>, string]>([
  [{ identity: 'monitor' }, 'tls/monitor viewers'],
  [{ identity: '$(id)' }, "'tls/$(id)' viewers"],
  [{}, 'tls/NAME viewers'],
  [{ identity: 'monitor', groups: ['viewers'] }, 'tls/monitor rollcall-viewers'],
])('adds the existing identity %j to a group instead of creating another', (grant, words) => {
  expect(commandsWith(grant)).toEqual([expect.stringContaining(`identity group add ${words}`)]);
});

it.each([
  ['rollcall', 'rollcall-viewer'],
  ['rollcall-2', 'rollcall-2-viewer'],
  ['monitor', 'rollcall'],
])('replaces the restricted certificate %s with the identity %s', (identity, name) => {
  expect(commandsWith({ kind: 'restricted', identity })).toEqual([
    expect.stringContaining(`identity create tls/${name} --group`),
    expect.stringContaining('--renew prod TOKEN'),
  ]);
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
