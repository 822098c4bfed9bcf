import { describe, expect, it } from 'vitest';
import type { FailureKind, Member } from '#core/wire/snapshot.ts';
import { NO_INSTANCES } from '../instances/instance.ts';
import { NOW_MS, TOO_OLD_MS, offline, silent, snapshotOf, vitals } from '../testing/snapshots.ts';
import { diagnoseUnreachable, lastKnownRunning } from './unreachable.ts';

const failing = (name: string, kind: FailureKind): Member =>
  offline(name, undefined, { probe: silent({}, kind) });
const diagnose = (members: Member[], nowMs = NOW_MS) =>
  diagnoseUnreachable(members, snapshotOf({ members }), nowMs);

describe('diagnoseUnreachable', () => {
  it('concludes from a refused connection that only the daemon is down', () => {
    const [diagnosis] = diagnose([failing('node-2', 'refused')]);
    expect(diagnosis?.finding).toMatch(/host is up.*probably still running/);
    expect(diagnosis?.advice).toMatch(/^Start the daemon/);
  });

  it.each(['timeout', 'tls-timeout', 'unreachable'] as const)(
    'says that the host may be down after %s',
    (kind) => {
      expect(diagnose([failing('node-2', kind)])[0]?.finding).toMatch(/may be down.*unknown/);
    },
  );

  it('draws no conclusion from a failed name lookup or a stale probe', () => {
    expect(diagnose([failing('node-2', 'dns')])[0]?.cause).toBe('undetermined');
    expect(diagnose([failing('node-2', 'refused')], NOW_MS + 10 * TOO_OLD_MS)[0]?.cause).toBe('undetermined');
  });

  it('does not assume running instances after a shutdown that stopped them', () => {
    const instances = { ...NO_INSTANCES, unknown: 2, lastKnown: { running: 0, atMs: NOW_MS } };
    const [diagnosis] = diagnose([{ ...failing('node-2', 'refused'), vitals: vitals({ instances }) }]);
    expect(diagnosis?.cause).toBe('daemon-down-idle');
    expect(diagnosis?.finding).not.toContain('probably');
  });

  it('groups members by cause', () => {
    const groups = diagnose([failing('a', 'refused'), failing('b', 'timeout'), failing('c', 'refused')]);
    expect(groups.map(({ finding }) => finding.split(':')[0])).toEqual([
      'a and c refuse connections',
      'b does not respond',
    ]);
  });
});

describe('lastKnownRunning', () => {
  const lastKnownOf = (counts: Partial<typeof NO_INSTANCES>) =>
    lastKnownRunning(
      offline('node-2', undefined, { vitals: vitals({ instances: { ...NO_INSTANCES, ...counts } }) }),
      snapshotOf(),
    );

  it('returns the count from before the outage', () => {
    const lastKnown = { running: 3, atMs: NOW_MS - 5000 };
    expect(lastKnownOf({ unknown: 4, lastKnown })).toEqual(lastKnown);
  });

  it('returns null if the instances were never observed', () => {
    expect(lastKnownOf({ unknown: 4 })).toBeNull();
  });
});
