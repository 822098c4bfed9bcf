import { resolve } from 'node:path';
import type { CommandArgs } from '#core/cli/command-line.ts';
import { toColumns } from '#core/cli/history/columns.ts';
import type { Output } from '#core/cli/output.ts';
import { DEFAULT_FILE } from '#core/config/parse-config.ts';
import { type DoctorOptions, runChecks } from './doctor.ts';
import { type Finding, type Level, LEVELS, worstOf } from './finding.ts';

/** As in other commands, exit code 2 means an error that retrying will not fix. */
const EXIT_CODE_BY_LEVEL: Record<Level, number> = { ok: 0, note: 0, warning: 1, problem: 2 };

export type DoctorReport = {
  /** Start time, in Unix milliseconds. */
  atMs: number;
  tookMs: number;
  worst: Level;
  findings: Finding[];
};

export type DoctorCommand = Omit<DoctorOptions, 'settingsFile'> & { given: CommandArgs; cwd: string };

export async function doctorCommand({ given, cwd, ...target }: DoctorCommand): Promise<Output> {
  const atMs = target.now();
  const settingsFile = resolve(cwd, given.values.config ?? DEFAULT_FILE);
  const findings = await runChecks({ configOption: given.values.config, ...target, settingsFile });
  const report = { atMs, tookMs: target.now() - atMs, worst: worstOf(findings), findings };
  return {
    exitCode: EXIT_CODE_BY_LEVEL[report.worst],
    stdout: given.switches.has('json') ? `${JSON.stringify(report, null, 2)}\n` : reportAsText(report),
    stderr: '',
  };
}

/** Formats the findings as a table, with each suggested fix below its row. */
export function reportAsText({ findings, tookMs }: DoctorReport): string {
  const rows = mergePassedChecks(findings);
  const cells = rows.map(({ finding, checks, subject, what }) => [
    finding,
    checks,
    printable(subject),
    printable(what),
  ]);
  const [head = '', ...lines] = toColumns([HEADER, ...cells], 'words');
  const indent = ' '.repeat(head.indexOf(HEADER[1]));
  return [
    head,
    ...rows.flatMap(({ remedy }, index) => [
      lines[index] ?? '',
      ...(remedy === null ? [] : [`${indent}→ ${printable(remedy)}`]),
    ]),
    '',
    `${summary(findings)} (in ${(tookMs / 1000).toFixed(1)} s)`,
    '',
  ].join('\n');
}

const HEADER = ['finding', 'check', 'subject', 'details'] as const;

type Row = Pick<Finding, 'finding' | 'subject' | 'what' | 'remedy'> & { checks: string };

/** Merges the passed checks of each subject into one row, at the position of the first. */
function mergePassedChecks(findings: readonly Finding[]): Row[] {
  const rows: Row[] = [];
  const good = new Map<string, Row>();
  for (const { check, finding, subject, what, remedy } of findings) {
    const before = finding === 'ok' ? good.get(subject) : undefined;
    if (before !== undefined) {
      if (!before.checks.split(' ').includes(check)) before.checks += ` ${check}`;
      before.what += `; ${what}`;
      continue;
    }
    const row = { checks: check, finding, subject, what, remedy };
    rows.push(row);
    if (finding === 'ok') good.set(subject, row);
  }
  return rows;
}

function summary(findings: readonly Finding[]): string {
  const counts = LEVELS.toReversed().flatMap((level) => {
    const count = findings.filter(({ finding }) => finding === level).length;
    if (level === 'ok' || count === 0) return [];
    return [count === 1 ? `1 ${level}` : `${count} ${level}s`];
  });
  return counts.length === 0 ? 'No problems found' : counts.join(', ');
}

/** Strips control characters: server responses are untrusted and may contain terminal escape sequences. */
const printable = (text: string): string =>
  text.replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ').slice(0, MAX_CELL_LENGTH);
const MAX_CELL_LENGTH = 700;
