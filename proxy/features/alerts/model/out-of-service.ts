import type { Silence } from '#core/wire/alerts.ts';
import type { Incident } from '#core/wire/incident.ts';
import type { OutOfServiceMembers } from '#core/wire/maintenance.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { activeSilences } from './silences.ts';

/** A silence of the whole cluster takes no member out of service, because it does not show that an absence is intended. */
export function findOutOfService(
  { cluster, members }: ClusterSnapshot,
  silences: readonly Silence[],
  incident: Incident | undefined,
  nowMs: number,
): OutOfServiceMembers | undefined {
  const silenced = new Set(activeSilences(silences, cluster.key, nowMs).map(({ member }) => member));
  const names = members.flatMap(({ server_name: name, status }) =>
    status === 'Evacuated' && silenced.has(name) ? name : [],
  );
  if (names.length === 0) return undefined;
  const explainIncident =
    incident?.problems.every(
      ({ endedAtMs, subject }) => endedAtMs !== null || names.includes(subject.member ?? ''),
    ) ?? false;
  return { names, explainIncident };
}
