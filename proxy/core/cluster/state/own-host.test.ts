import { describe, expect, it, vi } from 'vitest';
import type { RunsOn } from '#core/config/config.ts';
import {
  answering,
  instance,
  member,
  notProbed,
  pendingPart,
  pollState,
  silent,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import type { NetworkIdentity } from '#core/util/network-identity.ts';
import type { OwnHost } from '#core/wire/own-host.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { createOwnHostLocator } from './own-host.ts';

const MAC = '00:16:3e:aa:bb:cc';
const REF = { project: 'default', name: 'monitor' };
const monitorOn = (location: string, status = 'Running'): MonitoredInstance => ({
  ...instance('monitor', location, { status }),
  macs: [MAC],
});

function clusterWith(h1: Partial<Member> = {}, ownHost?: OwnHost): ClusterSnapshot {
  const snapshot = snapshotOf({
    members: [
      member('h1', { url: 'https://192.0.2.1:8443', ...h1 }),
      member('h2', { url: 'https://[2001:db8:0::2]:8443' }),
    ],
    rings: { instances: pollState() },
  });
  return { ...snapshot, cluster: { ...snapshot.cluster, ...(ownHost && { ownHost }) } };
}

function setUp(overrides: Partial<NetworkIdentity>, runsOn?: RunsOn) {
  const identity: NetworkIdentity = { hostname: 'other', addresses: [], macs: [], ...overrides };
  const instances = [monitorOn('h2')];
  const warn = vi.fn<(message: string) => void>();
  const { apply } = createOwnHostLocator({
    runsOn: () => runsOn,
    networkIdentity: () => identity,
    // The real list is a new array after every change.
    instances: () => [...instances],
    warn,
  });
  return { identity, instances, warn, locate: (snapshot = clusterWith()) => apply(snapshot).cluster.ownHost };
}

describe('detection', () => {
  it.each([
    ['192.0.2.1', 'h1'],
    ['2001:db8::2', 'h2'],
  ])('finds the member at %s before any instance', (address, name) => {
    expect(setUp({ addresses: [address], macs: [MAC] }).locate()).toEqual({ member: name });
  });

  it.each<[string, string, Partial<Member>]>([
    ['an equal host name', '192.0.2.9', {}],
    ['a loopback member', '127.0.0.1', { url: 'https://127.0.0.1:8443' }],
    ['an IPv6 loopback member', '::1', { url: 'https://[::1]:8443' }],
    ['a tunnel', '192.0.2.1', { probe: { ...answering(), url: 'https://127.0.0.1:9443' } }],
    ['a tunnel that is down', '192.0.2.1', { probe: silent() }],
    ['a member that has never responded', '192.0.2.1', { probe: notProbed() }],
    ['two members at one address', '2001:db8::2', { url: 'https://[2001:db8::2]:9443' }],
  ])('does not match %s', (_title, address, h1) => {
    expect(setUp({ hostname: 'h1', addresses: [address] }).locate(clusterWith(h1))).toBeUndefined();
  });

  it('keeps the member when the link goes down', () => {
    const { identity, locate } = setUp({ addresses: ['192.0.2.1'] });
    const found = locate();
    identity.addresses = [];
    expect(locate(clusterWith({ probe: silent() }, found))).toEqual({ member: 'h1' });
  });

  it.each([{ addresses: ['192.0.2.1'] }, { hostname: 'h1' }])(
    'confirms the recorded member by %j',
    (identity) => {
      expect(setUp(identity).locate(clusterWith({ probe: notProbed() }, { member: 'h1' }))).toEqual({
        member: 'h1',
      });
    },
  );

  it.each([{ member: 'h1' }, { member: 'h2', instance: REF }])(
    'discards %j of another process',
    (recorded) => {
      expect(setUp({}).locate(clusterWith({}, recorded))).toBeUndefined();
    },
  );

  it('follows an instance that moves, and ignores a stopped copy', () => {
    const { instances, locate } = setUp({ macs: [MAC] });
    instances.push({ ...monitorOn('h2', 'Stopped'), name: 'copy' });
    expect(locate()).toEqual({ member: 'h2', instance: REF });
    instances[0] = monitorOn('h1');
    expect(locate()).toEqual({ member: 'h1', instance: REF });
  });
});

describe('runsOn', () => {
  it.each<[RunsOn, OwnHost | undefined]>([
    [{ kind: 'none' }, undefined],
    [{ kind: 'member', name: 'h2' }, { member: 'h2' }],
    [
      { kind: 'instance', ...REF },
      { member: 'h2', instance: REF },
    ],
  ])('overrides the detection with %j', (runsOn, expected) => {
    const { locate, warn } = setUp({ addresses: ['192.0.2.1'] }, runsOn);
    expect(locate()).toEqual(expected);
    expect(warn).not.toHaveBeenCalled();
  });

  it.each<RunsOn>([
    { kind: 'member', name: 'typo' },
    { kind: 'instance', project: 'typo', name: 'monitor' },
  ])('warns once about %j, after the cluster has responded', (runsOn) => {
    const { locate, warn } = setUp({}, runsOn);
    locate(
      snapshotOf({
        parts: { members: pendingPart },
        rings: { instances: { ...pollState(), ...pendingPart } },
      }),
    );
    expect(warn).not.toHaveBeenCalled();
    expect([locate(), locate()]).toEqual([undefined, undefined]);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('typo'));
  });
});
