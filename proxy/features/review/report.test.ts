import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { accountOfEpisode } from '#core/domain/account/recorded.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { episodesOf } from '#core/domain/summary/episodes.ts';
import { entriesOf } from '#core/domain/testing/activity.ts';
import { change, happened, note, operationEnded, warned } from '#core/domain/testing/history.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import {
  NO_HEARTBEAT,
  instance,
  offline,
  online,
  snapshotOf,
  vitals,
} from '#core/domain/testing/snapshots.ts';
import { span, statusHistoryOf } from '#core/domain/testing/status-history.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { ok } from '#core/util/result.ts';
import type { InstanceSpans } from '#core/wire/instance-history.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { type Findings, investigate } from './findings.ts';
import { chooseRangeChanges } from './range-changes.ts';
import type { Report } from './report-data.ts';
import { incidentReport } from './report.ts';

const MINUTE = 60_000;
const FROM_MS = Date.UTC(2026, 10, 20, 3);
const TO_MS = FROM_MS + 30 * MINUTE;

const well = snapshotOf();
const troubled = snapshotOf({
  members: [online('node-1', ['database-leader', 'database']), online('node-2'), offline('node-3')],
});

const NO_FINDINGS: Findings = {
  episodes: [],
  accounts: [],
  instances: [],
  outages: new Map(),
  preceding: null,
  instanceAccess: 'all',
  hasEvents: true,
};
const RUNNING: Record<string, string[]> = { 'node-1': ['db', 'mail'], 'node-3': ['web'], 'node-4': ['ci'] };

function incident(differs: Partial<Report> = {}): Report {
  return {
    cluster: well.cluster,
    fromMs: FROM_MS,
    toMs: TO_MS,
    zone: 'Europe/Berlin',
    rangeHistory: {
      statusHistory: statusHistoryOf({
        fromMs: FROM_MS,
        toMs: TO_MS,
        nowMs: TO_MS,
        firstMs: FROM_MS - MINUTE,
        members: {
          'node-3': [
            span(FROM_MS - MINUTE),
            span(FROM_MS + 12 * MINUTE, 'Offline', 'silent'),
            span(FROM_MS + 19 * MINUTE),
          ],
        },
        problems: [problemInterval('offline', 'node-3', FROM_MS + 12 * MINUTE, FROM_MS + 19 * MINUTE)],
        blind: [{ fromMs: FROM_MS + 25 * MINUTE, toMs: FROM_MS + 28 * MINUTE, cause: 'not-running' }],
        levels: [{ fromMs: FROM_MS, level: 'ok' }],
      }),
      changes: [
        change(FROM_MS + 12 * MINUTE, { member: 'node-3', note: NO_HEARTBEAT }),
        change(FROM_MS + 28 * MINUTE, {
          kind: 'roles',
          member: 'node-2',
          before: 'database',
          after: '',
          sinceMs: FROM_MS + 25 * MINUTE,
        }),
      ],
      occurrences: [
        operationEnded(FROM_MS + 5 * MINUTE, 400, 'Migrating instance'),
        warned(FROM_MS + 13 * MINUTE, 'began'),
        happened(FROM_MS + 14 * MINUTE),
      ],
      notes: [note(FROM_MS + 12 * MINUTE, FROM_MS + 15 * MINUTE)],
    },
    cut: false,
    start: assess(well, well.observedAtMs),
    end: assess(troubled, troubled.observedAtMs),
    findings: NO_FINDINGS,
    incident: null,
    rollCallIntervalMs: 2000,
    probeIntervalMs: 2000,
    links: [{ label: 'Timeline', url: 'https://board.example/clusters/prod/timeline?from=1&to=2' }],
    madeAtMs: TO_MS,
    ...differs,
  };
}

