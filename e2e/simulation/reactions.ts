/** An operator who watches the dashboard and acts on each new problem within seconds. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterResponse } from '#core/wire/api.ts';
import type { Reason } from '#core/wire/verdict.ts';
import { type Api, CLUSTER } from './checker.ts';
import type { ClusterStep, ReactionStep } from './scenario.ts';
import type { TestedCluster, Truth } from './truth.ts';

const POWER_CYCLE_S = 8;

function remediesFor({ code, members, subjects = [] }: Reason, { instances }: Truth): ClusterStep[] {
  if (code === 'offline')
    return members.map((name) => ({ kind: 'power-loss', members: [name], forS: POWER_CYCLE_S }));
  if (code === 'healed' || code === 'evacuation-incomplete')
    return members.map((member) => ({ kind: 'restore', member }));
  return instances
    .filter(({ name }) => subjects.some((subject) => subject.kind === 'instance' && subject.name === name))
    .map(({ id }) => ({ kind: 'start', instance: id }));
}

/** Applies each remedy once. `act` returns false if the remedy is not possible yet. */
export async function react(
  { everyS, looks }: ReactionStep,
  { api, cluster, signal }: { api: Api; cluster: TestedCluster; signal: AbortSignal },
  act: (step: ClusterStep) => Promise<boolean>,
): Promise<void> {
  const applied = new Set<string>();
  for (let look = 0; look < looks; look++) {
    await sleep(everyS * 1000, undefined, { signal });
    const { status, text } = await api(`/api/clusters/${CLUSTER}`);
    if (status !== 200) continue;
    const { verdict }: ClusterResponse = JSON.parse(text);
    for (const remedy of verdict.reasons.flatMap((reason) => remediesFor(reason, cluster.truth()))) {
      const key = JSON.stringify(remedy);
      if (!applied.has(key) && (await act(remedy))) applied.add(key);
    }
  }
}
