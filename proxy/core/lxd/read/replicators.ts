/** Reads the replicators of LXD (API extension `replicators`). */

import { z } from 'zod';
import type { ReplicatorReading } from '#core/domain/instances/replicator.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, instant, read, responseListOf, stringMap, text } from './read.ts';

export const REPLICATORS_EXTENSION = 'replicators';

export type ListedReplicator = Omit<ReplicatorReading, 'isStandby' | 'expectedSinceMs'>;

const Replicators = responseListOf(
  z
    .object({
      name: z.string(),
      project: text('default'),
      config: stringMap,
      last_run_at: instant,
      last_run_status: text(),
      last_success_at: instant,
      last_success_oldest_snapshot_at: instant,
    })
    .transform((each): ListedReplicator => ({
      name: each.name,
      project: each.project,
      link: each.config['cluster'] ?? '',
      schedule: each.config['schedule'] ?? '',
      lastRunAtMs: each.last_run_at,
      lastRunStatus: each.last_run_status,
      succeededAtMs: each.last_success_at,
      // LXD 6.9 reports only the last run.
      copyAtMs:
        each.last_success_oldest_snapshot_at ??
        each.last_success_at ??
        (each.last_run_status === 'Completed' ? each.last_run_at : null),
    })),
);

const IsStandby = z.object({ replica_mode: text() }).transform((each) => each.replica_mode === 'standby');

export const fetchReplicators = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
): ReadResult<ListedReplicator[]> =>
  read(client, origin, '/1.0/replicators?recursion=1&all-projects=true', Replicators, options);

export const fetchIsStandby = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  project: string,
  options: GetOptions,
): ReadResult<boolean> =>
  read(client, origin, `/1.0/projects/${encodeURIComponent(project)}`, IsStandby, options);
