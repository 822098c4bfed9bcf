/** Announces the maintenance runs that no snapshot shows, because their cluster is gone or their record is damaged. */

import { SECOND_MS } from '#core/domain/time.ts';
import {
  LATEST_RUN_KIND,
  LOST_RUN_KIND,
  StoredMaintenanceRun,
} from '#core/history/stored/maintenance-run.ts';
import { addressAnnouncement } from './model/announcements.ts';
import type { Addressed } from './model/dispatch.ts';
import { idOf } from './model/ids.ts';
import type { Recipient } from './model/routing.ts';
import type { RecordBuffer } from './record-buffer.ts';

type LostRunsDeps = {
  buffer: Pick<RecordBuffer, 'records' | 'put'>;
  channels: readonly Recipient[];
  notify(addressed: Addressed): void;
  now(): number;
};

type LostRun = { cluster: string; id: string; run: string; member: string | null; text: string };

/** A configuration reload removes a cluster briefly if its endpoints change. */
const GRACE_MS = 5 * SECOND_MS;

/** Call the result regularly with the configured clusters. It reads the store only after they have changed. */
export function createLostRunCheck({
  buffer,
  channels,
  notify,
  now,
}: LostRunsDeps): (clusters: readonly string[]) => Promise<void> {
  let seen: { keys: string; sinceMs: number; isChecked: boolean } | undefined;
  return async (clusters) => {
    const keys = JSON.stringify(clusters);
    if (seen?.keys !== keys) seen = { keys, sinceMs: now(), isChecked: false };
    const current = seen;
    if (current.isChecked || Math.abs(now() - current.sinceMs) < GRACE_MS) return;
    current.isChecked = true;
    const rows = await buffer.records({ kinds: [LATEST_RUN_KIND, LOST_RUN_KIND] });
    current.isChecked = rows.ok;
    if (!rows.ok || seen !== current) return;
    const { items, unreadable } = rows.value;
    const lost = [
      ...unreadable.flatMap(({ kind, name }) => (kind === LATEST_RUN_KIND ? damaged(name, 0) : [])),
      ...items.flatMap(({ kind, id, atMs, body }) => {
        if (kind !== LATEST_RUN_KIND) return [];
        const run = StoredMaintenanceRun.safeParse(body).data;
        if (run === undefined) return damaged(id, atMs);
        return run.end === null && !clusters.includes(id) ? unconfigured(run) : [];
      }),
    ];
    for (const { cluster, ...details } of lost) {
      if (items.some(({ kind, id }) => kind === LOST_RUN_KIND && id === details.id)) continue;
      buffer.put([
        { kind: LOST_RUN_KIND, id: details.id, atMs: Math.round(now()), untilMs: null, body: { cluster } },
      ]);
      const announcement = {
        ...details,
        event: 'paused',
        title: `${cluster}: maintenance has stopped`,
      } as const;
      for (const addressed of addressAnnouncement(announcement, cluster, channels, null, now()))
        notify(addressed);
    }
  };
}

const damaged = (cluster: string, revision: number): LostRun => ({
  cluster,
  id: idOf(cluster, 'damaged', revision),
  run: '',
  member: null,
  text: 'The record of the latest run is unreadable. If the run was active, check whether a member is still evacuated.',
});

function unconfigured({ cluster, id, attemptSinceMs, members }: StoredMaintenanceRun): LostRun {
  const member = members.find(({ step }) => step !== 'done' && step !== 'skipped');
  const leftover = member?.turn ? ` ${member.name} may still be evacuated. Do not reboot it.` : '';
  return {
    cluster,
    id: idOf(id, 'unconfigured', attemptSinceMs),
    run: id,
    member: member?.name ?? null,
    text: `The cluster was renamed or removed from the configuration during a run.${leftover} To resume or abort the run, configure the cluster with "id: ${cluster}".`,
  };
}
