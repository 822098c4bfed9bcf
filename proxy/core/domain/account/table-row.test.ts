import { expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { listParams } from '../instances/instance-lists.ts';
import { incidentImpactOf } from '../summary/incident-impact.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { MINUTE } from '../testing/snapshots.ts';
import { accountOf } from './account.ts';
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

function titles(...records: ProblemRecord[]) {
  const { row, pastTitle } = incidentImpactOf([], [], accountOf(records.map((each) => fromRecord(each))));
  return { list: row?.cause, page: pastTitle };
}

it.each([
  ['with instances', [outage, workload], /^h3 failed/],
  ['without instances', [outage], /^h3 was unreachable/],
])('lists a failed host %s as its page does, although probes were missed meanwhile', (_, records, start) => {
  const { list, page } = titles(...records, ...missedProbes);
  expect(list).toMatch(start);
  expect(page).toMatch(start);
});

it('names the missed probes if nothing else happened', () => {
  expect(titles(...missedProbes).list).toContain('not probed');
});

it('leaves the length and the instances to their own columns', () => {
  expect(titles(outage, workload).list).toBe('h3 failed');
});
