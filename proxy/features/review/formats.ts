/** Writes a report as Markdown, CSV or JSON. */

import { describeAction } from '#core/domain/activity/action.ts';
import { type ChronicleEntry, chronicle } from '#core/domain/activity/chronicle.ts';
import { problemOfChange } from '#core/domain/activity/problem-changes.ts';
import { foldMoveOccurrences } from '#core/domain/instances/instance-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { pastClause, problemsWithin } from '#core/domain/problems/interval.ts';
import { impactLabel } from '#core/domain/summary/incident-impact.ts';
import { formatBounds } from '#core/domain/summary/incident-span.ts';
import { periodsOf } from '#core/domain/summary/problem-lines.ts';
import { problemsIn, summarizeAll } from '#core/domain/summary/summary.ts';
import { type Csv, csvOf, timeCell } from '#core/domain/text/csv.ts';
import { inTurn } from '#core/util/take-turns.ts';
import type { ReviewResponse } from '#core/wire/review.ts';
import { actionsIn } from './actions.ts';
import { factsOf } from './facts.ts';
import { lanesOfReport } from './lanes.ts';
import { logOf } from './log.ts';
import { openingParagraph } from './opening.ts';
import type { Report } from './report-data.ts';
import { incidentReport, summaryOf } from './report.ts';
import { transitionsOf } from './transitions.ts';
import { visibilityOfRecords } from './visibility.ts';
import type { ExportResponse } from './wire/export.ts';

export type Format = 'md' | 'csv' | 'json';

export const WRITERS: Readonly<Record<Format, (report: Report) => Promise<string>>> = {
  md: incidentReport,
  async csv(report) {
    const table = csvOfEntries(report);
    return inTurn(() => csvOf(table));
  },
  async json(report) {
    const response = toExportResponse(report);
    return inTurn(() => `${JSON.stringify(response, null, 2)}\n`);
  },
};

function toExportResponse(report: Report): ExportResponse {
  const { rangeHistory, cluster, fromMs, toMs, madeAtMs, cut, start, end, incident, findings } = report;
  const { statusHistory, changes, occurrences, notes } = rangeHistory;
  return {
    cluster,
    fromMs,
    toMs,
    madeAtMs,
    cut,
    start,
    end,
    summary: summaryOf(report).map(({ text }) => text),
    problems: problemsIn(rangeHistory, fromMs, toMs),
    trails: statusHistory,
    changes: [...changes],
    events: foldMoveOccurrences(occurrences),
    notes: [...notes],
    instances: findings.instances,
    ...(incident !== null && { incident }),
  };
}

/** Returns a row for each problem, unless a change in the range marks its start and so has its end too. */
function problemRows({ rangeHistory: { statusHistory, changes }, fromMs, toMs }: Report) {
  const problems = problemsWithin(statusHistory, fromMs, toMs);
  const periods = periodsOf(problems, changes, toMs);
  const logged = new Set(changes.map(problemOfChange(problems)));
  return problems
    .filter((problem) => problem.since.atMs < fromMs || !logged.has(problem))
    .map((problem) => {
      const period = periods.get(problem);
      return [
        timeCell(problem.since.atMs),
        timeCell(problem.end?.atMs ?? null),
        'problem',
        period?.kind ?? problem.code,
        problem.subject.member,
        pastClause(problem),
        period?.detail ?? null,
        JSON.stringify(period ?? problem),
      ];
    });
}

/** Returns one CSV row per entry. The `data` column contains the full record as JSON. */
function csvOfEntries(report: Report): Csv {
  const { rangeHistory, fromMs, toMs, cut, findings } = report;
  const entryRows = chronicle(rangeHistory, fromMs, toMs).map((entry) => [
    timeCell(entry.atMs),
    timeCell(entry.untilMs),
    entry.source,
    entry.kind,
    entry.member,
    entry.text,
    entry.evidence,
    dataOf(entry),
  ]);
  const rows = [...problemRows(report), ...entryRows].toSorted(
    ([a], [b]) => Date.parse(String(a)) - Date.parse(String(b)),
  );
  const instanceRows = findings.instances.flatMap((instance) => {
    const outages = findings.outages.get(qualifiedName(instance)) ?? [];
    return outages.map(({ fromMs: atMs, toMs: untilMs, length }) => [
      timeCell(atMs),
      timeCell(untilMs),
      'instance',
      'down',
      instance.member,
      `${qualifiedName(instance)} was down for ${formatBounds(length)}`,
      impactLabel(instance),
      JSON.stringify({ ...instance, downtime: length }),
    ]);
  });
  const truncationRow = [
    timeCell(fromMs),
    null,
    'rollcall',
    'cut',
    null,
    'older entries omitted: too many to export',
    null,
    null,
  ];
  return {
    header: ['at', 'until', 'source', 'kind', 'member', 'what', 'evidence', 'data'],
    rows: [...(cut ? [truncationRow] : []), ...rows, ...instanceRows],
  };
}

const dataOf = ({ item }: ChronicleEntry): string => JSON.stringify(item);

export async function toReviewResponse(report: Report): Promise<ReviewResponse> {
  const {
    fromMs,
    toMs,
    incident,
    findings,
    rangeHistory: { statusHistory },
    madeAtMs: nowMs,
    moments,
  } = report;
  const problems = findings.episodes.flatMap((episode) => episode.problems);
  const records = problemsWithin(statusHistory, fromMs, toMs);
  const visibility = report.visibility ?? visibilityOfRecords(records);
  const [account] = findings.accounts;
  const actions = actionsIn(report);
  const changes = (report.laterChanges ?? []).map(({ line }) => line);
  const lanes = await inTurn(() => lanesOfReport(report));
  return {
    fromMs,
    toMs,
    opening: await inTurn(() => openingParagraph(report)),
    ...(account && { account }),
    summary: await inTurn(() =>
      incident === null ? summarizeAll(report.rangeHistory, fromMs, toMs) : summaryOf(report),
    ),
    instances: findings.instances,
    instanceAccess: findings.instanceAccess,
    lanes,
    ...(report.earlierChanges && { earlierChanges: report.earlierChanges }),
    ...(report.otherChanges && { otherChanges: report.otherChanges }),
    ...(report.otherLaterChanges && { otherLaterChanges: report.otherLaterChanges }),
    ...(moments && { moments }),
    ...(report.recentEdit && { recentEdit: report.recentEdit }),
    ...(incident &&
      account && {
        facts: factsOf(account, lanes, findings, nowMs),
        log: logOf({ account, problems, records, actions, changes, visibility }),
      }),
    transitions: await inTurn(() => transitionsOf(problems, visibility)),
    actions: actions.map(({ action }) => ({
      startedAtMs: action.startedAtMs,
      text: describeAction(action),
      error: action.message,
    })),
  };
}
