/**
 * The descriptions of fields in the OpenAPI document. They are not in `core/wire`, because the browser imports
 * those schemas and would have to download the text.
 */

import * as z from 'zod/mini';
import { SERIES_NAMES, USAGE_SERIES } from '#core/wire/usage-series.ts';
import { Account, AccountProblem, InstanceGroup, NextStep } from '../core/wire/account.ts';
import { Silence } from '../core/wire/alerts.ts';
import { Assessment, BriefingItem } from '../core/wire/briefing.ts';
import { LifecycleEvent } from '../core/wire/event.ts';
import { HistoryPoint } from '../core/wire/history-point.ts';
import { Delivery } from '../core/wire/incident.ts';
import { SnapshotSummary } from '../core/wire/inspection.ts';
import { InstanceHistory, InstanceSpan } from '../core/wire/instance-history.ts';
import { InstanceMatches } from '../core/wire/instance-matches.ts';
import { InstanceSeries, InstanceUsage, InstanceUsageResponse } from '../core/wire/instance-usage.ts';
import { WatchDecision, WatchRequest } from '../core/wire/instance-watch.ts';
import { Instance } from '../core/wire/instance.ts';
import { LeadUpLine, TopInstance } from '../core/wire/lead-up.ts';
import {
  Gate,
  MaintenanceCommand,
  MaintenanceRun,
  MaintenanceRuns,
  RunMember,
} from '../core/wire/maintenance-run.ts';
import { MaintenancePause } from '../core/wire/maintenance-summary.ts';
import { InstanceCounts } from '../core/wire/member-metrics.ts';
import { ProblemEnd, ProblemRecord } from '../core/wire/problem.ts';
import { ReviewResponse } from '../core/wire/review.ts';
import { Series, StatusSpan } from '../core/wire/series.ts';
import { Since } from '../core/wire/since.ts';
import { Member, PoolTotal, SlowPolls, SnapshotFrame } from '../core/wire/snapshot.ts';
import { Span } from '../core/wire/span.ts';
import { TokenDraft } from '../core/wire/token.ts';
import { Trends } from '../core/wire/trends.ts';
import { Upgrade } from '../core/wire/upgrade.ts';
import { Reason } from '../core/wire/verdict.ts';

/** A description belongs to the field's schema object, so it appears wherever that object is reused. */
function describeFields<Field extends string>(
  { shape }: { shape: Record<Field, z.core.$ZodType> },
  descriptions: Partial<Record<NoInfer<Field>, string>>,
): void {
  for (const field in shape) {
    const description = descriptions[field];
    if (description !== undefined)
      z.globalRegistry.add(shape[field], { ...z.globalRegistry.get(shape[field]), description });
  }
}

