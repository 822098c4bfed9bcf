/**
 * Health rules for individual members, based on the status that the cluster reports and on Rollcall's probes.
 */
import { formatDuration } from '../duration.ts';
import { isProbeFresh } from '../freshness.ts';
import { MAX_REBOOT_MS, type UnplannedDowntime, unplannedDowntime } from '../maintenance-run.ts';
import { isDownForMaintenance, isEvacuationIncomplete, runningMaintenance } from '../maintenance.ts';
import { statusStart } from '../outage-start.ts';
import { allReportedOffline } from '../quorum.ts';
import type { Member, Since } from '../../wire/snapshot.ts';
import { anyServerResponds } from '../reachability.ts';
import { isStandalone } from '../standalone.ts';
import { changedCertificate } from '../trust.ts';
import { upgradeOf } from '../upgrade.ts';
import {
  type ReportedStatus,
  awaitsHeartbeat,
  formatLatency,
  hasNoRoute,
  hasRespondedSinceStatus,
  probeStatusOf,
} from '../member-status.ts';
import { coveredByElection } from './election.ts';
import {
  type VerdictRule,
  type Situation,
  createReason,
  membersWhere,
  reasonPerGroup,
  reasonForAll,
} from './situation.ts';
import {
  singularOrPlural,
  downSince,
  earliestSince,
  durationSuffix,
  namesOf,
  namesWithBe,
  namesWithHave,
} from './phrases.ts';

const statusOf = (member: Member): string => member.status;
const evacuationLabel = ({ status, evacuatedBy }: Member): string =>
  `${status.toLowerCase()}${evacuatedBy === undefined ? '' : ' by the cluster itself'}`;
const statusSince = (member: Member): Since => member.statusSince;
const probeSince = (member: Member): Since => member.probe.since;
const lastProbed = ({ probe }: Member): Since => ({
  atMs: probe.observedAtMs ?? probe.since.atMs,
  witnessed: true,
});

const respondingWhileOffline = (situation: Situation): Member[] =>
  membersWhere(
    situation,
    (lxd, probeStatus) => lxd.shape === 'offline' && probeStatus.state === 'answering',
  ).filter(hasRespondedSinceStatus);

/** Reports members that the cluster lists as Offline, unless they respond to probes. */
export const offline: VerdictRule = (situation) => {
  if (allReportedOffline(situation.snapshot.members)) return [];
  // An upgraded member has no heartbeat at first, as after any restart.
  const waiting = upgradeOf(situation.snapshot)?.waiting ?? [];
  const alive = new Set(respondingWhileOffline(situation));
  const down = membersWhere(situation, (lxd) => lxd.shape === 'offline').filter(
    (member) => !alive.has(member) && !waiting.includes(member),
  );
  return reasonForAll(down, (members) => {
    const duration = durationSuffix(
      members,
      (member) => statusStart(member, situation.snapshot),
      situation.nowMs,
    );
    const text = `${namesWithHave(members)} been offline${duration}.`;
    return createReason('offline', 'degraded', members, text, earliestSince(members, downSince));
  });
};

/**
 * Reports Offline members that respond to probes. They have either just recovered or have a heartbeat
 * problem.
 */
export const offlineButResponding: VerdictRule = (situation) => {
  const { snapshot, nowMs } = situation;
  if (allReportedOffline(snapshot.members)) return [];
  const alive = respondingWhileOffline(situation);
  const back = alive.filter(({ probe }) => awaitsHeartbeat(probe, nowMs));
  const recoveryReasons = reasonForAll(back, (members) => {
    const text = `${namesWithBe(members)} back, waiting for ${singularOrPlural(members, 'its', 'their')} next heartbeat.`;
    return createReason(
      'offline-yet-answering',
      'degraded',
      members,
      text,
      earliestSince(members, downSince),
    );
  });
  const withoutHeartbeat = alive.filter((member) => !back.includes(member));
  const heartbeatReasons = reasonForAll(withoutHeartbeat, (members) => {
    const reported = `${situation.product} reports that ${namesWithBe(members)} offline`;
    const text = `${reported}, but ${singularOrPlural(members, 'it is', 'they are')} reachable: heartbeats do not arrive, or a clock is wrong.`;
    return createReason(
      'offline-yet-answering',
      'degraded',
      members,
      text,
      earliestSince(members, downSince),
    );
  });
  return [...heartbeatReasons, ...recoveryReasons];
};

/**
 * Returns unreachable members, except those that a cluster-wide outage, an election or an upgrade already
 * explains. A standalone server has its own rule.
 */
