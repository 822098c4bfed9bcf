import { expect, it } from 'vitest';
import { incidentOf } from '../../../../testing/incidents.ts';
import { renderLinks } from '../../../../testing/render-component.tsx';
import { MomentLinks } from './MomentLinks.tsx';

const at = (minute: number): number => Date.UTC(2026, 10, 20, 3, minute);

it('opens the dashboard at the moments of the review, not at the start and end of the incident', () => {
  const links = renderLinks(
    <MomentLinks
      incident={incidentOf('a1', at(11), at(13))}
      moments={{ beforeAtMs: at(10), duringAtMs: at(12), afterAtMs: at(14) }}
      bounds={{ fromMs: at(0), toMs: at(20) }}
    />,
  );
  expect(links.slice(0, 3)).toEqual(
    [10, 12, 14].map((minute) => `/clusters/prod?at=2026-11-20T03:${minute}:00Z`),
  );
});