async function reportOf(
  differs: Partial<Report> = {},
  histories: InstanceSpans['instances'] = [],
): Promise<string> {
  const whole = incident(differs);
  const { fromMs, toMs, rangeHistory } = whole;
  const within = <T extends { atMs: number; kind: string }>(
    items: readonly T[],
    range: { fromMs: number; toMs: number; kinds?: readonly string[] | undefined },
  ) => ({
    ok: true as const,
    value: {
      items: items
        .filter(
          ({ atMs, kind }) =>
            atMs >= range.fromMs && atMs < range.toMs && range.kinds?.includes(kind) !== false,
        )
        .toReversed(),
      next: null,
      unreadable: [],
    },
  });
  const past = {
    view: async (atMs: number) => {
      const members = ['node-1', 'node-3'].map((name) => online(name, undefined, { vitals: vitals() }));
      const moment = { atMs, state: 'recorded' as const, blind: null, firstMs: 0, unreadable: 0 };
      const view = { seq: 0, snapshot: snapshotOf({ members }), changes: [], events: [], flapping: [] };
      return { ok: true as const, value: { view, moment } };
    },
    instances: async (member: string) =>
      ok({ part: well.parts.members, value: (RUNNING[member] ?? []).map((name) => instance(name, member)) }),
    allInstances: async () => ok({ part: well.parts.members, value: [] }),
    spans: async () => ok({ fromMs, toMs, instances: histories, omitted: 0 }),
    transitions: async () => ok({ interruptions: [], members: [] }),
    changes: async (query: Parameters<typeof within>[1]) => within(rangeHistory.changes, query),
    occurrences: async (query: Parameters<typeof within>[1]) => within(rangeHistory.occurrences, query),
  };
  return incidentReport({
    ...whole,
    rangeChanges: chooseRangeChanges(
      entriesOf(rangeHistory.occurrences, rangeHistory.changes).filter(({ kind }) => kind !== 'routine'),
    ),
    findings: await investigate(past, rangeHistory.statusHistory, { fromMs, toMs }, TO_MS, null),
  });
}

it('renders the full incident report as Markdown', async () => {
  expect(await reportOf()).toBe(
    `# prod: 2026-11-20 04:00 to 2026-11-20 04:30 Europe/Berlin

**node-3 was offline for 7 min**. node-3 was offline from 04:12:00 CET on 20 Nov 2026 to 04:19:00. web was last seen running on node-3. The state of the instances on node-3 during the outage is unknown; there is no data for 3 min (Rollcall was stopped).

- Cluster: prod, LXD 6.1
- From: 2026-11-20 03:00:00 UTC (2026-11-20 04:00:00 +01:00)
- To: 2026-11-20 03:30:00 UTC (2026-11-20 04:30:00 +01:00), 30 min later
- Time zone: UTC, and Europe/Berlin

## Problems

| Description | Severity | Start | End | Duration |
| --- | --- | --- | --- | --- |
| node-3 was offline | degraded | 2026-11-20 03:12:00 UTC (2026-11-20 04:12:00 +01:00) | 2026-11-20 03:19:00 UTC (2026-11-20 04:19:00 +01:00) | 7 min |

## Other activity

- no data for 3 min: Rollcall was stopped

Details:

- 1 operation failed: Migrating instance
- node-2: is no longer database voter
- 1 warning began: Offline cluster member
- 1 lifecycle event
- 1 note

## Affected instances

| Instance | Member | Impact | Downtime |
| --- | --- | --- | --- |
| web | node-3 | Last seen running; state unknown while the member was down | unknown |

## Changes

| UTC | Europe/Berlin | Member | Change | Details |
| --- | --- | --- | --- | --- |
| 2026-11-20 03:05:00 | 2026-11-20 04:05:00 +01:00 | node-1 | The move of web-1 failed |  |
| 2026-11-20 03:12:00 | 2026-11-20 04:12:00 +01:00 | node-3 | Online → Offline | Last heartbeat 2026-11-23 03:07:46 UTC (2026-11-23 04:07:46 +01:00) |
| 2026-11-20 03:25:00 | 2026-11-20 04:25:00 +01:00 | cluster | no data for 3 min | Rollcall was stopped |
| 2026-11-20 03:28:00 | 2026-11-20 04:28:00 +01:00 | node-2 | is no longer database voter | detected at this time; occurred after 2026-11-20 03:25:00 UTC |

## Notes

2026-11-20 03:12:00 UTC (2026-11-20 04:12:00 +01:00) to 2026-11-20 03:15:00 UTC (2026-11-20 04:15:00 +01:00):

> Somebody pulled the wrong cable.

## Status at start and end

| UTC | Europe/Berlin | Cluster status | Description |
| --- | --- | --- | --- |
| 2026-11-20 03:00:00 | 2026-11-20 04:00:00 +01:00 | ok | VERDICT-START |
| 2026-11-20 03:30:00 | 2026-11-20 04:30:00 +01:00 | degraded | VERDICT-END |

## Availability

The database was available for 100% of the time with a known status. There is no data for 3 min (10.00%) of 30 min.

| Member | Reachable while observed | No data for | Reported online |
| --- | --- | --- | --- |
| node-3 | 74.07% | 3 min (10.00%) | 74.07% |

## Data collection

- Rollcall read the cluster's member list every 2 s, and probed each member every 2 s. Times are from the clock of the Rollcall host.
- The history begins at 2026-11-20 02:59:00 UTC (2026-11-20 03:59:00 +01:00).
- [Timeline](<https://board.example/clusters/prod/timeline?from=1&to=2>)
- Generated at 2026-11-20 03:30:00 UTC (2026-11-20 04:30:00 +01:00).
`
      .replace('VERDICT-START', said(well))
      .replace('VERDICT-END', said(troubled)),
  );
});

