/** Starts Rollcall on a site with a month of history, and gives it an incident and a note to show. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { CLUSTER_KEY, type RollcallActor, startConfigured } from '../actors/rollcall.ts';
import {
  SITE_INSTANCE,
  SITE_MEMBER,
  type Site,
  type SiteSize,
  runJobs,
  startSite,
} from '../actors/simulated-site.ts';
import { writeUsageMonth } from '../actors/usage-history.ts';
import type { Scope } from '../harness/scope.ts';

export const CHECKOUT = join(import.meta.dirname, '../..');
const PAST_JOBS: Readonly<Record<SiteSize, number>> = { small: 0, large: 30_000 };
const INCIDENT_DEADLINE_MS = 10 * MINUTE_MS;

export type Target = {
  site: Site;
  rollcall: RollcallActor;
  dataDir: string;
  /** The last second of the written month. */
  monthEndMs: number;
  /** A time that Rollcall itself has recorded, so that every kind of record exists. */
  pastMs: number;
  /** The values of placeholders in paths, by name, or by the preceding segment and the name. */
  names: Readonly<Record<string, string>>;
};

const Identified = z.object({ id: z.union([z.string(), z.number()]) });

export async function readJson(url: string, init?: RequestInit): Promise<unknown> {
  const response = await fetch(url, init);
  if (!response.ok) throw new Error(`${url}: ${await response.text()}`);
  return response.json();
}

async function waitForIncident(url: string, state: 'open' | 'resolved'): Promise<string> {
  const deadlineAtMs = Date.now() + INCIDENT_DEADLINE_MS;
  while (Date.now() < deadlineAtMs) {
    const list = await readJson(`${url}/api/incidents?cluster=${CLUSTER_KEY}&state=${state}`);
    const [latest] = z.object({ items: z.array(Identified) }).parse(list).items;
    if (latest !== undefined) return String(latest.id);
    await sleep(SECOND_MS);
  }
  throw new Error(`timed out waiting for an incident to be ${state}`);
}

/** Returns the ID of the resolved incident. */
export async function failRack(
  { main: { control }, rack }: Site,
  url: string,
  meanwhile?: () => Promise<unknown>,
): Promise<string> {
  await Promise.all(rack.map((member) => control.cutPower(member)));
  await waitForIncident(url, 'open');
  await meanwhile?.();
  await Promise.all(rack.map((member) => control.start(member)));
  return waitForIncident(url, 'resolved');
}

async function addNote(url: string): Promise<string> {
  const note = await readJson(`${url}/api/clusters/${CLUSTER_KEY}/notes`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-rollcall': '1' },
    body: JSON.stringify({ fromMs: Date.now() - MINUTE_MS, toMs: null, text: 'The rack lost power.' }),
  });
  return String(Identified.parse(note).id);
}

export async function startTarget(
  scope: Scope,
  size: SiteSize,
  progress: (text: string) => void,
): Promise<Target> {
  const site = await startSite(scope, size);
  const dataDir = await scope.directory();
  const endMs = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
  progress('writing the month');
  await writeUsageMonth(dataDir, site.main, endMs, PAST_JOBS[size]);
  await writeFile(join(dataDir, 'rollcall.yaml'), site.config, { mode: 0o600 });
  if (size === 'large') await runJobs(scope, site.main);
  const rollcall = await startConfigured(scope, { checkout: CHECKOUT, dataDir });
  const note = await addNote(rollcall.url);
  progress('recording the failure of a rack');
  const names = {
    cluster: CLUSTER_KEY,
    member: SITE_MEMBER,
    project: SITE_INSTANCE.project,
    instance: SITE_INSTANCE.name,
    page: 'configuration',
    'incidents/id': await failRack(site, rollcall.url),
    'notes/id': note,
  };
  return { site, rollcall, dataDir, monthEndMs: endMs - SECOND_MS, pastMs: Date.now(), names };
}