function unreachableWhere(situation: Situation, test: (lxd: ReportedStatus) => boolean): Member[] {
  if (isStandalone(situation.snapshot)) return [];
  if (!anyServerResponds(situation.snapshot, situation.nowMs)) return [];
  const covered = new Set(coveredByElection(situation));
  const upgrade = upgradeOf(situation.snapshot);
  return membersWhere(situation, (lxd, probeStatus) => probeStatus.state === 'silent' && test(lxd)).filter(
    (member) =>
      !covered.has(member) &&
      (upgrade === null || !(member.status === 'Blocked' || upgrade.waiting.includes(member))),
  );
}

/** Reports members that fail their probe although the cluster does not list them as Offline. */
export const unreachableButOnline: VerdictRule = (situation) => {
  const unreachable = unreachableWhere(
    situation,
    (lxd) => lxd.shape === 'online' || lxd.shape === 'attention',
  );
  return reasonPerGroup(unreachable, statusOf, (members, status) => {
    const text = `${namesOf(members)} unreachable${durationSuffix(members, probeSince, situation.nowMs)}; ${situation.product} reports ${status}.`;
    return createReason('silent', 'degraded', members, text, earliestSince(members, downSince));
  });
};

const describeUnplanned = (cause: UnplannedDowntime): string =>
  ({
    evacuating: 'it failed during its evacuation',
    restoring: 'it failed during its restore',
    overdue: `a reboot for maintenance should take less than ${formatDuration(MAX_REBOOT_MS)}`,
    aborted: 'its maintenance run was aborted',
  })[cause];

/**
 * LXD reports an evacuated member as Evacuated even when it is down, so only the probe can detect the
 * failure.
 */
export const unreachableInMaintenance: VerdictRule = (situation) => {
  const { snapshot, nowMs, product } = situation;
  const unreachable = unreachableWhere(situation, (lxd) => lxd.shape === 'evacuated').filter(
    (member) => !isDownForMaintenance(member, snapshot, nowMs),
  );
  const causeOf = (member: Member): UnplannedDowntime | null => unplannedDowntime(member, snapshot, nowMs);
  const groupOf = (member: Member): string => causeOf(member) ?? `status ${evacuationLabel(member)}`;
  return reasonPerGroup(unreachable, groupOf, (members) => {
    const [why] = members.map((member) => {
      const cause = causeOf(member);
      if (cause !== null) return describeUnplanned(cause);
      const hidden = `so ${product} does not show ${singularOrPlural(members, 'it', 'them')} as Offline`;
      return `${singularOrPlural(members, 'it is', 'they are')} ${evacuationLabel(member)}, ${hidden}`;
    });
    const text = `${namesOf(members)} unreachable${durationSuffix(members, probeSince, nowMs)}; ${why}.`;
    return createReason('evacuated-silent', 'degraded', members, text, earliestSince(members, downSince));
  });
};

/** Reports members that fail their probe while the cluster's status data is stale or lacks heartbeats. */
export const unreachableWithoutStatus: VerdictRule = (situation) => {
  const allOffline = allReportedOffline(situation.snapshot.members);
  const unreachable = unreachableWhere(
    situation,
    (lxd) => lxd.stale || (allOffline && lxd.shape === 'offline'),
  );
  return reasonForAll(unreachable, (members) => {
    const text = `${namesOf(members)} unreachable${durationSuffix(members, probeSince, situation.nowMs)}.`;
    return createReason('silent', 'degraded', members, text, earliestSince(members, downSince));
  });
};

/** Reports members whose last probe is stale, so that an old result is never shown as current. */
export const unprobed: VerdictRule = (situation) => {
  if (!anyServerResponds(situation.snapshot, situation.nowMs)) return [];
  return reasonForAll(
    membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'unknown'),
    (members) => {
      const text = `${namesOf(members)} not probed${durationSuffix(members, lastProbed, situation.nowMs)}: reachability unknown.`;
      return createReason('probe-stale', 'unknown', members, text, earliestSince(members, lastProbed));
    },
  );
};

export const unexpectedResponse: VerdictRule = (situation) => {
  const { snapshot, nowMs } = situation;
  // A changed cluster certificate is reported once for the cluster, not per member.
  const changed = changedCertificate(snapshot) !== null;
  const mismatched = membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'wrong').filter(
    ({ probe }) => !(changed && probe.failure?.kind === 'pin-mismatch'),
  );
  return reasonPerGroup(
    mismatched,
    ({ probe }) => probeStatusOf(probe, snapshot, nowMs).word,
    (members, label) => {
      const text = `Unexpected response from ${namesOf(members)}: ${label}.`;
      return createReason('wrong-answer', 'degraded', members, text, earliestSince(members, downSince));
    },
  );
};

