/** Says how far an upgrade has come, and in which order to go on. */

import type { Member } from '#core/wire/snapshot.ts';
import { isDatabaseFailing } from '../database/reachability.ts';
import { isHostSilent } from '../disruptions/outage.ts';
import {
  isAwayForUpgrade,
  isResponsive,
  isSkipped,
  leftBehind,
  membersIn,
  membersToUpgrade,
  missingMembers,
} from '../members/upgrade-roles.ts';
import { paragraph } from '../text/clause.ts';
import { namesOf, namesWithBe, singularOrPlural } from './phrases.ts';
import type { Situation } from './situation.ts';

/** Before LXD 5.21.4 and 6.4, the list does not say which side a Blocked member is on. */
export const isUndecided = ({ status, upgrade }: Member): boolean =>
  status === 'Blocked' && upgrade === undefined;

/** Returns a sentence about the members, or nothing if there are none. */
const sentenceAbout = (members: readonly Member[], one: string, many: string, rest: string): string =>
  members.length === 0 ? '' : `${namesOf(members)} ${singularOrPlural(members, one, many)} ${rest}.`;

/** Only a member that responds has a known version. Any other may have been upgraded since. */
export function describeProgress(situation: Situation, isImpactStated: boolean): string {
  const { snapshot, product, nowMs } = situation;
  const [waiting, undecided] = [membersIn(snapshot, 'waiting'), snapshot.members.filter(isUndecided)];
  const {
    outdated = [],
    restarting = [],
    skipped = [],
    down = [],
  } = Object.groupBy(membersToUpgrade(snapshot), (each) => {
    if (isResponsive(each)) return 'outdated';
    if (isAwayForUpgrade(each, snapshot, nowMs)) return 'restarting';
    return isSkipped(each) ? 'skipped' : 'down';
  });
  const [version, other] = new Set(outdated.map(({ probe }) => probe.version));
  const oldVersion = version && other === undefined ? `${product} ${version}` : 'the older version';
  const impact = `, and ${singularOrPlural(waiting, 'serves', 'serve')} no requests until all members do`;
  return paragraph(
    sentenceAbout(waiting, 'runs', 'run', `a newer version${isImpactStated ? '' : impact}`) ||
      'Members run different versions.',
    sentenceAbout(outdated, 'still runs', 'still run', oldVersion),
    undecided.length === 0 ? '' : `${namesWithBe(undecided)} blocked.`,
    restarting.length === 0 ? '' : `The daemon is down on ${namesOf(restarting)}.`,
    sentenceAbout(down, 'does not respond, and holds', 'do not respond, and hold', 'up the upgrade'),
    sentenceAbout(skipped, 'is evacuated, and does', 'are evacuated, and do', 'not respond'),
    isDatabaseFailing(snapshot, nowMs) ? 'The cluster database does not respond.' : '',
  );
}

export const describeLeftBehind = ({ snapshot }: Situation): string =>
  sentenceAbout(
    leftBehind(snapshot),
    'is evacuated, and was',
    'are evacuated, and were',
    'left behind: the other members have started with the newer version',
  );

/** Explains an unreachable cluster. Returns null unless members wait for an upgrade. */
export function describeStandstill({ snapshot }: Situation): string | null {
  const [waiting, missing] = [membersIn(snapshot, 'waiting'), missingMembers(snapshot)];
  if (waiting.length === 0) return null;
  if (missing.length === 0)
    return sentenceAbout(waiting, 'has', 'have', 'not responded since restarting for the upgrade');
  return paragraph(
    sentenceAbout(missing, 'does', 'do', 'not respond'),
    sentenceAbout(
      waiting,
      'waits for the upgrade, and serves',
      'wait for the upgrade, and serve',
      'no requests',
    ),
  );
}

/** A daemon that starts with the older version serves nothing (`checkClusterIsUpgradable` in lxd/db/cluster/open.go). */
const bringBack = (members: readonly Member[]): string =>
  `Bring ${namesOf(members)} back first, with the newer version.`;

/** Returns null unless members wait for an upgrade. A silent host gets the usual advice, because it may only be cut off. */
export function standstillAdvice({ snapshot }: Situation): string | null {
  const missing = missingMembers(snapshot);
  if (membersIn(snapshot, 'waiting').length === 0 || missing.some(isHostSilent)) return null;
  return missing.length > 0
    ? bringBack(missing)
    : "Check the daemons' logs. One may be migrating the database, or still have the older version.";
}

/** Returns null if the remaining members can be upgraded in any order. */
export function orderAdvice({ snapshot, nowMs }: Situation): string | null {
  if (snapshot.upgrade?.phase !== 'waiting') {
    const behind = leftBehind(snapshot);
    return behind.length === 0
      ? null
      : `Upgrade ${namesOf(behind)}, or check the daemon's log if that was done.`;
  }
  const left = membersToUpgrade(snapshot).filter((each) => !isAwayForUpgrade(each, snapshot, nowMs));
  // A member that failed after its upgrade holds up nothing. One that has never responded may.
  const down = missingMembers(snapshot).filter(
    (each) => left.includes(each) || (each.upgrade === undefined && each.probe.version === null),
  );
  if (down.length > 0) return `${bringBack(down)} Do not upgrade another member until then.`;
  const { skipped = [], awaited = [] } = Object.groupBy(left, (each) =>
    isSkipped(each) ? 'skipped' : 'awaited',
  );
  if (skipped.length === 0) return null;
  const rest = awaited.length === 0 ? '' : `, and then ${namesOf(awaited)}`;
  return `Upgrade ${namesOf(skipped)} next${rest}. An evacuated member that is left behind may be unable to rejoin.`;
}
