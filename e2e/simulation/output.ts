/** Formats the results of runs for the terminal. Times are seconds on the scale of a step's `atS`. */

import { HARMS, harmOf, worstHarm } from './check/harm.ts';
import { isHarmful } from './check/lapse.ts';
import { seconds } from './check/spans.ts';
import type { InvariantResult, Violation } from './checker.ts';
import type { RunResult } from './run.ts';
import type { Scenario, Step } from './scenario.ts';

const LINES_BEFORE = 25;
const LINES_AFTER = 8;
const MAX_VIOLATIONS = 5;

const timeOf = ({ startedAtMs }: RunResult, atMs: number): string =>
  `${Math.round((atMs - startedAtMs) / 1000)} s`;

const describeStep = ({ kind, atS: _atS, ...fields }: Step): string =>
  [kind, ...Object.entries(fields).map(([name, value]) => `${name}=${String(value)}`)].join(' ');

/** `selector` is an invariant or a kind of violation. */
export const violationsOf = ({ invariants }: RunResult, selector: string): Violation[] =>
  invariants.flatMap(({ invariant, violations }) =>
    violations.filter(({ kind }) => selector === invariant || selector === kind),
  );

export const kindsOf = (invariants: readonly InvariantResult[]): string[] =>
  [...new Set(invariants.flatMap(({ violations }) => violations.map(({ kind }) => kind)))].toSorted();

export const harmfulKindsOf = (invariants: readonly InvariantResult[]): string[] =>
  kindsOf(invariants.map((each) => ({ ...each, violations: each.violations.filter(isHarmful) })));

function describeLapse(violation: Violation): string {
  const { lapse } = violation;
  if (lapse === undefined) return '';
  const end = lapse.lastsUntilRepair ? ', until the repair' : '';
  return ` (lasted ${seconds(lapse.durationMs)}${end}${isHarmful(violation) ? ': harmful' : ''})`;
}

export const violationLines = (seed: number, result: RunResult, selector: string): string[] =>
  violationsOf(result, selector).map((violation) => {
    const { kind, atMs, message } = violation;
    return `seed ${seed}: (${harmOf(kind)}) ${kind.split('/')[0]} at ${timeOf(result, atMs)}: ${message}${describeLapse(violation)}`;
  });

export function scenarioLines({ setup, steps }: Scenario): string[] {
  const { version, access, members, instances, healing, runsOn = 'none', gateway = 'none', disorder } = setup;
  return [
    `Setup: ${version} access=${access} members=${members} instances=${instances.length} healing=${healing} runsOn=${runsOn} gateway=${gateway}`,
    ...(disorder ? [`Disorder: maxDelayMs=${disorder.maxDelayMs} bootS=${disorder.bootS}`] : []),
    'Schedule:',
    ...steps.map((step) => `${`${step.atS} s`.padStart(8)}  ${describeStep(step)}`),
  ];
}

/** With a violation, returns only the lines around it. */
export function timelineLines(result: RunResult, violation?: Violation): string[] {
  const { timeline, log } = result;
  if (timeline.length === 0) return [];
  const entries = [
    ...timeline,
    ...log.steps.flatMap(({ step, fromMs, toMs }) => [
      { atMs: fromMs, source: 'step', text: describeStep(step) },
      ...(toMs === null ? [] : [{ atMs: toMs, source: 'step', text: `end of ${describeStep(step)}` }]),
    ]),
    { atMs: log.repairedAtMs, source: 'step', text: 'everything is repaired' },
    ...(violation === undefined ? [] : [{ atMs: violation.atMs, source: 'FAILED', text: violation.message }]),
  ].toSorted((a, b) => a.atMs - b.atMs);
  const index = entries.findIndex(({ source }) => source === 'FAILED');
  const shown =
    index === -1 ? entries : entries.slice(Math.max(0, index - LINES_BEFORE), index + LINES_AFTER);
  return [
    `Timeline (0 s is ${new Date(result.startedAtMs).toISOString()}):`,
    ...shown.map(
      ({ atMs, source, text }) => `${timeOf(result, atMs).padStart(8)}  ${source.padEnd(8)}  ${text}`,
    ),
  ];
}

export const failureLines = (scenario: Scenario, result: RunResult, kind: string): string[] => [
  ...violationLines(scenario.seed, result, kind).slice(0, MAX_VIOLATIONS),
  ...scenarioLines(scenario),
  ...timelineLines(result, violationsOf(result, kind)[0]),
  '',
];

/** `results` has one entry per run and invariant. */
export function summaryLines(results: readonly InvariantResult[]): string[] {
  const groups = [...Map.groupBy(results, ({ invariant }) => invariant)];
  const width = Math.max(0, ...groups.map(([name]) => name.length));
  const row = (name: string, ...cells: (string | number)[]): string =>
    name.padEnd(width) + cells.map((cell) => String(cell).padStart(13)).join('');
  return [
    row('Invariant', 'Applied', 'Violations', 'Failed runs'),
    ...groups.map(([name, runs]) =>
      row(
        name,
        runs.reduce((sum, { applied }) => sum + applied, 0),
        runs.reduce((sum, { violations }) => sum + violations.length, 0),
        runs.filter(({ violations }) => violations.length > 0).length,
      ),
    ),
  ];
}

/** Counts each failed run under its worst class. `runs` has the kinds of violation of each run. */
export const harmLines = (runs: readonly string[][]): string[] =>
  Object.entries(HARMS).map(
    ([harm, meaning]) =>
      `Class (${harm}), ${meaning}: ${runs.filter((kinds) => worstHarm(kinds) === harm).length}`,
  );

export const allViolations = (seed: number, result: RunResult): string[] =>
  result.invariants.flatMap(({ invariant }) => violationLines(seed, result, invariant));

/** `counts` has the number of chat messages of each incident. */
export function messageLine(counts: readonly number[]): string {
  const groups = [
    ...Map.groupBy(
      counts.toSorted((a, b) => a - b),
      (count) => count,
    ),
  ];
  const shares = groups.map(([count, same]) => `${count} in ${same.length}`);
  const mean = counts.reduce((sum, count) => sum + count, 0) / counts.length;
  return counts.length === 0
    ? 'Incidents: 0.'
    : `Incidents: ${counts.length}. Chat messages per incident: ${mean.toFixed(1)} on average (${shares.join(', ')}).`;
}
