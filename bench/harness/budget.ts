import { figure } from './format.ts';
import type { BudgetCheck } from './report.ts';

export const atMost = (metric: string, measured: number, max: number, unit: string): BudgetCheck => ({
  metric,
  budget: `at most ${max} ${unit}`,
  measured: `${figure(measured)} ${unit}`,
  met: measured <= max,
});
