/** Rules for individual members, based on the reported status, the probe, and conflicts between the two. */
import { isProbeFresh } from '../freshness.ts';
import { isDownForMaintenance, isEvacuationIncomplete, runningMaintenance } from '../maintenance.ts';
import { everyoneOffline } from '../quorum.ts';
import type { Member, Since } from '../../wire/snapshot.ts';
import { somebodyAnswers } from '../reachability.ts';
import { changedCertificate } from '../trust.ts';
import { upgradeOf } from '../upgrade.ts';
import { type LxdWord, awaitsHeartbeat, formatLatency, isOutOfReach, ourWord } from '../witness.ts';
import { isToldByElection } from './election.ts';
import { type Rule, type Situation, about, membersWhere, perWord, together } from './situation.ts';
import { agree, awaySince, firstOf, lasting, namesOf, theyAre, theyHave } from './words.ts';

const statusOf = (member: Member): string => member.status;
const evacuationOf = ({ status, evacuatedBy }: Member): string =>
  `${status.toLowerCase()}${evacuatedBy === undefined ? '' : ' by the cluster itself'}`;
const statusSince = (member: Member): Since => member.statusSince;
const probeSince = (member: Member): Since => member.probe.since;
const lastProbed = ({ probe }: Member): Since => ({
  atMs: probe.observedAtMs ?? probe.since.atMs,
  witnessed: true,
});

/** Applies when a member is reported Offline and no successful probe contradicts that. */
export const offline: Rule = (scene) => {
  if (everyoneOffline(scene.snapshot.members)) return [];
  // An upgraded member has no heartbeat at first, as after any restart.
  const waiting = upgradeOf(scene.snapshot)?.waiting ?? [];
  const down = membersWhere(
    scene,
    (lxd, ours) => lxd.shape === 'offline' && ours.state !== 'answering',
  ).filter((member) => !waiting.includes(member));
  return together(down, (members) => {
    const text = `${theyHave(members)} been offline${lasting(members, statusSince, scene.nowMs)}.`;
    return about('offline', 'degraded', members, text, firstOf(members, awaySince));
  });
};

/**
 * Applies when an Offline member responds to probes. It has either just recovered or has a heartbeat problem.
 */
export const offlineYetAnswering: Rule = (scene) => {
  const { snapshot, nowMs } = scene;
  if (everyoneOffline(snapshot.members)) return [];
  const alive = membersWhere(scene, (lxd, ours) => lxd.shape === 'offline' && ours.state === 'answering');
  const back = alive.filter(({ probe }) => awaitsHeartbeat(probe, nowMs));
  const isBack = together(back, (members) => {
    const text = `${theyAre(members)} back, waiting for ${agree(members, 'its', 'their')} next heartbeat.`;
    return about('offline-yet-answering', 'degraded', members, text, firstOf(members, awaySince));
  });
  const unheard = alive.filter((member) => !back.includes(member));
  const isUnheard = together(unheard, (members) => {
    const says = `${scene.product} reports that ${theyAre(members)} offline`;
    const text = `${says}, but ${agree(members, 'it is', 'they are')} reachable: heartbeats do not arrive, or a clock is wrong.`;
    return about('offline-yet-answering', 'degraded', members, text, firstOf(members, awaySince));
  });
  return [...isUnheard, ...isBack];
};

/**
 * Returns unreachable members, except those that a cluster-wide outage, an election or an upgrade already
 * explains.
 */
function silentWhere(scene: Situation, test: (lxd: LxdWord) => boolean): Member[] {
  if (!somebodyAnswers(scene.snapshot, scene.nowMs) || isToldByElection(scene)) return [];
  const upgrade = upgradeOf(scene.snapshot);
  return membersWhere(scene, (lxd, ours) => ours.state === 'silent' && test(lxd)).filter(
    (member) => upgrade === null || !(member.status === 'Blocked' || upgrade.waiting.includes(member)),
  );
}

/** Applies when the probe fails although the member is not reported Offline. */
export const silentThoughListed: Rule = (scene) => {
  const quiet = silentWhere(scene, (lxd) => lxd.shape === 'online' || lxd.shape === 'attention');
  return perWord(quiet, statusOf, (members, status) => {
    const text = `${namesOf(members)} unreachable${lasting(members, probeSince, scene.nowMs)}; ${scene.product} reports ${status}.`;
    return about('silent', 'degraded', members, text, firstOf(members, awaySince));
  });
};

/**
 * LXD reports an evacuated member as Evacuated even when it is down, so only the probe can detect the
 * failure.
 */
export const silentInMaintenance: Rule = (scene) => {
  const quiet = silentWhere(scene, (lxd) => lxd.shape === 'evacuated').filter(
    (member) => !isDownForMaintenance(member),
  );
  return perWord(quiet, evacuationOf, (members, status) => {
    const why = `${agree(members, 'it is', 'they are')} ${status}`;
    const hidden = `so ${scene.product} does not show ${agree(members, 'it', 'them')} as Offline`;
    const text = `${namesOf(members)} unreachable${lasting(members, probeSince, scene.nowMs)}; ${why}, ${hidden}.`;
    return about('evacuated-silent', 'degraded', members, text, firstOf(members, awaySince));
  });
};

/** Applies when the probe fails and the reported status is stale or has no heartbeat data. */
export const silentUnlisted: Rule = (scene) => {
  const everyone = everyoneOffline(scene.snapshot.members);
  const quiet = silentWhere(scene, (lxd) => lxd.stale || (everyone && lxd.shape === 'offline'));
  return together(quiet, (members) => {
    const text = `${namesOf(members)} unreachable${lasting(members, probeSince, scene.nowMs)}.`;
    return about('silent', 'degraded', members, text, firstOf(members, awaySince));
  });
};

