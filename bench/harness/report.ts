import { markdownTable } from './format.ts';
import { type Machine, machineLine } from './machine.ts';

/** A formatted measurement and its budget. */
export type BudgetCheck = { metric: string; budget: string; measured: string; met: boolean };

export type ResultTable = { title: string; columns: string[]; rows: string[][] };

export type BenchmarkResults = {
  /** Printed above the budgets. */
  tables?: ResultTable[];
  budgets: BudgetCheck[];
  /** Measurement conditions, printed below the budgets. */
  notes: string[];
};

export type BenchmarkReport = BenchmarkResults & {
  benchmark: string;
  machine: Machine;
  atMs: number;
  tookMs: number;
};

const formatBudgets = (budgets: readonly BudgetCheck[]): string =>
  markdownTable(
    ['', 'budget', 'measured', ''],
    budgets.map(({ metric, budget, measured, met }) => [
      metric,
      budget,
      measured,
      met ? 'ok' : '**exceeded**',
    ]),
  );

export function formatReport(report: BenchmarkReport): string {
  const { benchmark, machine, atMs, tookMs, tables = [], budgets, notes } = report;
  const when = new Date(atMs).toISOString().slice(0, 16).replace('T', ' ');
  const parts = [
    `### ${benchmark}`,
    `${when} UTC, ${Math.round(tookMs / 1000)} s. ${machineLine(machine)}.`,
    ...tables.flatMap(({ title, columns, rows }) => [`#### ${title}`, markdownTable(columns, rows)]),
    formatBudgets(budgets),
    ...(notes.length === 0 ? [] : [notes.map((note) => `- ${note}`).join('\n')]),
  ];
  return `${parts.join('\n\n')}\n`;
}