const said = (snapshot: typeof well): string => {
  const { sentence, quorum } = assess(snapshot, snapshot.observedAtMs);
  return `${sentence} ${quorum.sentence}`;
};

describe('operator actions', () => {
  const acted = (verb: string, from: number, to: number, differs: object = {}): Occurrence => ({
    id: to,
    atMs: FROM_MS + to * MINUTE,
    member: 'node-3',
    kind: 'action',
    action: {
      id: verb,
      verb,
      what: 'node-3',
      by: 'ana',
      startedAtMs: FROM_MS + from * MINUTE,
      state: 'done',
      message: null,
      instances: null,
      ...differs,
    },
  });
  const paragraphOf = async (occurrences: Occurrence[], differs: Partial<Report> = {}): Promise<string> => {
    const whole = incident(differs);
    const report = await incidentReport({ ...whole, rangeHistory: { ...whole.rangeHistory, occurrences } });
    return report.split('\n\n')[1]?.replace(/^No outage was recorded\. | There is no data for .*/g, '') ?? '';
  };

  it('are described with time, user and affected instances', async () => {
    const evacuated = acted('evacuate', 5, 7, {
      instances: { moved: 5, stopped: 2, started: 0 },
      stopped: ['db-1', 'mail'],
    });
    const restored = acted('restore', 20, 21, { instances: { moved: 5, stopped: 0, started: 2 } });
    expect(await paragraphOf([evacuated, restored])).toBe(
      'From 04:05:00 CET on 20 Nov 2026 to 04:07:00, ana evacuated node-3: 5 instances moved, 2 stopped (db-1 and mail). ' +
        'From 04:20:00 to 04:21:00, ana restored node-3: 5 instances moved back, 2 started.',
    );
  });

  it('include the failure reason', async () => {
    const failed = acted('evacuate', 5, 5, {
      by: null,
      state: 'failed',
      message: 'node-3 went down before the operation completed.',
      instances: { moved: 0, stopped: 3, started: 0 },
      stopped: ['db-1', 'mail'],
    });
    expect(await paragraphOf([failed], { fromMs: FROM_MS - 1440 * MINUTE })).toBe(
      'At 04:05:00 CET on 20 Nov 2026, an operator tried to evacuate node-3, which failed after 3 instances stopped ' +
        '(db-1, mail and 1 other). Reason: "node-3 went down before the operation completed."',
    );
  });
});

