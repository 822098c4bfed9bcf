/** Writes everything that a person reads about an event as Markdown, with the functions that the pages use. */

import { memberOutagesOf } from '#core/domain/account/member-outages.ts';
import { affectedLists } from '#core/domain/briefing/affected-instances.ts';
import { isFaultItem } from '#core/domain/briefing/statement.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { describeCause, describeEnding, describeLength, outagesOf } from '#core/domain/instances/spans.ts';
import { latestProblems } from '#core/domain/problems/record.ts';
import { formatDowntime, instanceDowntime, memberDowntime, wasLost } from '#core/domain/summary/downtime.ts';
import {
  describeIncidentLength,
  describePeriod,
  needsParagraph,
  subtitleOf,
} from '#core/domain/summary/incident-facts.ts';
import { formatSpan } from '#core/domain/summary/incident-span.ts';
import { intervalsOf, unrecordedIn } from '#core/domain/summary/intervals.ts';
import { describeLead } from '#core/domain/summary/lead-up.ts';
import { timePartsOf } from '#core/domain/text/local-time.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import type { BriefingItem } from '#core/wire/briefing.ts';
import type { InstancesResponse } from '#core/wire/detail.ts';
import type { IncidentResponse, IncidentsResponse } from '#core/wire/incident.ts';
import type { InstanceSpans } from '#core/wire/instance-history.ts';
import type { ReviewResponse, SummaryEntry } from '#core/wire/review.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import { CHAT_CHANNEL, CLUSTER } from '../simulation/checker.ts';

export type Recording = {
  truth: readonly { atMs: number; text: string }[];
  views: readonly { atMs: number; verdict: Verdict; briefing: readonly BriefingItem[] }[];
  webhook: readonly AlertMessage[];
  /** Returns the body of a GET request, after the event. */
  read(path: string): Promise<string>;
};

const time = (atMs: number): string => timePartsOf(atMs, 'UTC').time;
const entry = (atMs: number, first: string, ...rest: string[]): string =>
  [`- \`${time(atMs)}\` ${first}`, ...rest.filter(Boolean).map((line) => `  - ${line}`)].join('\n');
const section = (heading: string, lines: readonly string[]): string =>
  `${heading}\n\n${lines.length === 0 ? 'None.' : lines.join('\n')}`;
const table = (head: readonly string[], rows: readonly (readonly string[])[]): string[] =>
  rows.length === 0 ? [] : [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);

function bandLines({
  title,
  sinceMs,
  witnessed,
  detail,
  instances,
  nextStep,
  level,
}: BriefingItem): string[] {
  const since =
    sinceMs === null ? '' : ` (since ${time(sinceMs)}${witnessed === false ? ' or earlier' : ''})`;
  return [
    `**${title}**${since}`,
    detail,
    ...affectedLists(instances).map(
      (list) => `${list.label}: ${list.instances.map(qualifiedName).join(', ')}`,
    ),
    nextStep === null || level === 'notice' ? '' : `Next step: ${nextStep.text}`,
  ];
}

/** A duration that ticks is no new state. */
const withoutDurations = (text: string): string => text.replaceAll(/\d+ (?:s|min)\b/g, '');

/** The wall shows the title of each item, and the same lists of instances. */
function statesOf(views: Recording['views']): string[] {
  const states = views.map(({ atMs, verdict, briefing }) => {
    const shown = briefing.filter(
      (item, index) => index === 0 || isFaultItem(item) || item.key.endsWith('/mixed-versions'),
    );
    const [title, ...rest] = shown.flatMap(bandLines);
    return { atMs, lines: [`${verdict.level}: ${title}`, ...rest] };
  });
  const contents = states.map(({ lines }) => withoutDurations(lines.join()));
  return states.flatMap(({ atMs, lines: [first = '', ...rest] }, index) =>
    contents[index] === contents[index - 1] ? [] : entry(atMs, first, ...rest),
  );
}

function logOf(incident: IncidentResponse, { log = [], earlierChanges = [] }: ReviewResponse): string[] {
  const entries = [
    ...earlierChanges.map((change) => ({
      atMs: change.atMs,
      text: [change.text, describeLead(change, incident)].filter(Boolean).join(' · '),
    })),
    ...log.map(({ atMs, text, witnessed, error }) => ({
      atMs,
      text: `${text}${witnessed ? '' : ' (at this time or earlier)'}${error === undefined ? '' : ` · ${error}`}`,
    })),
    ...incident.history.filter(({ kind }) => kind === 'acknowledged' || kind === 'flapping'),
  ];
  return entries.toSorted((a, b) => a.atMs - b.atMs).map(({ atMs, text }) => entry(atMs, text));
}

const openingOf = ({ opening }: ReviewResponse): string =>
  opening.map(({ lead = '', text }) => lead + text).join(' ');

