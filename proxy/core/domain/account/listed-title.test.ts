import { expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { listParams } from '../instances/instance-lists.ts';
import { CLUSTER } from '../problems/kind.ts';
import { incidentImpactOf, withImpact } from '../summary/incident-impact.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { MINUTE } from '../testing/snapshots.ts';
import { accountOf } from './account.ts';
import { listedTitleOf } from './listed-title.ts';
import { fromRecord } from './recorded.ts';

const outage = problemInterval('silent', 'h3', 0, 10 * MINUTE);
const workload = problemInterval('workload-down', 'h3', 0, 10 * MINUTE, {
  params: listParams('restarted', ['db']),
});
const missedProbes = [2, 5].flatMap((minute) =>
  ['h1', 'h2']
    .slice(0, minute - 1)
    .map((member) =>
      problemInterval('probe-stale', member, minute * MINUTE, (minute + 1) * MINUTE, { level: 'unknown' }),
    ),
);

function listed(...records: ProblemRecord[]) {
  const impact = incidentImpactOf([], [], accountOf(records.map((each) => fromRecord(each))));
  const times = { startedAtMs: 0, endedAtMs: 10 * MINUTE, acknowledgment: null, currentSeverity: null };
  const incident = withImpact(
    { id: 'a', cluster: 'prod', title: '', severity: 'unknown', ...times },
    impact,
    '',
  );
  return { ...listedTitleOf(incident), pageTitle: incident.pastTitle, cause: incident.row?.cause };
}

it("lists a failed host under the page's title, although probes were missed meanwhile", () => {
  const { title, pageTitle, cause } = listed(outage, workload, ...missedProbes);
  expect(title).toBe(pageTitle);
  expect(title).toMatch(/^h3 failed/);
  expect(cause).toMatch(/^h3 failed/);
});

it('names the host first even if it ran no instances', () => {
  expect(listed(outage, ...missedProbes).title).toMatch(/^h3 was unreachable/);
});

it('names the missed probes if nothing else happened', () => {
  expect(listed(...missedProbes).title).toContain('not probed');
});

it('adds only the events that the title omits', () => {
  const quorum = problemInterval('quorum-lost', CLUSTER, 0, MINUTE, { level: 'critical' });
  expect(listed(outage, workload, quorum).omitted).toEqual(['quorum was lost']);
  expect(listed(outage, workload).omitted).toEqual([]);
});
