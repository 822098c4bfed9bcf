import type { InstanceSpan } from '#core/wire/instance-history.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import type { Assert, Evidence } from '../evidence.ts';
import type { Exports } from '../exports.ts';
import { type Span, overlaps, seconds } from '../spans.ts';
import { INSTANCE_EVENT_MS, TICK_MS } from '../tolerances.ts';
import { digestAgrees } from './digest-agrees.ts';
import { LENGTH, parseLength, qualifiedName } from './instance-views-agree.ts';

/** The timeline, an incident's page, the digest and the exports agree on which instances were down, how long and how it ended. */
export function exportsAgree(evidence: Evidence, assert: Assert): void {
  digestAgrees(evidence, assert);
  const { timeline, whole, halves, incidents } = evidence.exports;
  const lanes = new Map(timeline.instances.map((each) => [qualifiedName(each), each.spans]));
  for (const each of [whole, ...halves.flat()]) matchesTimeline(each, lanes, assert);
  for (const each of [whole, ...halves.flat(), ...incidents]) {
    for (const instance of each.json.instances) {
      formatsAgree(each, instance, assert);
      outcomeMatches(each, instance, lanes.get(qualifiedName(instance)) ?? [], assert);
    }
  }
  for (const [before, after] of halves)
    for (const name of lanes.keys()) {
      const [sumMs, wholeMs] = [knownMs(before, name) + knownMs(after, name), knownMs(whole, name)];
      const detail = `${name} was down for ${seconds(wholeMs)}, but for ${seconds(sumMs)} in two adjacent ranges`;
      assert(Math.abs(sumMs - wholeMs) <= INSTANCE_EVENT_MS, 'sum', after.json.fromMs, detail);
    }
}

const knownMs = ({ json }: Exports, name: string): number =>
  json.instances.find((each) => qualifiedName(each) === name)?.downtime?.minMs ?? 0;

const timeIn = (spans: readonly InstanceSpan[], range: Span, ...conditions: string[]): number =>
  spans
    .filter((span) => conditions.includes(span.condition) && overlaps(span, range))
    .reduce((sum, span) => sum + Math.min(span.toMs, range.toMs) - Math.max(span.fromMs, range.fromMs), 0);

function matchesTimeline(
  { json }: Exports,
  lanes: ReadonlyMap<string, InstanceSpan[]>,
  assert: Assert,
): void {
  const stated = new Map(json.instances.map((each) => [qualifiedName(each), each.downtime]));
  for (const name of new Set([...lanes.keys(), ...stated.keys()])) {
    const spans = lanes.get(name) ?? [];
    const { minMs = 0, maxMs = 0 } = stated.get(name) ?? {};
    const [downMs, possibleMs] = [timeIn(spans, json, 'down'), timeIn(spans, json, 'down', 'unknown')];
    const isListed = stated.get(name) !== undefined;
    const fits = minMs <= possibleMs + INSTANCE_EVENT_MS && (maxMs ?? Infinity) >= downMs - INSTANCE_EVENT_MS;
    const detail = `${name} was down for ${seconds(downMs)} on the timeline, and for ${seconds(minMs)} in the export`;
    // A span ends with the reading after an event, so a range can begin or end between the two.
    const isSliver = downMs <= TICK_MS && downMs < timeIn(spans, { fromMs: 0, toMs: Infinity }, 'down');
    assert(fits && (isListed || downMs === 0 || isSliver), 'timeline', json.fromMs, detail);
  }
}

/** Texts are rounded to two units. */
const fitsText = (text: string, { minMs }: { minMs: number }): boolean => {
  const statedMs = /^(?:up to|an unknown)/.test(text)
    ? 0
    : parseLength(new RegExp(LENGTH).exec(text)?.[0] ?? '');
  return Math.abs(statedMs - minMs) <= (minMs < 3_600_000 ? 1000 : 60_000);
};

function formatsAgree(
  { json, markdown, csv, page }: Exports,
  instance: AffectedInstance,
  assert: Assert,
): void {
  const [name, { downtime, outcome }] = [qualifiedName(instance), instance];
  const table = markdown.split('## Affected instances')[1] ?? '';
  const row =
    table
      .replaceAll('\\', '')
      .split('\n')
      .find((line) => line.startsWith(`| ${name} |`)) ?? '';
  const [impact = '', cell = ''] = row.split(' | ').slice(2);
  const isSame = downtime === undefined ? row !== '' : fitsText(cell, downtime);
  const hasOutcome = impact.startsWith('Kept running') === (outcome === 'keptRunning');
  assert(isSame && hasOutcome, 'markdown', json.fromMs, `the report has "${row}"`);

  const rows = csv.split('\n').filter((line) => line.includes(`,${name} was down for `));
  const csvMs = rows.reduce((sum, line) => sum + Number(/""minMs"":([\d.]+)/.exec(line)?.[1]), 0);
  assert(
    csvMs === (downtime?.minMs ?? 0),
    'csv',
    json.fromMs,
    `the CSV file has ${seconds(csvMs)} for ${name}`,
  );

  const lane = page.lanes.find(
    ({ subject }) =>
      subject.kind === 'instance' &&
      qualifiedName({ project: 'default', ...subject, name: subject.name ?? '' }) === name,
  );
  const shown = page.instances.find((each) => qualifiedName(each) === name);
  const hasLength = downtime === undefined || lane?.outage === null || fitsText(lane?.outage ?? '', downtime);
  assert(
    hasLength && shown?.outcome === outcome,
    'page',
    json.fromMs,
    `the page has "${lane?.label}" for ${name}`,
  );
}

/** An instance that the timeline shows down with its host, and nothing else, is listed as that. */
function outcomeMatches(
  { json }: Exports,
  instance: AffectedInstance,
  spans: readonly InstanceSpan[],
  assert: Assert,
): void {
  const down = spans.filter((span) => span.condition === 'down' && overlaps(span, json));
  if (down.length === 0) return;
  const { effect, outcome } = instance;
  const hasOwnProblem = json.trails.problems?.some(
    ({ subject }) => subject.kind === 'instance' && subject.name === instance.name,
  );
  const isOfHost = down.every(({ cause }) => cause?.kind === 'host') && hasOwnProblem !== true;
  const detail = `${qualifiedName(instance)} was down on the timeline, and is listed as ${outcome ?? effect}`;
  assert(outcome !== 'keptRunning' && !(isOfHost && effect === 'problem'), 'outcome', json.fromMs, detail);
}
