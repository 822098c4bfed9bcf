import { expect, it } from 'vitest';
import { NO_INSTANCES } from '../instances/instance.ts';
import { offline, online, vitals } from '../testing/snapshots.ts';
import { missingInstances } from './missing-instances.ts';

it.each([
  ['a silent host', offline('a'), 1, 'unknown', { down: 0, unknown: 3 }],
  ['a shutdown whose stops were seen', offline('a'), 4, 'down', { down: 3, unknown: 0 }],
  ['a shutdown whose stops were missed', offline('a'), 1, 'down', { down: 3, unknown: 0 }],
  ['an outage that the band does not list', offline('a'), 1, 'dependent', { down: 0, unknown: 3 }],
  ['a dead daemon', offline('a'), 1, 'probably-running', { down: 0, unknown: 0, 'probably running': 3 }],
  ['a member that responds', online('a'), 1, 'dependent', { down: 0, unknown: 4 }],
] as const)(
  'counts three running instances and a stopped one for %s',
  (_when, member, stopped, state, expected) => {
    const instances = { ...NO_INSTANCES, unknown: 4, lastKnown: { running: 4 - stopped, stopped, atMs: 0 } };
    const group = {
      state,
      member: 'a',
      instances: [],
      count: 3,
      startedAtMs: 0,
      witnessed: true,
      endedAtMs: null,
    };
    expect(missingInstances({ ...member, vitals: vitals({ instances }) }, [{ instances: [group] }])).toEqual(
      expected,
    );
  },
);
