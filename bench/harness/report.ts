import { markdownTable } from './format.ts';
import { type Machine, machineLine } from './machine.ts';

export type ReportTable = { title: string; columns: string[]; rows: string[][] };

/** Samples are in round order. */
export type SampleSeries = { name: string; unit: string; samples: number[] };

/** A formatted measurement and its budget. */
export type BudgetCheck = { metric: string; budget: string; measured: string; met: boolean };

export type BenchmarkResults = {
  budgets: BudgetCheck[];
  tables: ReportTable[];
  /** Measurement conditions, printed below the tables. */
  notes: string[];
  series: SampleSeries[];
};

export type BenchmarkReport = BenchmarkResults & {
  benchmark: string;
  machine: Machine;
  atMs: number;
  tookMs: number;
};

export const formatBudgets = (budgets: readonly BudgetCheck[]): string =>
  markdownTable(
    ['', 'budget', 'measured', ''],
    budgets.map(({ metric, budget, measured, met }) => [
      metric,
      budget,
      measured,
      met ? 'ok' : '**exceeded**',
    ]),
  );

export function formatReport({
  benchmark,
  machine,
  atMs,
  tookMs,
  budgets,
  tables,
  notes,
}: BenchmarkReport): string {
  const when = new Date(atMs).toISOString().slice(0, 16).replace('T', ' ');
  const parts = [
    `### ${benchmark}`,
    `${when} UTC, ${Math.round(tookMs / 1000)} s. ${machineLine(machine)}.`,
    formatBudgets(budgets),
    ...tables.map(({ title, columns, rows }) => `**${title}**\n\n${markdownTable(columns, rows)}`),
    ...(notes.length === 0 ? [] : [notes.map((note) => `- ${note}`).join('\n')]),
  ];
  return `${parts.join('\n\n')}\n`;
}