/** Reports Blocked and unrecognized statuses with the server's own message. */
export const unusualStatus: VerdictRule = (situation) => {
  const isUpgrade = upgradeOf(situation.snapshot) !== null;
  const affected = membersWhere(
    situation,
    (lxd) => lxd.shape === 'attention' && !(isUpgrade && lxd.word === 'Blocked'),
  );
  return reasonPerGroup(affected, statusOf, (members, status) => {
    const since = earliestSince(members, statusSince);
    const why = serverMessages(members);
    return status === 'Blocked'
      ? createReason('blocked', 'degraded', members, `${namesWithBe(members)} blocked${why}.`, since)
      : createReason(
          'unknown-status',
          'degraded',
          members,
          `${situation.product} reports that ${namesWithBe(members)} "${status}"${why}.`,
          since,
        );
  });
};

/**
 * The maximum number of distinct server messages to quote. Additional messages usually differ only in
 * timestamps or names.
 */
const MAX_MESSAGES = 2;

function serverMessages(members: readonly Member[]): string {
  const messages = [...new Set(members.map((member) => member.message.replace(/\.$/, '')))].filter(
    (text) => text !== '',
  );
  return messages.length === 0 || messages.length > MAX_MESSAGES ? '' : `: ${messages.join('; ')}`;
}

export const slow: VerdictRule = (situation) =>
  reasonForAll(
    membersWhere(situation, (_lxd, probeStatus) => probeStatus.slow === true),
    (members) => {
      const longest = Math.max(...members.map(({ probe }) => probe.latencyMs ?? 0));
      const usual = Math.max(...members.map(({ probe }) => probe.slow?.usualMs ?? 0));
      const upTo = singularOrPlural(members, '', 'up to ');
      const text = `${namesOf(members)} ${singularOrPlural(members, 'is', 'are')} slow to respond: ${upTo}${formatLatency(longest)}, usually ${upTo}${formatLatency(usual)}.`;
      const sinceMs = Math.min(...members.map(({ probe }) => probe.slow?.sinceMs ?? situation.nowMs));
      return createReason('slow', 'notice', members, text, sinceMs);
    },
  );

export const inMaintenance: VerdictRule = (situation) => {
  const evacuated = membersWhere(
    situation,
    (lxd, probeStatus) => lxd.shape === 'evacuated' && probeStatus.state !== 'silent',
  ).filter((member) => runningMaintenance(member) === null && !isEvacuationIncomplete(member));
  const cannotReadInstances = situation.snapshot.rings.instances.status === 'refused';
  return reasonPerGroup(evacuated, evacuationLabel, (members, status) => {
    const isUnconfirmed =
      cannotReadInstances && members.some(({ maintenance }) => maintenance?.state !== 'done');
    const caveat = isUnconfirmed ? '; Rollcall cannot see whether instances still run there' : '';
    const text = `${namesWithHave(members)} been ${status}${durationSuffix(members, statusSince, situation.nowMs)}${caveat}.`;
    return createReason('evacuated', 'notice', members, text, earliestSince(members, statusSince));
  });
};

/**
 * Reports members that this machine has no route to, such as those on a private network. This is not a fault.
 */
export const noRoute: VerdictRule = (situation) =>
  reasonForAll(
    membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'pending').filter(({ probe }) =>
      hasNoRoute(probe),
    ),
    (members) => {
      const text = `No route from here to ${namesOf(members)}: only ${situation.product} reports ${singularOrPlural(members, 'its', 'their')} status.`;
      return createReason('out-of-reach', 'notice', members, text);
    },
  );

/**
 * Reports responding members that run different server versions. Members that have just recovered are
 * skipped, because their new version may not have been read yet.
 */
export const mixedVersions: VerdictRule = (situation) => {
  const { snapshot, nowMs } = situation;
  const isJustBack = ({ probe }: Member): boolean =>
    isProbeFresh({ observedAtMs: probe.since.atMs }, snapshot, nowMs);
  const running = membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'answering').flatMap(
    (member) =>
      member.probe.version === null || isJustBack(member) ? [] : [{ member, version: member.probe.version }],
  );
  const byVersion = Map.groupBy(running, ({ version }) => version);
  if (byVersion.size < 2) return [];
  const parts = [...byVersion]
    .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([version, runs]) => `${version} on ${namesOf(runs.map(({ member }) => member))}`);
  return [
    createReason('mixed-versions', 'notice', [], `Members run different versions: ${parts.join('; ')}.`),
  ];
};
