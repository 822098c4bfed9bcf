/** What the operator does in the scenes. */

import { randomUUID } from 'node:crypto';
import { type Incident, IncidentsResponse } from '#core/wire/incident.ts';
import { MaintenanceRuns } from '#core/wire/maintenance-run.ts';
import { type Stage, until } from './stage.ts';

async function openIncidents({ request }: Stage, cluster: string): Promise<Pick<Incident, 'id'>[]> {
  return IncidentsResponse.parse(await request('GET', `/api/incidents?state=open&cluster=${cluster}`)).items;
}

export const untilResolved = (stage: Stage, cluster: string): Promise<void> =>
  until('the incident is resolved', async () => (await openIncidents(stage, cluster)).length === 0);

export async function acknowledge(stage: Stage, cluster: string, comment: string): Promise<void> {
  const [incident] = await openIncidents(stage, cluster);
  await stage.request('POST', `/api/incidents/${incident?.id}/acknowledge`, { comment });
}

async function latestRun(
  { request }: Stage,
  cluster: string,
): Promise<MaintenanceRuns['runs'][number] | undefined> {
  return MaintenanceRuns.parse(await request('GET', `/api/clusters/${cluster}/maintenance`)).runs[0];
}

/** Resolves once the first member is evacuated. */
export async function startMaintenance(stage: Stage, cluster: string, members: string[]): Promise<void> {
  await stage.request('POST', `/api/clusters/${cluster}/maintenance`, { id: randomUUID(), members });
  await until(
    'the member is ready',
    async () => (await latestRun(stage, cluster))?.members[0]?.step === 'ready',
  );
}

export const untilMaintained = (stage: Stage, cluster: string): Promise<void> =>
  until('the run has ended', async () => typeof (await latestRun(stage, cluster))?.endedAtMs === 'number');