/** Applies when the last probe is stale, so that an old result is never shown as current. */
export const unprobed: Rule = (scene) => {
  if (!somebodyAnswers(scene.snapshot, scene.nowMs)) return [];
  return together(
    membersWhere(scene, (_lxd, ours) => ours.state === 'unknown'),
    (members) => {
      const text = `${namesOf(members)} not probed${lasting(members, lastProbed, scene.nowMs)}: reachability unknown.`;
      return about('probe-stale', 'unknown', members, text, firstOf(members, lastProbed));
    },
  );
};

export const wrongAnswer: Rule = (scene) => {
  const { snapshot, nowMs } = scene;
  // A changed cluster certificate is reported once for the cluster, not per member.
  const changed = changedCertificate(snapshot) !== null;
  const strangers = membersWhere(scene, (_lxd, ours) => ours.state === 'wrong').filter(
    ({ probe }) => !(changed && probe.failure?.kind === 'pin-mismatch'),
  );
  return perWord(
    strangers,
    ({ probe }) => ourWord(probe, snapshot, nowMs).word,
    (members, word) => {
      const text = `Unexpected response from ${namesOf(members)}: ${word}.`;
      return about('wrong-answer', 'degraded', members, text, firstOf(members, awaySince));
    },
  );
};

/** Reports Blocked and unrecognized statuses with the server's own message. */
export const attention: Rule = (scene) => {
  const isUpgrade = upgradeOf(scene.snapshot) !== null;
  const odd = membersWhere(
    scene,
    (lxd) => lxd.shape === 'attention' && !(isUpgrade && lxd.word === 'Blocked'),
  );
  return perWord(odd, statusOf, (members, status) => {
    const since = firstOf(members, statusSince);
    const why = inItsWords(members);
    return status === 'Blocked'
      ? about('blocked', 'degraded', members, `${theyAre(members)} blocked${why}.`, since)
      : about(
          'unknown-status',
          'degraded',
          members,
          `${scene.product} reports that ${theyAre(members)} "${status}"${why}.`,
          since,
        );
  });
};

/**
 * With more distinct messages than this, they differ only in times or names and would clutter the sentence.
 */
const MESSAGES_TOLD = 2;

function inItsWords(members: readonly Member[]): string {
  const messages = [...new Set(members.map((member) => member.message.replace(/\.$/, '')))].filter(
    (text) => text !== '',
  );
  return messages.length === 0 || messages.length > MESSAGES_TOLD ? '' : `: ${messages.join('; ')}`;
}

export const slow: Rule = (scene) =>
  together(
    membersWhere(scene, (_lxd, ours) => ours.slow === true),
    (members) => {
      const longest = Math.max(...members.map(({ probe }) => probe.latencyMs ?? 0));
      const usual = Math.max(...members.map(({ probe }) => probe.slow?.usualMs ?? 0));
      const upTo = agree(members, '', 'up to ');
      const text = `${namesOf(members)} ${agree(members, 'is', 'are')} slow to respond: ${upTo}${formatLatency(longest)}, usually ${upTo}${formatLatency(usual)}.`;
      const sinceMs = Math.min(...members.map(({ probe }) => probe.slow?.sinceMs ?? scene.nowMs));
      return about('slow', 'notice', members, text, sinceMs);
    },
  );

export const inMaintenance: Rule = (scene) => {
  const away = membersWhere(
    scene,
    (lxd, ours) => lxd.shape === 'evacuated' && ours.state !== 'silent',
  ).filter((member) => runningMaintenance(member) === null && !isEvacuationIncomplete(member));
  const isBlind = scene.snapshot.rings.instances.status === 'refused';
  return perWord(away, evacuationOf, (members, status) => {
    const isUnconfirmed = isBlind && members.some(({ maintenance }) => maintenance?.state !== 'done');
    const caveat = isUnconfirmed ? '; Rollcall cannot see whether instances still run there' : '';
    const text = `${theyHave(members)} been ${status}${lasting(members, statusSince, scene.nowMs)}${caveat}.`;
    return about('evacuated', 'notice', members, text, firstOf(members, statusSince));
  });
};

/**
 * Reports members that this machine has no route to, such as those on a private network. This is not a fault.
 */
export const notReachable: Rule = (scene) =>
  together(
    membersWhere(scene, (_lxd, ours) => ours.state === 'pending').filter(({ probe }) => isOutOfReach(probe)),
    (members) => {
      const text = `No route from here to ${namesOf(members)}: only ${scene.product} reports ${agree(members, 'its', 'their')} status.`;
      return about('out-of-reach', 'notice', members, text);
    },
  );

/**
 * Compares only responding members. Members that have just recovered are skipped, because after an upgrade it
 * takes a few probes to read every new version.
 */
export const mixedVersions: Rule = (scene) => {
  const { snapshot, nowMs } = scene;
  const isJustBack = ({ probe }: Member): boolean =>
    isProbeFresh({ observedAtMs: probe.since.atMs }, snapshot, nowMs);
  const running = membersWhere(scene, (_lxd, ours) => ours.state === 'answering').flatMap((member) =>
    member.probe.version === null || isJustBack(member) ? [] : [{ member, version: member.probe.version }],
  );
  const byVersion = Map.groupBy(running, ({ version }) => version);
  if (byVersion.size < 2) return [];
  const parts = [...byVersion]
    .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([version, runs]) => `${version} on ${namesOf(runs.map(({ member }) => member))}`);
  return [about('mixed-versions', 'notice', [], `Members run different versions: ${parts.join('; ')}.`)];
};
