import { expect, it } from 'vitest';
import { online, snapshotOf } from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import { describeVersions, versionsDiffer } from './member-version.ts';

function running(version: string, upgrade?: Member['upgrade']): Member {
  const member = online('node-1');
  return { ...member, probe: { ...member.probe, version }, ...(upgrade && { upgrade }) };
}

it.each([
  ['LXD 6.9', false, [running('6.9'), running('6.9')]],
  ['LXD 6.9, 6.10', true, [running('6.10', 'upgraded'), running('6.9', 'outdated')]],
  ['LXD 6.9 and a newer version', true, [running('6.9', 'waiting'), running('6.9', 'outdated')]],
  ['LXD, a newer version', true, [running('6.9', 'waiting'), running('6.9', 'waiting')]],
  ['LXD 6.10', true, [running('6.9', 'waiting'), running('6.10', 'upgraded')]],
])('gives "%s" without the previous version of a waiting member', (text, differ, members) => {
  expect(describeVersions(snapshotOf({ members }), members)).toBe(text);
  expect(versionsDiffer({ members })).toBe(differ);
});
