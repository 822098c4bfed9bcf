import type { InstanceHistory, InstanceSpan } from '#core/wire/instance-history.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { spanOf } from '../records.ts';
import { overlaps, seconds } from '../spans.ts';
import { INSTANCE_EVENT_MS, TICK_MS } from '../tolerances.ts';
import { isSameState } from '../views.ts';
import { chatMessagesOf } from './messages-are-news.ts';

export const qualifiedName = ({ project, name }: { project: string; name: string }): string =>
  project === 'default' ? name : `${project}/${name}`;

const timeIn = (spans: readonly InstanceSpan[], condition: InstanceSpan['condition']): number =>
  spans.reduce((sum, span) => sum + (span.condition === condition ? span.toMs - span.fromMs : 0), 0);

/** The longest time for which the instance was down without a break. */
function longestDownMs(spans: readonly InstanceSpan[]): number {
  let [longestMs, currentMs] = [0, 0];
  for (const { condition, fromMs, toMs } of spans) {
    currentMs = condition === 'down' ? currentMs + toMs - fromMs : 0;
    longestMs = Math.max(longestMs, currentMs);
  }
  return longestMs;
}

/** The overview, the instance list, an instance's page, its lane and the messages tell one story. */
export function instanceViewsAgree(evidence: Evidence, assert: Assert): void {
  listMatchesOverview(evidence, assert);
  for (const history of evidence.histories.values()) {
    if (history === null) continue;
    laneMatchesPage(evidence, history, assert);
    pageHasProblems(evidence, history, assert);
  }
  durationsFitEach(evidence, assert);
}

function listMatchesOverview({ views }: Evidence, assert: Assert): void {
  for (const [index, view] of views.entries()) {
    const { atMs, briefing, instances } = view;
    if (instances === undefined || !isSameState(view, views[index + 1])) continue;
    const down = briefing
      .flatMap((item) => item.instances)
      .flatMap((group) => (group.state === 'down' ? group.instances : []));
    for (const name of down.map(qualifiedName)) {
      const listed = instances.find((each) => qualifiedName(each) === name);
      const isDown = listed?.downWithHost === true || !['Running', 'Unknown'].includes(listed?.status ?? '');
      assert(
        isDown,
        'list-status',
        atMs,
        `${name} is down on the overview, and ${listed?.status} in the list`,
      );
    }
  }
}

function laneMatchesPage({ lanes }: Evidence, history: InstanceHistory, assert: Assert): void {
  const name = qualifiedName(history);
  const lane = lanes.instances.find((each) => qualifiedName(each) === name)?.spans ?? [];
  const [pageMs, laneMs] = [timeIn(history.spans, 'down'), timeIn(lane, 'down')];
  const detail = `${name} was down for ${seconds(pageMs)} on its page, and for ${seconds(laneMs)} in its lane`;
  assert(Math.abs(pageMs - laneMs) <= TICK_MS, 'lane-downtime', history.toMs, detail);
}

const OUTAGES = ['instance-stopped', 'instance-not-restarted', 'instance-error'];

function pageHasProblems({ incidents }: Evidence, { name, spans }: InstanceHistory, assert: Assert): void {
  for (const problem of incidents.flatMap(({ problems }) => problems)) {
    if (!OUTAGES.includes(problem.cause) || problem.subject.name !== name) continue;
    const isShown = spans.some((span) => span.condition === 'down' && overlaps(span, spanOf(problem)));
    assert(
      isShown,
      `page-omits/${problem.cause}`,
      problem.startedAtMs,
      `the page of ${name} has no such outage`,
    );
  }
}

const UNIT_S = { d: 86_400, h: 3600, min: 60, s: 1 };
export const LENGTH = /\d+ (?:d|h|min|s)\b(?: \d+ (?:h|min|s)\b)?/.source;
const NAMES = /(?:[\w/-]+, )*(?:[\w/-]+ and )?[\w/-]+/.source;
const DOWNTIME = new RegExp(
  `(${NAMES}) (?:was|were) down for (up to |at most |at least )?(${LENGTH})(?: to (${LENGTH}))?`,
  'g',
);

export const parseLength = (text: string): number =>
  Object.entries(UNIT_S).reduce(
    (ms, [unit, s]) => ms + Number(new RegExp(`(\\d+) ${unit}\\b`).exec(text)?.[1] ?? 0) * s * 1000,
    0,
  );

/** An instance can have several outages in one incident, so the statement must fit one of them, or their sum. */
function durationsFitEach({ incidents, histories }: Evidence, assert: Assert): void {
  const byName = new Map(
    [...histories.values()].flatMap((each) => (each ? [[qualifiedName(each), each]] : [])),
  );
  for (const incident of incidents)
    for (const { atMs, title, text } of chatMessagesOf(incident))
      for (const [statement, names = '', bound = '', from = '', to = from] of `${title}. ${text}`.matchAll(
        DOWNTIME,
      )) {
        for (const name of names.split(/, | and /)) {
          const spans = byName.get(name)?.spans.filter((span) => overlaps(span, spanOf(incident)));
          if (spans === undefined) continue;
          const knownMs = longestDownMs(spans);
          const possibleMs = timeIn(spans, 'down') + timeIn(spans, 'unknown');
          const isLongEnough = bound === 'at least ' || parseLength(to) + INSTANCE_EVENT_MS >= knownMs;
          const isShortEnough =
            /up to|at most/.test(bound) || parseLength(from) - INSTANCE_EVENT_MS <= possibleMs;
          const detail = `"${statement}", but the page of ${name} has ${seconds(knownMs)} to ${seconds(possibleMs)}`;
          assert(isLongEnough && isShortEnough, 'message-duration', atMs, detail);
        }
      }
}