describe('a report', () => {
  it('has one column of times in UTC', async () => {
    const report = await incidentReport(incident({ zone: 'UTC' }));
    expect(report).toContain('- Time zone: UTC\n');
    expect(report).toContain('| UTC | Member | Change | Details |');
  });

  it('discloses missing data, omitted entries and demo data', async () => {
    const empty = statusHistoryOf({ fromMs: FROM_MS, toMs: TO_MS, nowMs: TO_MS, firstMs: null });
    const report = await incidentReport(
      incident({
        rangeHistory: { statusHistory: empty, changes: [change(FROM_MS)], occurrences: [], notes: [] },
        cut: true,
        start: null,
        end: null,
        cluster: { ...well.cluster, demo: true, product: 'incus', serverVersion: null },
      }),
    );
    expect(report).toContain('| none | no data: the history starts later |');
    expect(report).toContain('- no data for 30 min: the history starts later');
    expect(report).toContain('There is no data from this cluster.');
    expect(report).toContain('**The oldest changes are omitted');
    expect(report).toContain('**This cluster is simulated. None of its data is real.**');
    expect(report).toContain('- Cluster: prod, Incus\n');
    expect(report).not.toContain('## Notes');
  });

  it('states that nothing happened in an uneventful range', async () => {
    const quiet = statusHistoryOf({ fromMs: FROM_MS, toMs: TO_MS, nowMs: TO_MS, firstMs: 0 });
    const rangeHistory = { statusHistory: quiet, changes: [], occurrences: [], notes: [] };
    const report = await incidentReport(incident({ rangeHistory }));
    expect(report).toContain('Nothing happened, and no data is missing.');
    expect(report).toContain('## Changes\n\nNone.');
  });

  it('gives no status for a time in the future', async () => {
    const unfinished = await incidentReport(incident({ toMs: TO_MS + 30 * MINUTE }));
    expect(unfinished).toContain('| 2026-11-20 04:30:00 +01:00 | degraded |');
    const statusHistory = statusHistoryOf({ fromMs: FROM_MS, toMs: TO_MS, nowMs: FROM_MS - 1, firstMs: 0 });
    const rangeHistory = { statusHistory, changes: [], occurrences: [], notes: [] };
    const future = await incidentReport(incident({ rangeHistory, madeAtMs: FROM_MS - 1 }));
    expect(future).not.toMatch(/Status at start|no data is missing/);
  });

  it('gives no availability if the status was never known', async () => {
    const { rangeHistory } = incident();
    const statusHistory = statusHistoryOf({
      ...rangeHistory.statusHistory,
      levels: [{ fromMs: FROM_MS, level: 'unknown' }],
    });
    const report = await incidentReport(incident({ rangeHistory: { ...rangeHistory, statusHistory } }));
    expect(report).toContain('## Availability\n\nThe status was unknown for 27 min.');
  });

  it('does not call the editor of a note its author', async () => {
    const notes = [1, 2].map((revision) => note(FROM_MS, null, { revision, author: `user${revision}` }));
    const report = await incidentReport(incident({ rangeHistory: { ...incident().rangeHistory, notes } }));
    expect(report).toMatch(/\), by user1:.*\), last edited by user2:/s);
  });
});