export function registerFieldDescriptions(): void {
  describeFields(Span, {
    startedAtMs: 'If `witnessed` is false, the start may have been earlier.',
    startedAfterMs:
      'Set if the start was not observed, but is known to lie between this time and `startedAtMs`.',
    endedAfterMs: 'Set if Rollcall did not observe the end, which lies between this time and `endedAtMs`.',
  });
  describeFields(Since, {
    witnessed: 'If false, Rollcall first observed the state at `atMs`, and it may have started earlier.',
    afterMs: 'The last time at which an unwitnessed state had not started, if that is known.',
  });
  describeFields(ProblemRecord, {
    key: 'With `seenAtMs`, it identifies one occurrence, whose `code` can change.',
    planned: "Set if an operator's work explains the problem. Healing is never planned.",
    causedBy: 'The key of the problem that caused this one.',
  });
  describeFields(ProblemEnd, {
    afterMs: 'Set if Rollcall did not observe the end, which lies between this time and `atMs`.',
    outcome:
      'Only `recovered` means that the subject was seen healthy. `stopped` means that a user stopped it, ' +
      'and `superseded` that another problem describes it now.',
  });
  describeFields(Member, {
    pendingReboot: 'A reboot that is not yet in `problems`, for up to 90 s while instances start.',
    awaitsCheck: "Set from the member's return until its pools and networks have been checked.",
    upgrade:
      "The member's part in an upgrade, if that is known:\n" +
      '- `outdated`: it has yet to be upgraded.\n' +
      '- `restarting`: it was outdated, and its daemon is down while its host is up.\n' +
      '- `waiting`: it runs a newer version and serves no requests. `probe.version` is still the previous one.\n' +
      '- `upgraded`: it has responded with the newer version.',
  });
  describeFields(SnapshotFrame, {
    upgrade: 'Set from the first member that runs a newer version until all members do.',
  });
  describeFields(Upgrade, {
    phase:
      '- `working`: the versions differ, and that keeps no member from serving requests.\n' +
      '- `waiting`: the upgraded members serve no requests until the others have followed.\n' +
      '- `starting`: all members have followed, and are starting.',
    progressAtMs: 'When the phase changed or another member was last upgraded.',
    blockedAtMs: 'When a member was first listed as Blocked. Null if the versions differ without that.',
  });
  describeFields(StatusSpan, {
    isWaiting: 'Set while the member ran a newer version and served no requests. This counts as downtime.',
  });
  describeFields(SlowPolls.shape.instances, {
    outdated: 'Set while instances are known or likely to have changed, and Rollcall has not read them yet.',
  });
  describeFields(InstanceCounts, {
    unknown: 'Set while the member is unreachable. Its instances are then counted here and not by status.',
    lastKnown:
      'How many of the `unknown` instances were running and stopped when last observed, and when that was.',
  });
  describeFields(PoolTotal, {
    lastReadAtMs: 'Set while the pool cannot be read. The total then includes figures from this time.',
  });
  describeFields(Reason, {
    subjects: 'The pools, networks or instances concerned. `members` then host them, and may be healthy.',
  });
  describeFields(Assessment, {
    briefing: 'One item per cause, worst first, or the summary of a healthy cluster.',
  });
  describeFields(BriefingItem, {
    key: 'Stays the same while the cause does.',
    title: 'One line without a time.',
    detail: 'What the title omits. It can be empty.',
    instances: 'The instances that the cause affects. An instance that the title names is omitted.',
    evidence: 'The observations behind the title, as sentences.',
    problems: 'The keys of the first few problems, worst first.',
    byMember:
      'The next step and the problems of each member. Set only if several members have a problem here.',
  });
  describeFields(HistoryPoint, {
    state:
      '`blind`: the time is in a data gap, and the response has the last state before it. `before`: ' +
      'the history starts later, and the cluster is empty.',
    blind: 'The range and cause of the data gap.',
    unreachable: 'Set if no server responded at this time, and an incident confirms that outage.',
  });
  describeFields(Account, {
    open: 'The open problems, worst first, without elections and other side effects of a failure.',
    instances:
      'Groups of instances of one member: those that are down first, then the longest outages. A group has ' +
      'the times of the instance that was down longest.',
    unawaited:
      'How many more instances the members were running, which are not watched and need not come back. ' +
      'While the state of the others is unknown, `instances` counts these too. Webhooks omit this field.',
    rebooted: 'The members whose hosts are known to have rebooted.',
    shutDown: 'The members that lost instances only by shutting down in order.',
    trigger: 'The key of the problem with which the incident began.',
    spareVoters:
      'While members are down or evacuated: how many more voters may fail. It is negative if that many must' +
      ' return.',
    nextStep: 'What to do now, or null.',
  });
  describeFields(AccountProblem, {
    state: 'The state of an open problem, or how the problem ended.',
    causedBy: 'The key of the problem that caused this one.',
    recurred: 'Set if the subject was healthy for parts of the time.',
    flapping: 'Set from the third occurrence.',
    startedEarlier: 'Set with `starting` if the daemon was running before another host began to boot.',
    starting:
      "Set while a member's host or daemon starts, as opposed to a member that was only out of reach.",
    host: 'What the probe shows about the host of a member that is unreachable now.',
  });
  describeFields(InstanceGroup, {
    state:
      '- `down`: they are not running.\n' +
      '- `unknown`: they were running when their member went down, or can no longer be observed.\n' +
      '- `stopping`: their member is shutting down, and has not stopped them yet.\n' +
      '- `probably-running`: only the daemon of their member is down.\n' +
      '- `kept-running`, `restarted`: they are running, without or after an interruption.\n' +
      '- `moved`: healing restarted them on the member in `to`.\n' +
      '- `stopped`, `removed`: they are no longer expected to run, or no longer exist.\n' +
      '- `dependent`: they use a pool or network that failed.',
    instances: 'Can be shorter than `count`.',
    problem: "The key of the instance's own problem, if it has one.",
    firstEndedAtMs: 'When the first of the instances was back, if that was earlier than the last.',
    shortestMs: 'The least time for which each of the instances was down.',
    to: 'The member that runs a moved instance.',
    local: 'Set if the instances are on local storage, so that no other member can start them.',
    queuedBehind: 'The instance whose `boot.autostart.delay` these instances wait for.',
  });
  describeFields(NextStep, {
    action: 'Null if the step is outside Rollcall.',
  });
  describeFields(Delivery, {
    kind: 'The kind of the message, such as `began` or `reminder`. It can be missing.',
    problems: 'The keys of the problems whose changes the message reported.',
  });
  describeFields(Silence, {
    repeat:
      'Set if the silence recurs. In a response, `fromMs` and `toMs` are then its current or next window.',
  });
  describeFields(ReviewResponse, {
    account: 'The account of the incident, or of the worst one in the range.',
    earlierChanges:
      "Up to five changes to an incident's subjects and to what they use, from the hour before it, oldest first. After a failed or missing start, they include the instance's edits since its last start. Edits are chosen before routine work. Up to three more entries say who ran a command shortly before a stop.",
    otherChanges: 'Counts the changes that `earlierChanges` omits. Set only if there are any.',
    facts: 'The trigger, longest outage and resolution. Set only for an incident.',
    log: "The changes, including the edits of the incident's subjects, oldest first. Set only for an incident.",
    otherLaterChanges: 'Counts the edits that `log` omits. Set only if there are any.',
  });
  describeFields(LifecycleEvent, {
    edit: 'What an edit changed. Only harmless keys have `before` and `after`. The differences that a profile made are on the events of its instances, with `inherited`. The `profile-updated` event names who edited the profile.',
    requestorName: "The name of the requestor's certificate or identity, if Rollcall could look it up.",
    sinceMs:
      'Set on an `instance-updated` that Rollcall adds for a difference without a known author. The edit was made between `sinceMs` and `atMs`.',
  });
  describeFields(Instance, {
    lastKnown: 'The last observed status and its time. Set only if `status` is `Unknown` and there is one.',
    reason:
      'Why a stopped or frozen instance is not running. Null if nothing explains it, and omitted for other ' +
      'statuses and where the history lacks it. Its `kind` is one of:\n' +
      '- `requested`: a stop or freeze succeeded. `assumed` means that Rollcall could not see the request.\n' +
      '- `operation`: another operation, such as a restart or move, is still running.\n' +
      '- `planned-work`: the evacuation or restore of `member`, but not healing.\n' +
      '- `dismissed`: an operator dismissed its problem.\n' +
      '- `ephemeral`: the server deletes it when it stops.\n' +
      '- `unwatched`: it failed while it was not watched, and the notice has expired.\n' +
      '- `never-seen-running`: it was already in this state when Rollcall first saw it.\n' +
      '- `unrecorded`: it was seen to stop, but no reason is recorded.',
    cpuAllowance: '`limits.cpu.allowance`, such as `50%` or `25ms/100ms`.',
    hasAllLimits:
      'Set if a missing `cpuAllowance` or `limits.processes` means that there is none. Omitted if the ' +
      'configuration is unknown or was not recorded.',
    hasProxy: 'Set if it has a proxy device without NAT. Its traffic figures omit what that carries.',
    unresponsive: 'Requests for the instance hang, although its member responds. Its status is then Error.',
    downWithHost:
      "Set with the status Unknown if the instance's host has shut down, or if the cluster has given up " +
      'that silent host and has not restarted the instance.',
    currentAddresses:
      'Omitted at earlier times, and until the addresses of the running instance have been read.',
    newestSnapshot: 'Omitted at earlier times, and while the snapshots have not been read.',
    newestBackup:
      'The newest backup that the server stores. Omitted at earlier times, and while the backups have not been read.',
    exportedAtMs:
      'The creation time of the newest backup that a client requested while Rollcall was watching. The client may not have saved it.',
    replica:
      'The newest copy that a replicator has made, and the name of its cluster link. Omitted at earlier times.',
    ignore: '`user.rollcall.ignore`, cut to 200 characters. It can have entries that are not valid codes.',
    watched: 'Whether the instance is watched, by any setting. Set only in live lists.',
  });
  describeFields(InstanceHistory, {
    value: 'Null if the instance did not exist at `toMs`, or if `part` shows that the list is unavailable.',
    watched: 'Reflects the current settings, also with `at`. Omitted if `value` is null.',
    userConfig:
      "The values of the keys in the cluster's `visibleUserKeys`. Omitted at earlier times, and if none is " +
      'set.',
    snapshots: 'Omitted at earlier times, and if the instance has no `snapshots.schedule`.',
    spans: 'Oldest first, without holes, from `fromMs` or the start of the history to `toMs`.',
    events: 'The latest 200 lifecycle events, newest first. A move is one `instance-migrated` event.',
  });
  describeFields(InstanceSpan, {
    state:
      '- `observed`: `status` and `member` are set.\n' +
      '- `unknown`: the status was not observed, because of a data gap, an unreachable member or a failing ' +
      'instance list. It counts as neither up nor down. `member` is the last known member, if any.\n' +
      '- `absent`: the instance did not exist.',
    downWithHost:
      'Set on an `unknown` span of an unreachable member if the instance was afterwards found stopped with ' +
      'its host, or started again. The span then counts as downtime.',
    condition:
      'What Rollcall concludes. The instance is `down` if it should have run, `planned` during maintenance ' +
      'or an operation, and `stopped` if it was not expected to run.',
    cause: 'Set if the condition is `down` or `planned`.',
    ending: 'Set on the last span of an interruption that is over.',
    downtime: 'Set on the last span of an interruption: its whole time, as incidents state it.',
  });
  describeFields(SnapshotSummary, {
    nextAtMs: 'An estimate, because the server reports neither its time zone nor the times of aliases.',
  });
  describeFields(WatchDecision, {
    decidedBy: 'The first of these settings that applies to the instance.',
    choice: 'Set if an operator decided. `by` is null without login.',
  });
  describeFields(WatchRequest, {
    instances: 'If one is unknown, the response is 404 and nothing is stored.',
    watched: 'Null removes the choice, so that the other settings decide again.',
  });
  describeFields(InstanceMatches, {
    matches: 'The instances that match every `filter`, as `PROJECT/NAME`.',
    unknown: 'The instances whose `user.*` keys this process does not know. They may match too.',
  });
  describeFields(InstanceUsage, {
    ...Object.fromEntries(SERIES_NAMES.map((name) => [name, USAGE_SERIES[name].description])),
    memorySetting:
      'The `limits.memory` under which `memoryTotalBytes` was measured, or an empty string for none. Set only on live readings.',
    sizeAtMs: 'When `sizeBytes` was read, if that was before `observedAtMs`. Set only on live readings.',
    sizeMeasure:
      'Two sizes can be compared only if this is equal. 1 means that the size includes snapshots. From 2 on, it is only the data that nothing else shares, as on btrfs.',
    isOnZfs: 'Set for a container whose disk I/O ZFS hides. Set only on live readings.',
    meanOverMs: 'Set if the figures are means over this time from `observedAtMs`, as in older history.',
    disks:
      'The writable file systems, root disk first. Set only on live readings, with `member`. With `pool`, the figures are those of that whole pool.',
  });
  describeFields(InstanceUsageResponse, {
    value:
      'The running instances that have a recent reading. Null if no member has one: `part.status` is then ' +
      '`refused` (no permission) or `pending` (nothing read or recorded). A series other than CPU and memory is omitted if it is unknown.',
    stopped: 'The stopped instances whose size is known.',
    unsizedPools:
      'The pools that report no sizes, with `members` if that holds for only some members. Set only on live responses.',
  });
  describeFields(InstanceSeries, {
    stepMs: '1 min for `hour`, 5 min for `day`, otherwise 1 h. It can be longer for older usage.',
    cpuLimitCores:
      "The lowest limit of each step, from `limits.cpu` and a container's hard `limits.cpu.allowance`. Null " +
      'without a limit or a reading, and for a container whose limits were not recorded.',
    latestLimits: 'The limits at the end of the range. Each is null if there is none, or if it is unknown.',
    cpuMaxCores: 'The highest known value of each step. It can be a mean where no peak was kept.',
    processesMax: 'The same for `processes`.',
    memoryBytes: 'The mean of each step.',
    memoryMaxBytes: 'The highest reading of each step. Null where only the mean is recorded.',
    memoryLimitBytes: 'The lowest `limits.memory` of each step. Null without a limit or a reading.',
    processLimit: 'The lowest `limits.processes` of each step. Omitted if the range has none.',
    sizeMeasure: 'The highest `sizeMeasure` of the readings in the range.',
    totals: 'The bytes behind each rate, in the part of the range in which it was measured.',
    measuredMs: 'The length of that part.',
  });
  describeFields(Series, {
    stepMs:
      '10 s for `hour`, 3 min for `day`, 15 min for `week` and 1 h for `month`, or the finest that is still stored. Gaps are null.',
    memoryUsedMaxBytes: 'The highest reading of each step.',
    memoryFreeMinBytes: 'The lowest reading of each step.',
  });
  describeFields(LeadUpLine, {
    peaks: 'The highest reading of each step. Set for memory, unless only the mean of a step was kept.',
    limits: "An instance's `limits.memory` over time. Omitted if it had none.",
    before:
      'The first and the last value before the incident. Null if there is none, or if the stored steps are too ' +
      'long to tell whether a rise came before it. For network and disk I/O, the usual rate and the highest recent one.',
    onsetMs:
      "Set if the subject's problem joined the incident later. The figures are then those before this time.",
    beforeBasis: 'Set if `before` has the peaks or the means of longer steps instead of single readings.',
    topInstance:
      'Set for a member or a pool, if one instance accounts for more than half of its usage or of its growth.',
    topVolume: 'Set instead of `topInstance` for a custom volume.',
  });
  describeFields(TopInstance, {
    rank: '`grew-most` or, if none grew notably, `largest` for memory and pools, in bytes. `busiest` for CPU, in cores. `rose-most` for network and disk I/O, in bytes per second.',
    first: 'Set with `grew-most`, unless the instance appeared on the member during the lead-up.',
    last: 'The last figure before an outage. If the member stayed up, it can be from just after the onset.',
    basis: 'Set if the figures are the peaks or the means of longer steps instead of single readings.',
    atMs: "A time for a link to the instance's page, at most the onset of the problem.",
    member: 'Set for a pool: the member that hosted the instance at its `last` figure.',
  });
  describeFields(Trends, {
    stepMs:
      '15 min over 24 hours, and less for a shorter `range` while that is stored. Values are means, and gaps are null.',
    load: 'The one-minute load average per logical CPU.',
    memory: 'The used fraction of all memory.',
    fullestPool: 'The used fraction of the fullest pool.',
  });
  describeFields(MaintenanceRun, {
    hold:
      'Set while the current member is evacuated but must not be rebooted. Its step is then `gates`, unless' +
      ' the run is paused. `reason` is null until the gates are checked.',
    host:
      "The ready member's host, after it has stopped responding. `overdue` means down for longer than a " +
      'reboot takes, and `back` that it has just returned.',
    warnings: 'Risks of an active run that no gate covers, such as a member that is out of service.',
    storeWarning: 'Present if this state is not stored yet, or could not be compared with the store.',
    commands: 'The commands that the run accepts now.',
  });
  describeFields(RunMember, {
    name: 'Follows a rename during the run.',
    status: "The member's current status. Present while the run is active and the member list is current.",
    step:
      'A member goes through `waiting`, `gates`, `evacuating`, `ready`, `returning`, `restoring` and ' +
      '`verifying`, and ends as `done` or `skipped`. `ready` lasts until a reboot is detected or an operator ' +
      'continues, and `returning` until the member can be restored.',
  });
  describeFields(MaintenanceRuns, {
    next: 'The cursor of the next page, or null on the last page. Present only if `limit` or `cursor` is set.',
  });
  describeFields(MaintenancePause, {
    needsConsent:
      'Set with the kind `operator` if Rollcall paused the run to have an operator confirm it again.',
  });
  describeFields(Gate, {
    causes: 'Opaque keys of the failures behind a gate that did not pass. An override covers only these.',
  });
  describeFields(MaintenanceCommand, {
    causes: 'The `causes` that the operator saw. `override` returns 409 if the gates have others by now.',
  });
  describeFields(TokenDraft, {
    forMs: 'The lifetime, from 1 s to 3650 days, or null for no expiry.',
  });
}
