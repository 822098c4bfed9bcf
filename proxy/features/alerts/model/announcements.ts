/** Builds the informational messages about a rolling maintenance run. */

import { describeRunResult } from '#core/domain/maintenance/maintenance-run.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { EndedMaintenanceRun, MaintenanceSummary } from '#core/wire/maintenance-summary.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Addressed } from './dispatch.ts';
import { idOf } from './ids.ts';
import { type Recipient, wantsAnnouncement } from './routing.ts';

type Announcement = Pick<AlertMessage, 'id' | 'title' | 'text'> &
  Omit<NonNullable<AlertMessage['maintenance']>, 'cluster'>;

const readyIdOf = ({ id, member, stepSinceMs }: MaintenanceSummary): string =>
  idOf(id, member, 'ready', stepSinceMs);

function ofActiveRun(summary: MaintenanceSummary, cluster: string): Announcement[] {
  const { id: run, member, position, total, step, pause, hold } = summary;
  const place = `member ${position} of ${total}`;
  const warnings: Announcement[] = [];
  if (hold !== undefined && hold.reason !== null) {
    const title = `${cluster}: Do not reboot ${member}`;
    const text = `Do not reboot ${member} (${place}) until it is reported as ready. ${hold.reason}`;
    // Existing receivers already treat `paused` as the signal to stop.
    warnings.push({ id: idOf(run, member, 'hold', hold.sinceMs), run, event: 'paused', member, title, text });
  }
  if (pause !== null && (pause.kind !== 'operator' || pause.needsConsent === true)) {
    const title = `${cluster}: maintenance is paused at ${member}`;
    const text = `The run is paused at ${member} (${place}). ${pause.message}`;
    return [
      ...warnings,
      { id: idOf(run, member, pause.kind, pause.atMs), run, event: 'paused', member, title, text },
    ];
  }
  if (step !== 'ready' || pause !== null) return warnings;
  const title = `${cluster}: ${member} is ready for maintenance`;
  const text = `${member} (${place}) is evacuated. You can update and reboot it now.`;
  return [{ id: readyIdOf(summary), run, event: 'ready', member, title, text }];
}

function ofEndedRun(ended: EndedMaintenanceRun, cluster: string): Announcement {
  const { id: run, state, startedAtMs, endedAtMs, interrupted } = ended;
  const outcome = state === 'done' ? 'finished' : 'was aborted';
  const advice =
    interrupted === null ? '' : ` Check ${interrupted}, and restore it if it is still evacuated.`;
  return {
    id: idOf(run, 'ended'),
    run,
    event: state,
    member: null,
    title: `${cluster}: maintenance ${outcome}`,
    text: `The run ${outcome} after ${formatDuration(endedAtMs - startedAtMs)}: ${describeRunResult(ended)}.${advice}`,
  };
}

const messageIdOf = (id: string): string => `${id}-maintenance`;

export function addressAnnouncement(
  { id, title, text, ...details }: Announcement,
  cluster: string,
  channels: readonly Recipient[],
  publicUrl: string | null,
  nowMs: number,
): Addressed[] {
  const path = `/clusters/${encodeURIComponent(cluster)}/maintenance/${encodeURIComponent(details.run)}`;
  const message: AlertMessage = {
    id: messageIdOf(id),
    kind: 'maintenance',
    atMs: nowMs,
    title,
    text,
    link: publicUrl === null ? null : publicUrl + path,
    alert: null,
    maintenance: { cluster, ...details },
  };
  return channels
    .filter((channel) => wantsAnnouncement(channel, cluster, details.member))
    .map(({ name }) => ({ channel: name, message }));
}

/** A message is `unconfirmed` while the gates are checked again after a restart, or while the host is down. */
export type Validity = 'valid' | 'unconfirmed' | 'outdated';

/** Only "ready" expires, because a receiver may reboot the host when it arrives. */
export function validityOf(
  { id, maintenance }: AlertMessage,
  activeRun: (cluster: string) => MaintenanceSummary | undefined,
): Validity {
  if (maintenance?.event !== 'ready') return 'valid';
  const run = activeRun(maintenance.cluster);
  if (run === undefined || run.pause !== null || id !== messageIdOf(readyIdOf(run))) return 'outdated';
  if (run.step === 'ready') return run.host === undefined ? 'valid' : 'unconfirmed';
  return run.hold?.reason === null ? 'unconfirmed' : 'outdated';
}

/** Older IDs belong to steps that cannot return. */
const MAX_ANNOUNCED = 20;

/** `announced` lists the IDs of earlier announcements. It is stored together with the queued messages. */
export function announceRun(
  announced: readonly string[],
  { cluster, maintenanceRun, endedMaintenanceRun }: ClusterSnapshot,
  channels: readonly Recipient[],
  publicUrl: string | null,
  nowMs: number,
): { announced: string[]; messages: Addressed[] } | null {
  const current = [
    ...(endedMaintenanceRun === undefined ? [] : [ofEndedRun(endedMaintenanceRun, cluster.name)]),
    ...(maintenanceRun === undefined ? [] : ofActiveRun(maintenanceRun, cluster.name)),
  ];
  const due = current.filter(({ id }) => !announced.includes(id));
  if (due.length === 0) return null;
  const messages = due.flatMap((each) => addressAnnouncement(each, cluster.key, channels, publicUrl, nowMs));
  // Current IDs go last, so that the end of the previous run stays listed throughout a long run.
  const ids = current.map(({ id }) => id);
  return {
    announced: [...announced.filter((id) => !ids.includes(id)), ...ids].slice(-MAX_ANNOUNCED),
    messages,
  };
}
