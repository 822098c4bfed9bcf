/** An operator who uses the dashboard and follows its advice. */

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { IncidentsResponse } from '#core/wire/incident.ts';
import { type MaintenanceCommand, MaintenancePlan, MaintenanceRuns } from '#core/wire/maintenance-run.ts';
import { type Api, CLUSTER } from './checker.ts';
import { inTrueTime, trueNow } from './clock.ts';
import type { DashboardStep } from './scenario.ts';

const MAINTENANCE = `/api/clusters/${CLUSTER}/maintenance`;
const LOOK_INTERVAL_MS = 2000;
const RESUME_AFTER_MS = 20_000;
/** Another member can fail between "ready" and the reboot. */
const PATCH_MS = 14_000;
const MAX_RESUMES = 3;
/** The operator aborts a run that makes no progress for this long, in addition to the reboot. */
const PATIENCE_MS = 150_000;

type StepOf<Kind> = Extract<DashboardStep, { kind: Kind }>;

const post = async (api: Api, path: string, body: object): Promise<boolean> =>
  (await api(path, { method: 'POST', body })).status < 300;

export function silence(api: Api, { member, forS }: StepOf<'silence'>): Promise<boolean> {
  const fromMs = Date.now();
  const draft = { cluster: CLUSTER, member, fromMs, toMs: fromMs + forS * 1000, why: 'Planned work' };
  return post(api, '/api/alerts/silences', draft);
}

export async function acknowledge(api: Api): Promise<boolean> {
  const { status, text } = await api('/api/incidents?state=open');
  const [open] = status === 200 ? IncidentsResponse.parse(JSON.parse(text)).items : [];
  return open !== undefined && post(api, `/api/incidents/${encodeURIComponent(open.id)}/acknowledge`, {});
}

export async function unwatch(api: Api, { project, name }: StepOf<'unwatch'>): Promise<boolean> {
  const body = { instances: [{ project, name }], watched: false };
  return (await api(`/api/clusters/${CLUSTER}/instance-watch`, { method: 'PUT', body })).status < 300;
}

/** Returns null if Rollcall rejects the request. */
export async function planMaintenance(
  api: Api,
  { members }: StepOf<'maintenance'>,
): Promise<MaintenancePlan | null> {
  const { status, text } = await api(`${MAINTENANCE}/plan`, { method: 'POST', body: { members } });
  return status === 200 ? MaintenancePlan.parse(JSON.parse(inTrueTime(text))) : null;
}

/** Returns the ID of the run, or null if Rollcall rejects it. */
export async function startMaintenance(api: Api, { members }: StepOf<'maintenance'>): Promise<string | null> {
  const id = randomUUID();
  return (await post(api, MAINTENANCE, { id, members })) ? id : null;
}

/** Resolves when the run has ended. The operator never overrides a gate. */
export async function attendMaintenance(
  api: Api,
  id: string,
  reboot: (member: string) => Promise<boolean>,
  signal: AbortSignal,
): Promise<void> {
  const send = (command: MaintenanceCommand): Promise<boolean> =>
    post(api, `${MAINTENANCE}/${id}/commands`, command);
  const rebooted = new Set<string>();
  let progress = { position: '', sinceMs: trueNow() };
  let resumes = 0;
  for (;;) {
    await sleep(LOOK_INTERVAL_MS, undefined, { signal });
    const { status, text } = await api(MAINTENANCE);
    if (status !== 200) continue;
    const run = MaintenanceRuns.parse(JSON.parse(text)).runs.find((each) => each.id === id);
    if (run === undefined) throw new Error('an accepted maintenance run is no longer listed');
    if (run.endedAtMs !== null) return;
    const member = run.members.find(({ name }) => name === run.current);
    const position = `${run.state} ${run.current} ${member?.step} ${resumes} ${rebooted.size}`;
    if (position !== progress.position) progress = { position, sinceMs: trueNow() };
    const waitedMs = trueNow() - progress.sinceMs;

    if (waitedMs >= PATIENCE_MS) await send({ command: 'abort' });
    else if (run.state === 'paused') {
      if (waitedMs >= RESUME_AFTER_MS) await send({ command: resumes++ < MAX_RESUMES ? 'resume' : 'abort' });
    } else if (member?.step === 'ready') {
      if (!rebooted.has(member.name)) {
        if (waitedMs >= PATCH_MS && (await reboot(member.name))) rebooted.add(member.name);
      } else if (waitedMs >= RESUME_AFTER_MS) await send({ command: 'continue', member: member.name });
    }
  }
}
