import { expect, it } from 'vitest';
import { MINUTE, NOW_MS } from '~domain/testing/snapshots.ts';
import { incidentOf } from '#web/testing/incidents.ts';
import { renderText } from '#web/testing/render-component.tsx';
import { IncidentHeader } from './IncidentHeader.tsx';

it.each([
  ['critical', 'Open, critical ·'],
  ['degraded', 'Open, degraded, was critical ·'],
] as const)('leads with the current severity of a critical incident: %s', (currentSeverity, text) => {
  const incident = {
    ...incidentOf('a1', NOW_MS - MINUTE, null),
    severity: 'critical',
    currentSeverity,
  } as const;
  const props = { incident, review: undefined, summary: undefined, nowMs: NOW_MS, isStale: false };
  expect(renderText(<IncidentHeader {...props} />)).toContain(text);
});
