import { describe, expect, it } from 'vitest';
import type { ClusterSummary } from '~wire/api.ts';
import type { WallMember } from '../members/wall-members.ts';
import { problemOf, summaryOf } from '../testing/summaries.ts';
import { mapClusterOf } from './site-clusters.ts';
import { isSmallSite, siteTilesOf, totalsOf } from './small-site.ts';

it.each([
  [[3, 5], true],
  [[3, 5, 1], false],
  [[3, 4, 0], true],
  [[3, 5, 0], false],
])('clusters with %j members are a small site: %s', (counts, expected) => {
  expect(isSmallSite(counts.map((memberCount) => ({ memberCount })))).toBe(expected);
});

describe('a tile', () => {
  const member: WallMember = {
    name: 'node-1',
    icon: { shape: 'online', past: false },
    status: ['Online'],
    isCalm: true,
    running: ['3 running'],
    usage: ['memory 88%'],
    load: 'load 5%',
    overload: null,
  };
  const tileOf = (summary: ClusterSummary, members = [member]): WallMember | undefined =>
    siteTilesOf({ ...summary, reported: summary, isStale: false }, members)[0];

  it('names its cluster, with any status but OK', () => {
    expect(tileOf(summaryOf('lab', 'ok'))).toMatchObject({ ...member, caption: { texts: ['lab'] } });
    expect(tileOf(summaryOf('lab', 'degraded'))?.caption?.texts[0]).toBe('lab · Degraded');
  });

  it('has the configured name and the status of a standalone server', () => {
    expect(tileOf({ ...summaryOf('nas', 'degraded'), standalone: true })).toMatchObject({
      name: 'nas',
      icon: { shape: 'attention' },
      caption: { texts: ['standalone · Degraded', 'Degraded'] },
    });
  });

  it('marks an online member that has a fault', () => {
    const shapeIfFaulty = (name: string) =>
      tileOf({
        ...summaryOf('lab', 'degraded'),
        memberGroups: [{ domain: 'default', members: [{ name, state: 'attention' }] }],
      })?.icon.shape;
    expect([shapeIfFaulty('node-1'), shapeIfFaulty('node-2')]).toEqual(['attention', 'online']);
  });

  it('has no figures while its cluster is unreachable', () => {
    const problems = [problemOf('lab', 'unknown', { outage: 'unreachable' })];
    expect(tileOf({ ...summaryOf('lab', 'unknown'), problems })).toMatchObject({
      icon: { shape: 'offline', past: false },
      status: ['Unreachable'],
      running: [],
      usage: [],
    });
  });

  it('says what an unreachable standalone server last ran, once that is acknowledged', () => {
    const problems = [
      problemOf('nas', 'unknown', { outage: 'unreachable', instances: 2, handling: 'acknowledged' }),
    ];
    const tile = tileOf({ ...summaryOf('nas', 'unknown'), standalone: true, problems }, [
      { ...member, lastRunning: ['restic', 'samba'] },
    ]);
    expect(tile).toMatchObject({ instances: [], lastRunning: ['restic', 'samba'] });
    expect(tile?.running[0]).toBe('last had 2 running');
  });

  it('stands for a cluster that was never read', () => {
    expect(tileOf(summaryOf('lab', 'unknown'), [])).toMatchObject({ name: 'lab', status: ['Unknown'] });
  });
});

describe("a cluster's totals", () => {
  const totalsWith = (states: readonly ('online' | 'offline')[], showsNumbers = true): string[] => {
    const summary: ClusterSummary = {
      ...summaryOf('lab', states.includes('offline') ? 'degraded' : 'ok'),
      memberCount: states.length,
      memberGroups: [
        { domain: 'default', members: states.map((state, index) => ({ name: `node-${index}`, state })) },
      ],
      usage: { running: 14, loadPercent: 5, memoryPercent: 59, poolPercent: 40 },
    };
    return totalsOf(mapClusterOf({ ...summary, reported: summary, isStale: false }, showsNumbers));
  };

  it('count the members that are up if one is not, and keep that count longest', () => {
    const texts = totalsWith(['online', 'online', 'offline']);
    expect([texts[0], texts.at(-1)]).toEqual([
      '2 of 3 up · 14 running · load 5% · memory 59% · fullest pool 40%',
      '2 of 3 up',
    ]);
  });

  it('have no figures on a wall without numbers', () => {
    expect(totalsWith(['online', 'online'], false)).toEqual([]);
    expect(totalsWith(['online', 'offline'], false)).toEqual(['1 of 2 up']);
  });

  it('do not repeat a single tile', () => {
    expect(totalsWith(['online'])).toEqual([]);
  });
});
