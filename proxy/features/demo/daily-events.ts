/** Generates the demo's routine events: instance updates, backups and member evacuations. */

import { differencesOf, storedSettingsOf } from '#core/domain/edits/differences.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { NewOccurrence } from '#core/history/store.ts';
import type { Difference, LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import { LOG_SERVER } from '#sim/demo/log-growth.ts';
import { BACKUP_HOUR, BACKUP_MINUTES, isWeekend, startOfDay } from '#sim/demo/schedules.ts';
import { type Random, pick, seededRandom, seededUuid } from '#sim/random.ts';
import { ABSENCES, OVERLOAD, UNEXPECTED_STOP, isAbout, isIn, leadUpOf, raisedLimitsOf } from './story.ts';
import type { DemoClusterState, DemoTimeline } from './timeline.ts';

const UPDATES_A_DAY = 5;
const BACKED_UP = ['git-1', 'mail-1', 'files-1', LOG_SERVER];
const OFFICE_HOURS = { from: 9, length: 8 };
const JOBS = 12;
const REQUESTOR = { username: 'ops', protocol: 'unix', address: '@' };

type OperationSpec = {
  atMs: number;
  tookMs: number;
  member: string;
  description: string;
  source: string;
  err?: string;
};

export function dailyEvents(now: DemoClusterState, past: DemoTimeline, endMs: number): NewOccurrence[] {
  const random = seededRandom(endMs);
  const events = [...leadUpEdits(now, past, endMs), ...jobEvents(endMs)].map(occurrenceOf);
  const running = now.instances.filter(({ status }) => status === 'Running');
  /** Whether the instance is known to run at `atMs` and one minute later. */
  const runsAt = (instance: Instance, atMs: number): boolean =>
    [atMs, atMs + MINUTE_MS].every(
      (ms) => past.answers(instance.location, ms) && past.instanceAt(instance, ms).status === 'Running',
    );
  const backedUp = running.filter(({ name }) => BACKED_UP.includes(name));
  const backupMs = (BACKUP_MINUTES * MINUTE_MS) / backedUp.length;

  for (let dayMs = startOfDay(past.firstMs); dayMs < endMs; dayMs += DAY_MS) {
    const updates = isWeekend(dayMs) ? 0 : UPDATES_A_DAY;
    for (let count = 0; count < updates; count += 1) {
      const atMs = Math.round(dayMs + (OFFICE_HOURS.from + random() * OFFICE_HOURS.length) * HOUR_MS);
      const instance = pick(random, running);
      if (instance === undefined || !runsAt(instance, atMs)) continue;
      events.push(
        occurrenceOf(editOf(instance, atMs, REQUESTOR.username, [{ key: 'user.release', kind: 'changed' }])),
      );
    }
    for (const [index, instance] of backedUp.entries()) {
      const atMs = dayMs + BACKUP_HOUR * HOUR_MS + index * backupMs;
      if (!runsAt(instance, atMs)) continue;
      const isFull = instance.name === LOG_SERVER && isIn(past.usage.logFlood, atMs);
      events.push(
        operationOf(random, {
          atMs,
          tookMs: Math.round((0.8 + 0.2 * random()) * backupMs),
          member: instance.location,
          description: 'Backing up instance',
          source: `/1.0/instances/${instance.name}`,
          ...(isFull ? { err: 'Create backup: write backup.tar.gz: no space left on device' } : {}),
        }),
      );
    }
  }
  for (const { member, kind, daysAgo, minutes } of ABSENCES) {
    if (kind !== 'evacuated') continue;
    const atMs = Math.round(endMs - daysAgo * DAY_MS);
    const work = { tookMs: 1.5 * MINUTE_MS, member, source: `/1.0/cluster/members/${member}` };
    const backAtMs = atMs + minutes * MINUTE_MS - work.tookMs;
    events.push(
      operationOf(random, { ...work, atMs, description: 'Evacuating cluster member' }),
      operationOf(random, { ...work, atMs: backAtMs, description: 'Restoring cluster member' }),
    );
  }
  const wasRecorded = ({ atMs }: NewOccurrence): boolean =>
    atMs >= past.firstMs && atMs < endMs && (atMs < past.stopped.fromMs || atMs >= past.stopped.toMs);
  return events.filter(wasRecorded).toSorted((a, b) => a.atMs - b.atMs);
}

const editOf = (
  instance: Instance,
  atMs: number,
  username: string,
  differences: Difference[],
): LifecycleEvent => ({
  ...eventOf('instance-updated', instance, atMs, { ...REQUESTOR, username }),
  edit: { differences },
});

function leadUpEdits({ instances }: DemoClusterState, past: DemoTimeline, endMs: number): LifecycleEvent[] {
  const raised = raisedLimitsOf(endMs);
  const limitsChangedAt = (instance: Instance, atMs: number): Difference[] =>
    differencesOf(
      storedSettingsOf(past.instanceAt(instance, atMs - 1)),
      storedSettingsOf(past.instanceAt(instance, atMs)),
    );
  return instances.flatMap((instance) => {
    if (isAbout(UNEXPECTED_STOP, instance))
      return editOf(instance, leadUpOf(UNEXPECTED_STOP, endMs).fromMs, 'ben', [
        { key: 'environment.WORKERS', kind: 'changed' },
      ]);
    if (!isAbout(OVERLOAD, instance)) return [];
    return [
      editOf(instance, raised.fromMs, 'ana', limitsChangedAt(instance, raised.fromMs)),
      editOf(instance, raised.toMs, 'ben', limitsChangedAt(instance, raised.toMs)),
    ];
  });
}

/** CI jobs come and go on the overloaded member, each too quickly to be listed. */
function jobEvents(endMs: number): LifecycleEvent[] {
  const { toMs } = leadUpOf(OVERLOAD, endMs);
  return Array.from({ length: JOBS }, (_, index) => {
    const job = { name: `job-${4101 + index}`, project: OVERLOAD.project, location: OVERLOAD.member };
    const [atMs, requestor] = [toMs - (JOBS - index) * 3 * MINUTE_MS, { ...REQUESTOR, username: 'ci' }];
    return [
      eventOf('instance-created', job, atMs, requestor),
      eventOf('instance-deleted', job, atMs + MINUTE_MS / 3, requestor),
    ];
  }).flat();
}

/** The events from which Rollcall concludes that an instance has stopped without a request. */
export function unexpectedStopEvents(now: DemoClusterState, past: DemoTimeline): LifecycleEvent[] {
  return now.instances
    .filter((instance) => isAbout(UNEXPECTED_STOP, instance))
    .flatMap((instance) => [
      eventOf('instance-shutdown', instance, past.unexpectedStop.fromMs, null),
      eventOf('instance-started', instance, past.unexpectedStop.toMs),
    ]);
}

const occurrenceOf = (event: LifecycleEvent): NewOccurrence => ({
  kind: 'lifecycle',
  atMs: event.atMs,
  member: event.location,
  event,
});

function eventOf(
  action: string,
  { name, project, location }: Pick<Instance, 'name' | 'project' | 'location'>,
  atMs: number,
  requestor: LifecycleEvent['requestor'] = REQUESTOR,
): LifecycleEvent {
  return {
    atMs,
    action,
    source: `/1.0/instances/${name}`,
    subject: name,
    project,
    location,
    requestor,
  };
}

function operationOf(random: Random, work: OperationSpec): NewOccurrence {
  const { atMs, tookMs, member, description, source, err = '' } = work;
  const operation: Operation = {
    id: seededUuid(random),
    class: 'task',
    description,
    status: err === '' ? 'Success' : 'Failure',
    status_code: err === '' ? 200 : 400,
    location: member,
    may_cancel: false,
    err,
    createdAtMs: atMs,
    updatedAtMs: atMs + tookMs,
    progress: null,
    subjects: [source],
    requestor: REQUESTOR.username,
  };
  return { kind: 'operation', atMs: atMs + tookMs, member, operation };
}
