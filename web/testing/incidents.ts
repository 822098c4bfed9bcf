import type { Incident } from '~wire/incident.ts';

export const incidentOf = (id: string, startedAtMs: number, endedAtMs: number | null): Incident => ({
  id,
  cluster: 'prod',
  title: 'node-2 is offline',
  severity: 'degraded',
  currentSeverity: endedAtMs === null ? 'degraded' : null,
  startedAtMs,
  endedAtMs,
  acknowledgment: null,
  problems: [],
  history: [],
});
