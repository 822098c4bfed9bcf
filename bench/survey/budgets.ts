import { figure } from '../harness/format.ts';
import type { BudgetCheck } from '../harness/report.ts';
import type { Visit } from './part.ts';

const MEMBER = '/api/clusters/{cluster}/members/{member}';

/** The highest allowed costs on the large site, by the name of the visit and the column. They include the polling. */
const BUDGETS: Readonly<Record<string, Visit['costs']>> = {
  [`${MEMBER}/usage`]: { 'CPU s, repeated': 0.35 },
  [`${MEMBER}/usage (range=month)`]: { 'CPU s': 2.2, 'others wait s': 0.23 },
  [`${MEMBER}/storage (local pool, range=month)`]: { 'CPU s': 3.7, 'others wait s': 0.2 },
  [`${MEMBER}/storage (range=month)`]: { 'CPU s': 8 },
  [`${MEMBER}/storage (shared pool, range=month)`]: { 'CPU s': 4.3 },
  '/api/clusters/{cluster}/usage': { 'CPU s': 3.1 },
  '/api/clusters/{cluster}/usage (range=month)': { 'CPU s': 11 },
  '/api/clusters/{cluster}/review (30 days)': { 'CPU s': 1.1 },
  '/clusters/:cluster/resilience': { 'kB/min': 300 },
  '/clusters/:cluster/timeline': { 'kB/min': 300 },
  '/clusters/:cluster/instances': { 'kB/min': 700 },
  '/clusters/:cluster/members/:member': { 'requests/min': 18 },
};

export const budgetsOf = ({ name, costs }: Visit): BudgetCheck[] =>
  Object.entries(BUDGETS[name] ?? {}).map(([column, max]) => {
    const cost = costs[column] ?? NaN;
    return {
      metric: `large site, ${name}: ${column}`,
      budget: `at most ${max}`,
      measured: figure(cost),
      met: cost <= max,
    };
  });