describe('the first paragraph', () => {
  const at = (minutes: number, seconds = 0): number => FROM_MS + minutes * MINUTE + seconds * 1000;
  const reportWith = (
    problems: ProblemRecord[],
    differs: Partial<Report> = {},
    changes = [change(0)],
    histories: InstanceSpans['instances'] = [],
  ) => {
    const statusHistory = statusHistoryOf({ nowMs: TO_MS, toMs: TO_MS, firstMs: 0, problems });
    return reportOf(
      {
        rangeHistory: { statusHistory, changes, occurrences: [], notes: [] },
        zone: 'UTC',
        ...differs,
      },
      histories,
    );
  };
  const first = async (...args: Parameters<typeof reportWith>) =>
    (await reportWith(...args)).split('\n\n')[1];

  const lost = [
    problemInterval('offline', 'node-1', at(12), at(13, 25)),
    problemInterval('offline', 'node-3', at(12, 2), at(13, 25)),
    problemInterval('quorum-lost', CLUSTER, at(12, 5), at(13, 25), { level: 'critical' }),
    problemInterval('offline', 'node-4', at(20), at(28)),
  ];
  const signs = [
    change(at(11), { kind: 'version', member: 'node-1', before: '6.1', after: '6.2' }),
    change(at(11, 20), { kind: 'config', member: 'node-1', before: '', after: 'a=1' }),
    change(at(11, 30), { kind: 'version', member: 'node-2', before: '6.1', after: '6.2' }),
  ];
  const QUORUM =
    '**Quorum was lost for 1 min 20 s**. node-1 and node-3 stopped responding between 03:12:00 UTC on 20 Nov 2026 and 03:12:02 ' +
    'and were back at 03:13:25. Shortly before, node-1 changed (version 6.1 → 6.2). Quorum was lost for 1 min 20 s. ' +
    'db, mail and web were last seen running on node-1 and node-3. ' +
    'The state of the instances on node-1 and node-3 during the outage is unknown.';

  it('leads with the most severe incident, then names the others', async () => {
    expect(await first(lost, {}, signs)).toBe(
      `${QUORUM} This range has 1 more period with a problem. **node-4 was offline for 8 min**, from 03:20:00.`,
    );
  });

  it('describes the whole incident for any range within it', async () => {
    expect(await first(lost, { fromMs: at(12), toMs: at(13, 25) }, signs)).toBe(QUORUM);
    expect(await first(lost, { fromMs: at(12, 30), toMs: at(13) }, signs)).toBe(
      `This report covers only part of the incident. The whole incident: ${QUORUM}`,
    );
  });

  it('credits a cut incident only with its own downtime', async () => {
    const outages = [
      ['db', at(1), at(11)],
      ['web', at(20), at(23)],
    ] as const;
    const cutReport = async (count: number) => {
      const problems = outages
        .slice(0, count)
        .map(([name, ...times]) =>
          problemInterval('instance-stopped', { kind: 'instance', name, member: 'node-1' }, ...times),
        );
      const histories = outages.slice(0, count).map(([name, fromMs, toMs]) => ({
        project: 'default',
        name,
        formerNames: [],
        spans: [
          {
            fromMs,
            toMs,
            state: 'observed',
            status: 'Stopped',
            member: 'node-1',
            condition: 'down',
            downtime: { startedAtMs: fromMs, endedAtMs: toMs, witnessed: true },
          } as const,
        ],
      }));
      return first(problems, { fromMs: at(10) }, [], histories);
    };
    expect(await cutReport(1)).toContain('Within this range, 1 instance was down for 1 min.');
    expect(await cutReport(2)).toMatch(
      /^This report covers only part of the incident\. The whole incident: /,
    );
  });

  it('leads with a total outage rather than the short quorum loss at its end', async () => {
    const problems = [
      problemInterval('unreachable', CLUSTER, at(1), at(1, 18), { level: 'unknown' }),
      problemInterval('quorum-lost', CLUSTER, at(1, 18), at(1, 20), { level: 'critical' }),
    ];
    expect(await first(problems)).toMatch(/^\*\*The cluster was unreachable for 18 s.+ ended at 03:01:20/);
  });

  it('leads with a new outage rather than an old one', async () => {
    const problems = [
      problemInterval('offline', 'node-9', 0, null),
      problemInterval('silent', 'node-3', at(3), at(4)),
    ];
    expect(await first(problems)).toMatch(/^\*\*node-3 was unreachable for 1 min.+node-9 is offline/);
  });

  it('lists planned work separately, however long it took', async () => {
    const work = problemInterval('down-for-maintenance', 'node-1', at(1), at(20), {
      level: 'notice',
      planned: true,
    });
    expect(await first([work])).toBe('No outage was recorded. There was planned work on node-1.');
    expect(await reportWith([work, problemInterval('silent', 'node-3', at(3), at(4))])).toMatch(
      /\n\*\*node-3 was unreachable for 1 min.+## Planned work[^#]+node-1 was down for maintenance/s,
    );
  });

  it('gives an unobserved end as a bound', async () => {
    const end = { afterMs: at(2), atMs: at(21), outcome: 'recovered' } as const;
    expect(await first([problemInterval('offline', 'node-3', at(1), null, { end })])).toMatch(
      /for 1 min to 20 min\*\*.+ to 03:21:00 at the latest/,
    );
    expect(
      await first([
        problemInterval('offline', 'node-3', at(1), null, { state: 'unobserved', lastPresentAtMs: at(2) }),
      ]),
    ).toMatch(/node-3 was offline when last observed\*\*.+ still open/);
  });

  it('names the instances that a forced removal lost', async () => {
    const text = await first([
      problemInterval('offline', 'node-1', at(1), null, { end: { atMs: at(2), outcome: 'removed' } }),
    ]);
    expect(text).toContain('db and mail were lost');
    expect(text).toContain('node-1 was removed by force at 03:02:00, together with db and mail.');
    expect(text).not.toContain('back');
  });

  it.each([
    [{ hostRebooted: false, keptRunning: ['web'] }, 'to 03:02:00. web kept running.'],
    [
      { hostRebooted: true, restarted: ['web'] },
      '1 min later, after a reboot. web was down for up to 2 min.',
    ],
  ])('states the recorded impact %j', async (params, impact) => {
    const outage = problemInterval('offline', 'node-3', at(1), at(2));
    const text = await first([
      outage,
      problemInterval('workload-down', 'node-3', at(1), at(3), { causedBy: outage.key, params }),
    ]);
    expect(text).toContain(impact);
    expect(text).not.toContain('unknown');
  });

  it('states the impact of a total outage, also beyond the capped names', async () => {
    const outage = problemInterval('unreachable', CLUSTER, at(1), at(2), { level: 'unknown' });
    const params = { restarted: ['db'], restartedCount: 2 };
    const workload = problemInterval('workload-down', 'node-1', at(1), at(3), {
      causedBy: outage.key,
      params,
    });
    expect(await first([outage, workload])).toMatch(
      /^\*\*The cluster failed, and db and 1 other were down for up to 2 min/,
    );
  });

  it('leads with the longest outage of an instance, not with its member', async () => {
    const outage = problemInterval('offline', 'node-3', at(1), at(2, 14));
    const params = { restarted: ['db'], healed: ['web'], healedOn: ['node-1'], healedAfterMs: 38_000 };
    const text = await first([
      outage,
      problemInterval('workload-down', 'node-3', at(1), at(14), { causedBy: outage.key, params }),
      problemInterval('healed', 'node-3', at(1, 36), at(13, 50), {
        causedBy: outage.key,
        params: { by: 'ana' },
      }),
    ]);
    expect(text).toMatch(/^\*\*node-3 failed, and db and web were down for up to 13 min/);
    expect(text).toMatch(
      /web on node-1 after 38 s.* ana restored node-3, and the incident ended at 03:14:00/,
    );
    expect([text?.match(/UTC/g), text?.match(/Nov/g)].map((found) => found?.length)).toEqual([1, 1]);
  });

  it('reports a pool outage with its dependent instances', async () => {
    const pool = problemInterval(
      'pool-unavailable',
      { kind: 'pool', name: 'data', member: 'node-2' },
      at(5),
      at(9),
    );
    const start = change(at(5, 2), {
      kind: 'pool',
      member: 'node-2',
      before: 'data',
      after: 'unavailable',
      note: 'db-1 depends on it.',
    });
    const report = await reportWith([pool], {}, [start]);
    expect(report).toContain('**Storage pool data on node-2 was unavailable for 4 min**');
    expect(report).toContain('| storage pool data is unavailable | db-1 depends on it. |');
  });

  it('reports an unwatched instance that stopped before the range', async () => {
    const subject = { kind: 'instance', project: 'shop', name: 'db-1', member: 'node-2' } as const;
    expect(
      await first([problemInterval('instance-stopped', subject, at(-1), null, { level: 'notice' })]),
    ).toMatch(/^Instance shop\/db-1 .+ for at least 31 min, from 02:59:00 UTC on 20 Nov 2026\.$/);
  });

  it('claims nothing about a range without data', async () => {
    expect(await reportOf({ fromMs: at(26), toMs: at(27) })).toContain(
      'Berlin\n\nNo data for this time range.',
    );
  });
});

