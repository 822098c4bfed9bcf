import { describe, expect, it } from 'vitest';
import { failed, ok, pendingPart, snapshotOf } from '~domain/testing/snapshots.ts';
import type { ClusterIdentity, PartState } from '~wire/snapshot.ts';
import { type PollTopic, pollStatusMessage } from './poll-messages.ts';

const { cluster } = snapshotOf();
const lxd5: ClusterIdentity = { ...cluster, serverVersion: '5.0.2' };
const incus: ClusterIdentity = { ...cluster, product: 'incus', serverVersion: '6.0.4' };

const lacking: PartState = { ...failed('not-implemented', null), status: 'unsupported' };
const refused: PartState = { ...failed('forbidden', null), status: 'refused' };
const untrusted: PartState = { ...failed('untrusted', null), status: 'refused' };

describe('poll status messages', () => {
  it.each<[PollTopic, PartState, ClusterIdentity, string | undefined, string]>([
    [
      'state',
      lacking,
      lxd5,
      'load',
      'LXD 5.0 does not report load: requires the API extension cluster_member_state.',
    ],
    [
      'state',
      lacking,
      lxd5,
      undefined,
      'LXD 5.0 does not report load, uptime and free memory: requires the API extension cluster_member_state.',
    ],
    [
      'groups',
      lacking,
      { ...cluster, product: null, serverVersion: null },
      undefined,
      'This server does not report cluster groups: requires the API extension clustering_groups.',
    ],
    [
      'warnings',
      refused,
      incus,
      undefined,
      "No access to warnings: Rollcall's certificate lacks permission. An unrestricted certificate can read this, but can also modify anything.",
    ],
    [
      'instances',
      refused,
      lxd5,
      undefined,
      "No access to instances: Rollcall's certificate lacks permission. A certificate with project access can read this, but can also modify those projects.",
    ],
    [
      'operations',
      refused,
      { ...cluster, hasIdentities: true },
      undefined,
      "No access to operations: Rollcall's certificate lacks permission. Use a view-only identity for read-only access.",
    ],
    [
      'instances',
      refused,
      { ...incus, key: 'prod' },
      undefined,
      "No access to instances: Rollcall's certificate lacks permission. For read-only access, run: rollcall enroll --scriptlet --name prod > rollcall-access.sh",
    ],
    ['warnings', untrusted, lxd5, undefined, "No access to warnings: Rollcall's certificate is not trusted."],
    ['pools', pendingPart, lxd5, undefined, 'Storage pools: not loaded yet.'],
    ['pools', failed('timeout', 1000), lxd5, undefined, 'Storage pools could not be read: no response.'],
  ])('describe the %s poll in state %j', (topic, part, identity, what, words) => {
    expect(pollStatusMessage(topic, part, identity, 'rollcall', what)).toBe(words);
  });

  it.each(['6', '6.1', 'strange'])('name a server of version %s', (serverVersion) => {
    const words = pollStatusMessage('state', lacking, { ...cluster, serverVersion }, 'rollcall', 'load');
    expect(words).toMatch(/^LXD( 6(\.1)?)? does not report load: /);
  });

  it("include the server's error message", () => {
    const message = 'GET /1.0/x: 500 Failed getting storage pool "remote"';
    const part: PartState = { ...failed('lxd-error', null), failure: { kind: 'lxd-error', message } };
    expect(pollStatusMessage('pools', part, cluster, 'rollcall')).toContain(message);
  });

  it('report data omitted from a successful poll', () => {
    const part: PartState = { ...ok(), failure: { kind: 'garbage', message: 'metadata.3.name: odd' } };
    expect(pollStatusMessage('instances', part, cluster, 'rollcall')).toBe(
      'Not all instances could be read (metadata.3.name: odd).',
    );
  });

  it('are null for a fully successful poll', () => {
    expect(pollStatusMessage('state', ok(), cluster, 'rollcall')).toBeNull();
  });
});
