import { expect, it } from 'vitest';
import type { Access, InstanceSetup } from '../scenario.ts';
import type { MemberTruth, StopCause } from '../truth.ts';
import type { Frame } from './observability.ts';
import { type Outage, outagesOf } from './outages.ts';

const db: InstanceSetup = {
  id: 'db',
  project: 'web',
  member: 'node-1',
  type: 'container',
  storage: 'local',
  autostart: null,
  watch: true,
};

const healthy: MemberTruth = {
  name: 'node-1',
  isHostUp: true,
  isDaemonUp: true,
  isPartitioned: false,
  isBlocked: false,
  isVoter: true,
  isLeader: false,
  evacuation: 'none',
  fullPools: [],
  unavailablePools: [],
};

type Fault = {
  member?: Partial<MemberTruth>;
  stopped?: StopCause;
  areEventsLost?: true;
  isRollcallStopped?: true;
};

const view: Frame['view'] = JSON.parse('{ "snapshot": { "rings": { "events": { "status": "failed" } } } }');

/** The fault starts at 100 s. */
function outagesWith(fault: Fault, access: Access = 'admin'): Outage[] {
  const frames = Array.from({ length: 300 }, (_, second): Frame => {
    const { member, stopped = null, areEventsLost = false, isRollcallStopped } = second < 100 ? {} : fault;
    return {
      atMs: second * 1000,
      view: isRollcallStopped ? null : view,
      truth: {
        database: 'ready',
        members: [
          { ...healthy, ...member },
          { ...healthy, name: 'node-2' },
        ],
        instances: [{ ...db, name: db.id, stopped, run: 1 }],
        areEventsLost,
        areResponsesSlow: false,
        instanceLists: 'normal',
        isCertificateRejected: false,
      },
    };
  });
  return outagesOf({ version: 'incus-7', access, members: 2, instances: [db], healing: false }, frames);
}

it.each<[string, number, Fault]>([
  ['a dead daemon', 6, { member: { isDaemonUp: false } }],
  ['a partition', 36, { member: { isPartitioned: true } }],
  ['a dead instance', 8, { stopped: 'died' }],
  ['a dead instance without events', 120, { stopped: 'died', areEventsLost: true }],
  ['a failed start', 46, { stopped: 'start-failed' }],
  ['a hung VM', 120, { stopped: 'hung' }],
  ['a daemon that dies during an evacuation', 6, { member: { isDaemonUp: false, evacuation: 'running' } }],
  ['a dead daemon that was healed unseen', 6, { member: { isDaemonUp: false, evacuation: 'healed' } }],
  ['a dead instance on an evacuated member', 8, { stopped: 'died', member: { evacuation: 'done' } }],
])('expects a report of %s after %i s', (_title, delayS, fault) => {
  expect(outagesWith(fault)).toMatchObject([{ fromMs: 100_000, dueMs: (100 + delayS) * 1000 }]);
});

it.each<[string, Fault]>([
  ['a requested stop', { stopped: 'requested' }],
  ['an evacuated member that is down', { member: { isDaemonUp: false, evacuation: 'done' } }],
  ['a failed start without events', { stopped: 'start-failed', areEventsLost: true }],
  ['a failure while Rollcall is stopped', { stopped: 'died', isRollcallStopped: true }],
])('expects no report of %s', (_title, fault) => {
  expect(outagesWith(fault)).toMatchObject([{ dueMs: Infinity }]);
});

it.each(['projects', 'restricted'] as const)('ignores an instance that %s access hides', (access) => {
  expect(outagesWith({ stopped: 'died' }, access)).toEqual([]);
});