function incidentSections(
  listed: IncidentsResponse['items'][number],
  incident: IncidentResponse,
  review: ReviewResponse,
): string[] {
  const title = incident.pastTitle ?? incident.title;
  const lanes = review.lanes.map(({ subject: { name, project = 'default' }, label, bars }) => [
    name === null ? 'Cluster' : qualifiedName({ project, name }),
    bars
      .map(({ state, fromMs, toMs }) => `${state} ${time(fromMs)} to ${toMs === null ? 'now' : time(toMs)}`)
      .join(', '),
    label,
  ]);
  const down = listed.row?.downCount
    ? `${listed.row.downCount} down: ${listed.row.down.join(', ')}`
    : listed.row?.otherInstances;
  return [
    `## Incident: ${title}`,
    `- ${describePeriod(incident, time)}\n- ${subtitleOf(incident, review)}`,
    section(`### Summary, ${needsParagraph(review) ? 'also on the page' : 'only to copy'}`, [
      openingOf(review),
    ]),
    section('### Row in the list', [
      `- **${(listed.endedAtMs === null ? undefined : listed.row?.cause) ?? listed.pastTitle ?? listed.title}**`,
      `- ${time(listed.startedAtMs)}, ${describeIncidentLength(listed, review.toMs, false)}`,
      ...[down, listed.row?.action, listed.impact].flatMap((text) => (text ? `- ${text}` : [])),
    ]),
    section('### Impact', table(['Subject', 'Bars', 'Label'], lanes)),
    section('### Log', logOf(incident, review)),
  ];
}

const outageRows = ({ instances, toMs }: InstanceSpans): string[][] =>
  instances.flatMap((instance) =>
    outagesOf(instance.spans).map((outage) => [
      qualifiedName(instance),
      `${time(outage.fromMs)}${outage.downtime?.witnessed === false ? ' or earlier' : ''}`,
      describeLength(outage, toMs),
      describeCause(outage.cause),
      outage.ending ? describeEnding(outage.ending) : '',
    ]),
  );

const memberOutageRows = (history: StatusHistory): string[][] =>
  Object.keys(history.members).flatMap((member) =>
    memberOutagesOf(member, latestProblems(history)).map(({ span, isPlanned, event, instances }) => [
      member,
      `${time(span.startedAtMs)}${span.witnessed ? '' : ' or earlier'}`,
      `${formatSpan(span, history.toMs)}${isPlanned ? ', planned' : ''}`,
      event,
      instances,
    ]),
  );

const summaryLine = ({ text, minor }: SummaryEntry): string => `- ${minor === true ? 'Folded: ' : ''}${text}`;

function downRows(history: StatusHistory, { instances }: InstanceSpans): string[][] {
  const gaps = unrecordedIn(history, history.fromMs, history.toMs);
  const problems = Map.groupBy(latestProblems(history), ({ subject }) => subject.member);
  const waitsOf = (name: string) =>
    intervalsOf(history.members[name] ?? [], history, history.fromMs, history.toMs).filter(
      ({ value }) => value?.isWaiting,
    );
  return [
    ...Object.keys(history.members).map((name) => [
      name,
      formatDowntime(memberDowntime(problems.get(name) ?? [], gaps, history, waitsOf(name))),
    ]),
    ...instances.map((each) => [
      qualifiedName(each),
      wasLost(each.spans, history) ? 'lost' : formatDowntime(instanceDowntime(each.spans, history)),
    ]),
  ].filter(([, downtime]) => downtime !== '');
}

export async function renderTranscript({ truth, views, webhook, read }: Recording): Promise<string> {
  const base = `/api/clusters/${CLUSTER}`;
  const { items }: IncidentsResponse = JSON.parse(await read('/api/incidents?impact=true'));
  const sections: string[] = [];
  const chat: string[] = [];
  for (const listed of items.toSorted((a, b) => a.startedAtMs - b.startedAtMs)) {
    const incident: IncidentResponse = JSON.parse(await read(`/api/incidents/${listed.id}`));
    const review: ReviewResponse = JSON.parse(await read(`${base}/review?incident=${listed.id}`));
    sections.push(...incidentSections(listed, incident, review));
    for (const { channel, atMs, title, text } of incident.deliveries.toSorted((a, b) => a.atMs - b.atMs))
      if (channel === CHAT_CHANNEL) chat.push(entry(atMs, `**${title}**`, text));
  }
  const { value: instances }: InstancesResponse = JSON.parse(await read(`${base}/instances`));
  // The current list lacks the instances that were lost.
  const wereDown: InstanceSpans = JSON.parse(await read(`${base}/instance-spans`));
  const all = [...(instances ?? []), ...wereDown.instances];
  const query = [...new Set(all.map(({ project, name }) => `instance=${project}/${name}`))].toSorted();
  const spans: InstanceSpans = JSON.parse(await read(`${base}/instance-spans?${query.join('&')}`));
  const history: StatusHistory = JSON.parse(await read(`${base}/trails`));
  const from = new Date(views[0]?.atMs ?? 0).toISOString();
  const range: ReviewResponse = JSON.parse(await read(`${base}/review?from=${from}`));
  return [
    section(
      '## What happened',
      truth.map(({ atMs, text }) => entry(atMs, text)),
    ),
    section('## Band and wall', statesOf(views)),
    section('## Chat', chat),
    section(
      '## Webhook',
      webhook.map(({ atMs, kind, title, text }) =>
        entry(
          atMs,
          `${kind}: **${title}**`,
          chat.some((each) => each.endsWith(text)) ? 'The same text as in the chat.' : text,
        ),
      ),
    ),
    ...sections,
    section(
      "## The timeline's summary",
      range.summary.filter(({ redundant }) => redundant !== true).map(summaryLine),
    ),
    section("## The timeline's Down column", table(['Lane', 'Down'], downRows(history, spans))),
    section("## The opening of the range's report", [openingOf(range)]),
    section(
      "## Outages on the members' pages",
      table(['Member', 'Start', 'Length', 'What happened', 'Instances'], memberOutageRows(history)),
    ),
    section(
      "## Outages on the instances' pages",
      table(['Instance', 'Start', 'Length', 'Cause', 'End'], outageRows(spans)),
    ),
  ].join('\n\n');
}
