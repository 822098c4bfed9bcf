import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assess } from '../../domain/assess.ts';
import { openProblemChanges } from '../../domain/problem-periods.ts';
import { ok } from '../../result.ts';
import { type Findings, investigate } from './findings.ts';
import { type Report, incidentReport } from './report.ts';
import { change, happened, note, operationEnded, warned } from '../../domain/testing/history.ts';
import {
  NO_HEARTBEAT,
  instance,
  offline,
  online,
  snapshotOf,
  vitals,
} from '../../domain/testing/snapshots.ts';
import { span, statusHistoryOf } from '../../domain/testing/status-history.ts';
import type { RangeHistory } from '../../domain/summary.ts';
import type { Occurrence } from '../../wire/occurrence.ts';
import type { StatusHistory } from '../../wire/series.ts';

const MINUTE = 60_000;
const FROM_MS = Date.UTC(2026, 10, 20, 3);
const TO_MS = FROM_MS + 30 * MINUTE;

const well = snapshotOf();
const troubled = snapshotOf({
  members: [online('node-1', ['database-leader', 'database']), online('node-2'), offline('node-3')],
});

const NO_FINDINGS: Findings = {
  downtimes: { outage: [], alreadyDown: [], separate: [] },
  impacts: [],
  instances: [],
  preceding: null,
  restarts: [],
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
    happenings: {
      trails: statusHistoryOf({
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
    outage: null,
    findings: NO_FINDINGS,
    incident: null,
    rollCallIntervalMs: 2000,
    probeIntervalMs: 2000,
    links: [{ label: 'Timeline', url: 'https://board.example/clusters/prod/timeline?from=1&to=2' }],
    madeAtMs: TO_MS,
    ...differs,
  };
}

/** Renders the report, deriving the outage from the incident's status history, changes and operations. */
async function reportOf(differs: Partial<Report> = {}): Promise<string> {
  const whole = incident(differs);
  const { fromMs, toMs, happenings } = whole;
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
    trails: async (startMs: number, endMs: number) => ({
      ok: true as const,
      value: { ...happenings.trails, fromMs: startMs, toMs: endMs },
    }),
    view: async (atMs: number) => {
      const members = ['node-1', 'node-3'].map((name) => online(name, undefined, { vitals: vitals() }));
      const moment = { atMs, state: 'recorded' as const, blind: null, firstMs: 0, unreadable: 0 };
      const view = { seq: 0, snapshot: snapshotOf({ members }), changes: [], events: [], flapping: [] };
      return { ok: true as const, value: { view, moment } };
    },
    instances: async (member: string) =>
      ok({ part: well.parts.members, value: (RUNNING[member] ?? []).map((name) => instance(name, member)) }),
    changes: async (query: Parameters<typeof within>[1]) => within(happenings.changes, query),
    occurrences: async (query: Parameters<typeof within>[1]) => within(happenings.occurrences, query),
  };
  return incidentReport({ ...whole, ...(await investigate(past, happenings, { fromMs, toMs }, toMs, null)) });
}

it('is a document that says what happened, when, and how that is known', async () => {
  expect(await reportOf()).toBe(
    `# prod: 2026-11-20 03:00 to 2026-11-20 03:30 UTC

**node-3 did not respond for 7 min**, from 2026-11-20 03:12:00 to 03:19:00 UTC. The outage began at 03:12:00 UTC, when node-3 stopped responding. 1 instance was last seen running on node-3 (web); its state during the outage is unknown. node-3 was back at 03:19:00 UTC, after 7 min. There is no data for 3 min (Rollcall was stopped).

- Cluster: prod, LXD 6.1
- From: 2026-11-20 03:00:00.000 UTC (2026-11-20 04:00:00 +01:00)
- To: 2026-11-20 03:30:00.000 UTC (2026-11-20 04:30:00 +01:00), 30 min later
- Time zone: UTC, and Europe/Berlin

## Summary

- node-3 offline once, 7 min
- node-3 unreachable once, 7 min
- 1 operation failed: Migrating instance
- no data for 3 min: Rollcall was stopped

Minor items:

- node-2: is no longer database voter
- 1 warning began: Offline cluster member
- 1 lifecycle event
- 1 note

## Affected instances

| Instance | Member | Impact |
| --- | --- | --- |
| web | node-3 | Last seen running; state unknown while the member was down |

## Changes

| UTC | Europe/Berlin | Member | Change | Details |
| --- | --- | --- | --- | --- |
| 2026-11-20 03:05:00.000 | 2026-11-20 04:05:00 +01:00 | node-1 | Migrating instance: Failure |  |
| 2026-11-20 03:12:00.000 | 2026-11-20 04:12:00 +01:00 | node-3 | Online → Offline | Last heartbeat 03:07:46 UTC |
| 2026-11-20 03:25:00.000 | 2026-11-20 04:25:00 +01:00 | cluster | no data for 3 min | Rollcall was stopped |
| 2026-11-20 03:28:00.000 | 2026-11-20 04:28:00 +01:00 | node-2 | is no longer database voter | detected at this time; occurred after 2026-11-20 03:25:00.000 UTC |

## Notes

2026-11-20 03:12:00.000 UTC (2026-11-20 04:12:00 +01:00) to 2026-11-20 03:15:00.000 UTC (2026-11-20 04:15:00 +01:00):

> Somebody pulled the wrong cable.

## Status at start and end

| UTC | Europe/Berlin | Cluster status | Description |
| --- | --- | --- | --- |
| 2026-11-20 03:00:00.000 | 2026-11-20 04:00:00 +01:00 | ok | VERDICT-START |
| 2026-11-20 03:30:00.000 | 2026-11-20 04:30:00 +01:00 | degraded | VERDICT-END |

## Availability

The cluster was available for 100% of the recorded time: degraded for 0 s, critical for 0 s, unknown for 0 s. There is no data for 3 min (10.00%) of 30 min.

| Member | Reachable | Unreachable for | No data for | Reported online |
| --- | --- | --- | --- | --- |
| node-3 | 74.07% | 7 min | 3 min (10.00%) | 74.07% |

## Data collection

- Rollcall read the cluster's member list every 2 s, and probed each member every 2 s. Times are from the clock of the Rollcall host.
- The history begins at 2026-11-20 02:59:00.000 UTC (2026-11-20 03:59:00 +01:00).
- [Timeline](<https://board.example/clusters/prod/timeline?from=1&to=2>)
- Generated at 2026-11-20 03:30:00.000 UTC (2026-11-20 04:30:00 +01:00).
`
      .replace('VERDICT-START', said(well))
      .replace('VERDICT-END', said(troubled)),
  );
});

const said = (snapshot: typeof well): string => {
  const { sentence, quorum } = assess(snapshot, snapshot.observedAtMs);
  return `${sentence} ${quorum.sentence}`;
};

describe('what operators did', () => {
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
  const paragraphOf = (occurrences: Occurrence[], differs: Partial<Report> = {}): string => {
    const whole = incident(differs);
    const report = incidentReport({ ...whole, happenings: { ...whole.happenings, occurrences } });
    return report.split('\n\n')[1]?.replace(/^No outage was recorded\. | There is no data for .*/g, '') ?? '';
  };

  it('is told as somebody would who reads it out', () => {
    const evacuated = acted('evacuate', 5, 7, {
      instances: { moved: 5, stopped: 2, started: 0 },
      stopped: ['db-1', 'mail'],
    });
    const restored = acted('restore', 20, 21, { instances: { moved: 5, stopped: 0, started: 2 } });
    expect(paragraphOf([evacuated, restored])).toBe(
      'From 03:05:00 to 03:07:00 UTC ana evacuated node-3: 5 instances moved, 2 stopped (db-1 and mail). ' +
        'From 03:20:00 to 03:21:00 UTC ana restored node-3: 5 instances moved back, 2 started.',
    );
  });

  it('has the reason of a failure, and days where there are several', () => {
    const failed = acted('evacuate', 5, 5, {
      by: null,
      state: 'failed',
      message: 'node-3 went down before the operation completed.',
      instances: { moved: 0, stopped: 3, started: 0 },
      stopped: ['db-1', 'mail'],
    });
    expect(paragraphOf([failed], { fromMs: FROM_MS - 1440 * MINUTE })).toBe(
      'At 2026-11-20 03:05:00 UTC an operator tried to evacuate node-3, which failed after 3 instances stopped ' +
        '(db-1, mail and 1 more). Reason: node-3 went down before the operation completed.',
    );
  });
});

describe('a report', () => {
  it('has one column of times in UTC', () => {
    const report = incidentReport(incident({ zone: 'UTC' }));
    expect(report).toContain('- Time zone: UTC\n');
    expect(report).toContain('| UTC | Member | Change | Details |');
  });

  it('says what it does not know, what is left out, and that a demo is one', () => {
    const empty = statusHistoryOf({ fromMs: FROM_MS, toMs: TO_MS, nowMs: TO_MS, firstMs: null });
    const report = incidentReport(
      incident({
        happenings: { trails: empty, changes: [change(FROM_MS)], occurrences: [], notes: [] },
        cut: true,
        start: null,
        end: null,
        cluster: { ...well.cluster, demo: true, product: 'incus', serverVersion: null },
      }),
    );
    expect(report).toContain('| none | no data: recording had not started |');
    expect(report).toContain('- no data for 30 min: recording had not started');
    expect(report).toContain('There is no data from this cluster.');
    expect(report).toContain('**The oldest changes are omitted');
    expect(report).toContain('**This cluster is simulated. None of its data is real.**');
    expect(report).toContain('- Cluster: prod, Incus\n');
    expect(report).not.toContain('## Notes');
  });

  it('says so where nothing happened', () => {
    const quiet = statusHistoryOf({ fromMs: FROM_MS, toMs: TO_MS, nowMs: TO_MS, firstMs: 0 });
    const happenings = { trails: quiet, changes: [], occurrences: [], notes: [] };
    const report = incidentReport(incident({ happenings }));
    expect(report).toContain('Nothing happened, and no data is missing.');
    expect(report).toContain('## Changes\n\nNone.');
  });
});

describe('the first paragraph', () => {
  const at = (minutes: number, seconds = 0): number => FROM_MS + minutes * MINUTE + seconds * 1000;
  const first = async (trails: Partial<StatusHistory>, differs: Partial<RangeHistory> = {}, range = {}) => {
    const all = statusHistoryOf({
      nowMs: TO_MS + 60 * MINUTE,
      toMs: TO_MS + 60 * MINUTE,
      firstMs: 0,
      ...trails,
    });
    const happenings = { trails: all, changes: [], occurrences: [], notes: [], ...differs };
    return (await reportOf({ happenings, ...range })).split('\n\n')[1];
  };
  const away = (...periods: [fromMs: number, toMs: number][]) => [
    span(0),
    ...periods.flatMap(([fromMs, toMs]) => [span(fromMs, 'Online', 'silent'), span(toMs)]),
  ];
  const verdict = (atMs: number, before: string, after: string, sentence: string) =>
    change(atMs, { kind: 'verdict', member: null, before, after, note: sentence });

  const lost: Partial<StatusHistory> = {
    members: {
      'node-1': away([at(12), at(13, 25)]),
      'node-2': [span(0)],
      'node-3': away([at(12, 2), at(13, 25)]),
      // Lasts longer than the quorum loss, but is less severe.
      'node-4': away([at(20), at(28)]),
    },
    levels: [
      { fromMs: 0, level: 'ok' },
      { fromMs: at(12, 5), level: 'critical' },
      { fromMs: at(13, 25), level: 'ok' },
    ],
  };
  const signs = [
    change(at(11), { kind: 'config', member: 'node-1', before: '', after: 'a=1' }),
    change(at(11, 30), { kind: 'config', member: 'node-2', before: '', after: 'b=1' }),
    change(at(12), { kind: 'answering', member: 'node-1', before: 'answering', after: 'silent' }),
    change(at(12, 2), { kind: 'answering', member: 'node-3', before: 'answering', after: 'silent' }),
    change(at(12, 2), { kind: 'part', member: null, before: 'member list', after: 'failed' }),
    verdict(at(12, 2), 'ok', 'degraded', 'node-1 does not answer us.'),
    verdict(at(12, 5), 'degraded', 'critical', 'Quorum is lost: 1 of 3 voters answers us, 2 needed.'),
  ];
  const WEB = '1 instance was last seen running on node-3 (web); its state during the outage is unknown.';
  const QUORUM =
    '**Quorum was lost for 1 min 20 s**, from 2026-11-20 03:12:05 to 03:13:25 UTC. ' +
    'The outage began at 03:12:00 UTC, when node-1 stopped responding. ' +
    'Before that, at 03:11:00 UTC, node-1 changed (config none → a=1). node-3 stopped responding at 03:12:02 UTC. ' +
    '3 instances were last seen running on node-1 and node-3 (db, mail and web); their state during the outage is unknown. ' +
    'node-1 was back at 03:13:25 UTC, after 1 min 25 s. node-3 was back at 03:13:25 UTC, after 1 min 23 s. ' +
    'In total, the outage lasted 1 min 25 s.';

  it('is of the lost quorum, whoever was away for longer', async () => {
    expect(await first(lost, { changes: signs })).toBe(
      `${QUORUM} At other times in this range, node-4 was down, which affected 1 more instance (4 in total).`,
    );
  });

  it('is the same of a range that is the outage and no more', async () => {
    const range = { fromMs: at(12), toMs: at(13, 25) };
    expect(await first(lost, { changes: signs }, range)).toBe(QUORUM);
  });

  it('is the whole outage, of a range that begins and ends within it', async () => {
    const range = { fromMs: at(12, 30), toMs: at(13) };
    expect(await first(lost, { changes: signs }, range)).toBe(
      `${QUORUM} This report covers only part of the outage.`,
    );
  });

  it('starts an outage at the Offline status if that preceded the failed probe', async () => {
    const spans = [
      span(0),
      span(at(1), 'Offline'),
      span(at(2), 'Offline', 'silent'),
      span(at(4), 'Offline'),
      span(at(5)),
    ];
    expect(await first({ members: { 'node-3': spans } })).toMatch(
      /for 3 min\*\*.+ began at 03:01:00 UTC, when node-3 was reported offline\..+ back at 03:04:00 UTC, after 3 min\.$/,
    );
  });

  it('tells two outages apart', async () => {
    const members = { 'node-3': away([at(1), at(2)], [at(25), at(26)]) };
    expect(await first({ members })).toBe(
      '**node-3 did not respond 2 times, for 2 min**, from 2026-11-20 03:01:00 to 03:02:00, ' +
        'from 03:25:00 to 03:26:00 UTC. The longest outage began at 03:01:00 UTC, when node-3 stopped responding. ' +
        WEB +
        ' node-3 was back at 03:02:00 UTC, after 1 min.',
    );
    const often = { 'node-3': away(...[1, 5, 9, 13].map((min): [number, number] => [at(min), at(min + 1)])) };
    expect(await first({ members: often })).toBe(
      '**node-3 did not respond 4 times, for 4 min**, first from 2026-11-20 03:01:00 to 03:02:00, ' +
        'last from 03:13:00 to 03:14:00 UTC. The longest outage began at 03:01:00 UTC, when node-3 stopped responding. ' +
        WEB +
        ' node-3 was back at 03:02:00 UTC, after 1 min.',
    );
  });

  it('is of what happened, not of who had been away for long', async () => {
    const members = {
      'node-9': [span(0, 'Offline', 'silent')],
      'node-3': away([at(3), at(4)]),
      b: [span(0)],
    };
    expect(await first({ members })).toBe(
      '**node-3 did not respond for 1 min**, from 2026-11-20 03:03:00 to 03:04:00 UTC. ' +
        'The outage began at 03:03:00 UTC, when node-3 stopped responding. node-9 was already down. ' +
        `${WEB} node-3 was back at 03:04:00 UTC, after 1 min.`,
    );
  });

  it('does not take two that were away one after the other for everybody', async () => {
    const members = {
      a: away([at(1), at(5)], [at(20), at(21)]),
      b: away([at(2), at(3)]),
      c: away([at(4), at(6)], [at(20), at(21)]),
    };
    expect(await first({ members })).toMatch(
      /^\*\*a did not respond 2 times, for 5 min\*\*.+ b stopped responding at 03:02:00 UTC\. c stopped responding at 03:04:00 UTC\..+ lasted 5 min\.$/,
    );
  });

  it('says where an end was not seen, and that nobody answered', async () => {
    const silent = [span(0), span(at(10), null, 'silent')];
    const blind: StatusHistory['blind'] = [{ fromMs: at(15), toMs: null, cause: 'not-running' }];
    expect(await first({ members: { a: silent, b: silent }, blind })).toBe(
      '**No member of the cluster responded for 5 min**, from 2026-11-20 03:10:00 to 03:15:00 (or later) UTC. ' +
        'The outage began at 03:10:00 UTC, when a stopped responding. b stopped responding at 03:10:00 UTC. ' +
        'No instance was seen running on a and b. a and b were still down at 03:15:00 UTC. ' +
        'In total, the outage lasted at least 5 min. There is no data for 15 min (Rollcall was stopped).',
    );
  });

  it('is of what else was wrong where everybody was there', async () => {
    const levels: StatusHistory['levels'] = [
      { fromMs: 0, level: 'ok' },
      { fromMs: at(5), level: 'degraded' },
      { fromMs: at(9), level: 'ok' },
    ];
    const changes = [verdict(at(5), 'ok', 'degraded', 'Storage pool local is 96% full on node-3.')];
    expect(await first({ levels }, { changes })).toBe(
      '**The cluster was degraded for 4 min**, from 2026-11-20 03:05:00 to 03:09:00 UTC. ' +
        'Rollcall reported: Storage pool local is 96% full on node-3.',
    );
    const quiet = { levels: levels.slice(0, 1) };
    expect(await first(quiet)).toBe('No outage was recorded.');
    const spot = (fromMs: number, toMs: number) => ({
      ...quiet,
      blind: [{ fromMs, toMs, cause: 'asleep' as const }],
    });
    expect(await first(spot(at(2), at(5)))).toBe(
      "No outage was recorded. There is no data for 3 min (Rollcall's machine was asleep).",
    );
    expect(await first(spot(0, TO_MS))).toBe('No data for this time range.');
  });
});

/** Reduces a document to its structure: the prefix and cell count of each line. */
const formOf = (markdown: string): string[] =>
  markdown.split(/[\n\r\u2028\u2029\u0085]/).map((line) => {
    const cells = line.split('|').length;
    const start = /^(?:#+ |- |> ?|\| |\*\*)?/.exec(line)?.[0] ?? '';
    return line === '' ? '' : `${start}${cells}`;
  });

it('keeps its form whatever a cluster says', () => {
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
  const of = (text: string): string => {
    const { happenings } = incident();
    const { trails } = happenings;
    return incidentReport(
      incident({
        cluster: { ...well.cluster, name: text, serverVersion: text },
        start: { ...assess(well, well.observedAtMs), sentence: text },
        outage: {
          headline: `${text} did not respond`,
          statusSentence: text,
          periods: [{ fromMs: FROM_MS, toMs: TO_MS, ms: MINUTE, began: true, ended: true }],
        },
        findings: {
          ...NO_FINDINGS,
          downtimes: {
            outage: [
              {
                member: text,
                firstSign: 'silent',
                fromMs: FROM_MS,
                toMs: TO_MS,
                ms: MINUTE,
                began: true,
                ended: true,
              },
            ],
            alreadyDown: [text],
            separate: [],
          },
          instances: [{ project: text, name: text, member: text, effect: 'dependent' }],
          preceding: { atMs: FROM_MS, text },
        },
        links: [{ label: text, url: `https://board.example/clusters/${text}` }],
        happenings: {
          ...happenings,
          trails: { ...trails, members: { [`m${text}`]: trails.members['node-3'] ?? [] } },
          changes: happenings.changes.map((one) => ({
            ...one,
            member: text,
            before: text,
            after: text,
            note: text,
          })),
          occurrences: [
            ...happenings.occurrences.map((one) => ({ ...one, member: text })),
            operationEnded(FROM_MS + 5, 400, text),
          ],
          notes: happenings.notes.map((one) => ({ ...one, author: text })),
        },
      }),
    );
  };
  const form = formOf(of('x'));
  fc.assert(
    fc.property(hostile, (text) => {
      const report = of(text);
      expect(formOf(report)).toEqual(form);
      expect(report).not.toMatch(/<(?!https:)|[\u202a-\u202e]|```/);
    }),
  );
});

describe('pool and instance problems', () => {
  const pool = (atMinute: number, after: string) =>
    change(FROM_MS + atMinute * MINUTE, {
      kind: 'pool',
      member: 'node-2',
      before: 'data',
      after,
      note: 'db-1 depends on it.',
    });
  const reportWith = (
    differs: Partial<Report['happenings']>,
    levels: Report['happenings']['trails']['levels'],
  ) =>
    reportOf({
      happenings: {
        trails: statusHistoryOf({
          fromMs: FROM_MS,
          toMs: TO_MS,
          nowMs: TO_MS,
          firstMs: FROM_MS - MINUTE,
          members: {},
          levels,
        }),
        changes: [],
        occurrences: [],
        notes: [],
        ...differs,
      },
    });

  it('opens with a pool outage, its times and its dependent instances', async () => {
    const report = await reportWith({ changes: [pool(5, 'unavailable'), pool(9, 'no longer unavailable')] }, [
      { fromMs: FROM_MS, level: 'ok' },
      { fromMs: FROM_MS + 5 * MINUTE, level: 'degraded' },
      { fromMs: FROM_MS + 9 * MINUTE, level: 'ok' },
    ]);
    expect(report.split('\n')[2]).toBe(
      '**Storage pool data was unavailable on node-2**, from 2026-11-20 03:05:00 UTC to 2026-11-20 03:09:00 UTC (4 min). db-1 depends on it.',
    );
    expect(report).toContain('- storage pool data was unavailable on node-2 once, 4 min');
  });

  it('reports an unwatched instance that stopped before the range', async () => {
    const problem = {
      project: 'shop',
      name: 'db-1',
      kind: 'stopped',
      member: 'node-2',
      watched: false,
    } as const;
    const instanceProblems = [{ ...problem, since: { atMs: FROM_MS - MINUTE, witnessed: true } }];
    const openProblems = openProblemChanges(snapshotOf({ instanceProblems }));
    const report = await reportWith({ openProblems }, [{ fromMs: FROM_MS, level: 'ok' }]);
    expect(report).toMatch(
      /shop\/db-1 on node-2 stopped without a request.*since 2026-11-20 02:59:00 UTC, ongoing/,
    );
    expect(report).not.toContain('No outage');
  });
});
