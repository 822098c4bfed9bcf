/** The fictional incidents in the 30 days before the demo starts. */

import type { WatchRules } from '#core/domain/instances/instance-watch.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { LOG_FLOOD } from '#sim/demo/log-growth.ts';

export const STORY_MS = 30 * DAY_MS;
/** All hosts and instances started this long ago, before the story. */
export const FIRST_BOOT_AGO_MS = STORY_MS + DAY_MS;
export const WATCH_ALL: WatchRules = { include: ['*/*'], exclude: [] };
/** The time from a boot to the daemon's first response. */
export const BOOT_MS = 25 * SECOND_MS;

type StoryPeriod = { daysAgo: number; minutes: number };

export type DemoPeriod = { fromMs: number; toMs: number };

/** `endMs` is the end of the generated history. */
export function periodOf({ daysAgo, minutes }: StoryPeriod, endMs: number): DemoPeriod {
  const fromMs = Math.round(endMs - daysAgo * DAY_MS);
  return { fromMs, toMs: fromMs + minutes * MINUTE_MS };
}

export const isIn = ({ fromMs, toMs }: DemoPeriod, atMs: number): boolean => fromMs <= atMs && atMs < toMs;

/** An `unreachable` member has lost its network, a `rebooted` one its power. An `evacuated` one is in maintenance. */
export type MemberAbsence = StoryPeriod & { member: string; kind: 'unreachable' | 'rebooted' | 'evacuated' };

const flapping = (member: string, daysAgo: number, times: number): MemberAbsence[] =>
  Array.from({ length: times }, (_, index) => ({
    member,
    kind: 'unreachable',
    daysAgo: daysAgo - (index * 2.5 * MINUTE_MS) / DAY_MS,
    minutes: 1,
  }));

/** Two of the three voters are unreachable, so the cluster database stops. */
export const NO_QUORUM: StoryPeriod = { daysAgo: 11.6, minutes: 7 };

/** The member reboots, and comes back without the pool for `minutes`. */
export const LOST_POOL = { member: 'cedar', pool: 'remote', daysAgo: 10.2, rebootMinutes: 3, minutes: 41 };

/** An instance's configuration is changed `leadMinutes` before an incident, and its usage rises from then on. */
export type LeadUp = StoryPeriod & { project: string; name: string; leadMinutes: number };

export function leadUpOf(story: LeadUp, endMs: number): DemoPeriod {
  const { fromMs } = periodOf(story, endMs);
  return { fromMs: fromMs - story.leadMinutes * MINUTE_MS, toMs: fromMs };
}

/** Rises from 0 to 1 during the period, quickly at first. It is 0 outside the period. */
export const progressIn = (period: DemoPeriod, atMs: number): number =>
  isIn(period, atMs) ? 1 - ((period.toMs - atMs) / (period.toMs - period.fromMs)) ** 2 : 0;

export const isAbout = (
  story: Pick<LeadUp, 'project' | 'name'>,
  { project, name }: { project: string; name: string },
): boolean => project === story.project && name === story.name;

/** The instance runs out of memory and stays stopped for `minutes`. */
export const UNEXPECTED_STOP = {
  project: 'default',
  name: 'backup-2',
  daysAgo: 0.7,
  minutes: 23,
  leadMinutes: 36,
};

/**
 * The instance gets higher `limits` and fills its member's memory, until the host hangs for `minutes`. This lies within
 * the last day, because older samples are too coarse to show the rise.
 */
export const OVERLOAD = {
  member: 'elm',
  project: 'batch',
  name: 'render-1',
  limits: { cpu: '8', memory: '16GiB' },
  /** Just below the share of the member's memory that would open an incident of its own. */
  peakShare: 0.955,
  addedCores: 6,
  daysAgo: 0.4,
  minutes: 38,
  leadMinutes: 28,
};

/** Returns what the instance adds to its own memory, and to that of its member. */
export function overloadBytesOf({ members }: ClusterSnapshot): number {
  const memory = members.find(({ server_name }) => server_name === OVERLOAD.member)?.vitals.memory;
  return OVERLOAD.peakShare * (memory?.totalBytes ?? 0) - (memory?.usedBytes ?? 0);
}

