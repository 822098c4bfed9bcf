import { describe, expect, it } from 'vitest';
import type { ChangeKind } from '#core/wire/change.ts';
import { OTHER_PIN, PIN } from '../testing/snapshots.ts';
import { describeChange } from './change.ts';

type Row = [kind: ChangeKind, before: string | null, after: string | null, phrase: string];

describe('the description of a change', () => {
  it.each<Row>([
    ['member-added', null, 'https://node-4:8443', 'joined the cluster'],
    ['member-removed', 'https://node-4:8443', null, 'left the cluster'],
    ['member-renamed', 'node-4', 'node-d', 'renamed from node-4'],
    ['status', 'Online', 'Offline', 'Online → Offline'],
    ['answering', 'silent', 'answering', 'reachable'],
    ['answering', 'answering', 'silent', 'unreachable'],
    ['answering', 'answering', 'wrong', 'unexpected response'],
    ['roles', 'database', '', 'is no longer database voter'],
    ['roles', null, 'database-standby', 'became database stand-by'],
    [
      'roles',
      'database-standby, ovn-chassis',
      'database, ovn-chassis',
      'became database voter, is no longer database stand-by',
    ],
    ['leader', 'node-1', 'node-2', 'took over as leader from node-1'],
    ['leader', null, 'node-2', 'leads the cluster database'],
    ['failure-domain', 'default', 'rack-2', 'failure domain default → rack-2'],
    ['description', '', 'loud', 'description none → loud'],
    ['cluster-groups', 'default', 'default, gpu', 'cluster groups default → default, gpu'],
    ['certificate', PIN, OTHER_PIN, 'presents a different certificate: aaaaaaaaaaaa → bbbbbbbbbbbb'],
    ['pin', PIN, OTHER_PIN, 'pinned certificate changed: aaaaaaaaaaaa → bbbbbbbbbbbb'],
    ['part', 'member list', 'failed', 'member list: failed'],
    ['part', 'member list', 'answered again', 'member list: readable again'],
    ['verdict', 'ok', 'degraded', 'overall status ok → degraded'],
    ['version', '6.1', '6.2', 'version 6.1 → 6.2'],
  ])('covers %s from %s to %s', (kind, before, after, phrase) => {
    expect(describeChange({ kind, before, after })).toBe(phrase);
  });
});