/** Reduces a document to its structure: the prefix and cell count of each line. */
const formOf = (markdown: string): string[] =>
  markdown.split(/[\n\r\u2028\u2029\u0085]/).map((line) => {
    const cells = line.split('|').length;
    const start = /^(?:#+ |- |> ?|\| |\*\*)?/.exec(line)?.[0] ?? '';
    return line === '' ? '' : `${start}${cells}`;
  });

it('keeps its Markdown structure for any text from a cluster', async () => {
  const NASTY = [
    '|',
    '\\|',
    '\n',
    '\r\n## ',
    '`',
    '```',
    '<script>alert(1)</script>',
    '<!--',
    '\u202e',
    '\u2028',
    '\u0085',
    '](https://evil.example)',
    '- ',
    '# ',
    '> ',
    '=cmd()',
    '&#10;',
    'é',
    'x',
  ];
  const hostile = fc
    .array(fc.constantFrom(...NASTY), { minLength: 1, maxLength: 6 })
    .map((parts) => parts.join(''));
  const of = (text: string): Promise<string> => {
    const { rangeHistory } = incident();
    const { statusHistory } = rangeHistory;
    const problems = [problemInterval('offline', text, FROM_MS, TO_MS)];
    return incidentReport(
      incident({
        cluster: { ...well.cluster, name: text, serverVersion: text },
        start: { ...assess(well, well.observedAtMs), sentence: text },
        findings: {
          ...NO_FINDINGS,
          episodes: episodesOf(problems, [], FROM_MS, TO_MS),
          instances: [{ project: text, name: text, member: text, effect: 'dependent' }],
          accounts: episodesOf(problems, [], FROM_MS, TO_MS).map((each) =>
            accountOfEpisode(each, problems, []),
          ),
          preceding: text,
        },
        links: [{ label: text, url: `https://board.example/clusters/${text}` }],
        rangeHistory: {
          ...rangeHistory,
          statusHistory: {
            ...statusHistory,
            problems,
            members: { [`m${text}`]: statusHistory.members['node-3'] ?? [] },
          },
          changes: rangeHistory.changes.map((one) => ({
            ...one,
            member: text,
            before: text,
            after: text,
            note: text,
          })),
          occurrences: [
            ...rangeHistory.occurrences.map((one) => ({ ...one, member: text })),
            operationEnded(FROM_MS + 5, 400, text),
          ],
          notes: rangeHistory.notes.map((one) => ({ ...one, author: text })),
        },
      }),
    );
  };
  const form = formOf(await of('x'));
  await fc.assert(
    fc.property(hostile, async (text) => {
      const report = await of(text);
      expect(formOf(report)).toEqual(form);
      expect(report).not.toMatch(/<(?!https:)|[\u202a-\u202e]|```/);
    }),
  );
});