/** The limits are set back soon after the member's return. */
export const raisedLimitsOf = (endMs: number): DemoPeriod => ({
  fromMs: leadUpOf(OVERLOAD, endMs).fromMs,
  toMs: periodOf(OVERLOAD, endMs).toMs + 15 * MINUTE_MS,
});

/** The member loses power for `minutes`. Its instances start again when it has booted. */
const POWER_CUT = { member: 'rowan', daysAgo: 0.2, minutes: 13 };

/** Those of one member are sorted oldest first. */
export const ABSENCES: readonly MemberAbsence[] = [
  { member: 'birch', kind: 'rebooted', daysAgo: 25.3, minutes: 9 },
  { member: 'cedar', kind: 'evacuated', daysAgo: 21.6, minutes: 145 },
  ...flapping('rowan', 17.4, 5),
  { member: 'birch', kind: 'unreachable', ...NO_QUORUM },
  { member: 'cedar', kind: 'unreachable', ...NO_QUORUM },
  {
    member: LOST_POOL.member,
    kind: 'rebooted',
    daysAgo: LOST_POOL.daysAgo,
    minutes: LOST_POOL.rebootMinutes,
  },
  { member: 'rowan', kind: 'evacuated', daysAgo: 8.9, minutes: 50 },
  { member: 'elm', kind: 'rebooted', daysAgo: 4.2, minutes: 12 },
  { member: 'elm', kind: 'evacuated', daysAgo: 1.7, minutes: 35 },
  { ...OVERLOAD, kind: 'rebooted' },
  { ...POWER_CUT, kind: 'rebooted' },
];

/** Each is given `minutes` after the start of its incident. */
export const ACKNOWLEDGMENTS: readonly (StoryPeriod & { by: string; comment: string })[] = [
  { daysAgo: NO_QUORUM.daysAgo, minutes: 1.5, by: 'ben', comment: 'Calling the network team' },
  { daysAgo: LOST_POOL.daysAgo, minutes: 9.2, by: 'ana', comment: '' },
  { daysAgo: OVERLOAD.daysAgo, minutes: 4.4, by: 'ben', comment: 'On my way to hall A' },
  { daysAgo: POWER_CUT.daysAgo, minutes: 5.6, by: 'ana', comment: 'Checking the power supply first' },
];

/** Each entry names the member that becomes database leader at that time. */
export const LEADERS: readonly { member: string; daysAgo: number }[] = [
  { member: 'birch', daysAgo: 30 },
  { member: 'cedar', daysAgo: 25.3 },
  { member: 'ash', daysAgo: 11.6 },
];

export const STOPPED: StoryPeriod = { daysAgo: 6.3, minutes: 4 };

export const NOTES: readonly (StoryPeriod & { text: string })[] = [
  {
    daysAgo: 21.6,
    minutes: 145,
    text: 'Installing a second graphics card in cedar.',
  },
  {
    ...LOG_FLOOD,
    text: 'Debug logs on logs-1 filled the pool **local** of elm. Deleted them. To do: set up log retention.',
  },
  {
    ...NO_QUORUM,
    text: [
      '**Quorum lost for 7 minutes.** The switch between hall B and hall C was restarted, so birch and cedar were cut off.',
      '',
      '- Instances kept running, but could not be started, stopped or moved.',
      '- To do: add a second link between the halls, so that two voters never depend on one switch.',
    ].join('\n'),
  },
  {
    daysAgo: LOST_POOL.daysAgo,
    minutes: LOST_POOL.rebootMinutes + LOST_POOL.minutes,
    text: 'cedar rebooted without its storage VLAN, so the pool **remote** did not mount. Restored the VLAN.',
  },
  { daysAgo: 6.3, minutes: 4, text: 'Rollcall updated.' },
  { daysAgo: 4.2, minutes: 12, text: 'elm hung during a render job, and had to be reset. No cause found.' },
];
