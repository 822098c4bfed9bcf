/** Reads what Rollcall shows during a run. */

import type { ClusterResponse } from '#core/wire/api.ts';
import type { BriefingItem } from '#core/wire/briefing.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { MaintenanceRun } from '#core/wire/maintenance-run.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import { type Api, CLUSTER, type PageClaims, type ReadPage } from '../checker.ts';
import { inTrueTime, wallClock } from '../clock.ts';

export const CLUSTER_PATH = `/api/clusters/${CLUSTER}`;

export type View = {
  atMs: number;
  /** The same moment on Rollcall's clock. All other times are true times. */
  wallAtMs: number;
  snapshot: ClusterSnapshot;
  verdict: Verdict;
  briefing: BriefingItem[];
  page: PageClaims;
  /** The verdict without its wording and times. */
  digest: string;
  metrics?: string;
  /** The instance list, read together with the metrics. */
  instances?: Instance[];
  run?: MaintenanceRun;
};

/** Keeps the times of Rollcall's clock. */
export async function readAsStated(api: Api, path: string): Promise<string> {
  const { status, text } = await api(path);
  if (status !== 200) throw new Error(`GET ${path} returned ${status}: ${text}`);
  return text;
}

export const read = async (api: Api, path: string): Promise<string> =>
  inTrueTime(await readAsStated(api, path));

export function digestOf({ level, reasons }: Verdict): string {
  const problems = reasons
    .filter((reason) => reason.level !== 'notice')
    .map(({ code, members, subjects = [] }) => {
      const names = [...subjects.map(({ name }) => name), ...members];
      return `${code}(${names.toSorted().join(',')})`;
    });
  return [level, ...problems.toSorted()].join(' ');
}

export const isSameState = (a: View, b: View | undefined): boolean =>
  a.digest === b?.digest &&
  a.verdict.quorum.headroom === b.verdict.quorum.headroom &&
  a.snapshot.incident?.id === b.snapshot.incident?.id &&
  a.snapshot.watchedSinceMs === b.snapshot.watchedSinceMs;

/** To save CPU, responses are not validated, and the metrics and the run are read once per change. */
export async function readView(
  api: Api,
  readPage: ReadPage,
  atMs: number,
  earlier: readonly View[],
): Promise<View> {
  const { snapshot, verdict, briefing = [] }: ClusterResponse = JSON.parse(await read(api, CLUSTER_PATH));
  const view: View = {
    atMs,
    wallAtMs: atMs + wallClock.aheadMs,
    snapshot,
    verdict,
    briefing,
    page: readPage({ snapshot, verdict }, atMs),
    digest: digestOf(verdict),
  };
  const previous = earlier.at(-1);
  if (isSameState(view, previous) && !isSameState(view, earlier.at(-2))) {
    view.metrics = await read(api, '/metrics');
    view.instances = JSON.parse(await read(api, `${CLUSTER_PATH}/instances`)).value ?? [];
  }
  const run = snapshot.maintenanceRun;
  if (run !== undefined && run.step !== previous?.snapshot.maintenanceRun?.step)
    view.run = JSON.parse(await read(api, `${CLUSTER_PATH}/maintenance/${run.id}`));
  return view;
}

/** Returns the values of the series that have all the given labels. */
export const valuesOf = (metrics: string, name: string, labels: Record<string, string> = {}): number[] =>
  (metrics.match(new RegExp(`^${name}\\{.*`, 'gm')) ?? [])
    .filter((line) => Object.entries(labels).every(([key, value]) => line.includes(`${key}="${value}"`)))
    .map((line) => Number(line.slice(line.lastIndexOf(' '))));

/** Names the data that is failing, outdated or older than three of its intervals. */
export function staleParts({ atMs, snapshot }: View): string[] {
  const { parts, rings, members, rollCallIntervalMs, probeIntervalMs } = snapshot;
  const isOld = (observedAtMs: number | null, everyMs: number): boolean =>
    atMs - (observedAtMs ?? 0) > 3 * everyMs;
  const failing = Object.entries({ ...parts, ...rings }).filter(([, { status }]) => status === 'failed');
  const old = Object.entries({ ...rings, members: { ...parts.members, everyMs: rollCallIntervalMs } }).filter(
    ([name, part]) => name !== 'events' && part.status === 'ok' && isOld(part.observedAtMs, part.everyMs),
  );
  return [
    ...[...failing, ...old].map(([name]) => name),
    ...members.filter(({ probe }) => isOld(probe.observedAtMs, probeIntervalMs)).map((m) => m.server_name),
    ...(rings.instances.outdated ? ['instances'] : []),
  ];
}
