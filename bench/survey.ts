/** Visits every GET route, page and command on a small and a large site, and lists their costs, the worst first. */

import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults, ResultTable } from './harness/report.ts';
import { inScope } from './harness/scope.ts';
import { budgetsOf } from './survey/budgets.ts';
import { commands } from './survey/commands.ts';
import { pages } from './survey/pages.ts';
import type { Visit } from './survey/part.ts';
import { routes } from './survey/routes.ts';
import { startTarget } from './survey/target.ts';
import { viewers } from './survey/viewers.ts';

const PARTS = { routes, pages, commands, viewers };

function choose<T extends string>(option: string, all: readonly T[], given: string | undefined): T[] {
  const chosen = all.filter((each) => (given ?? each) === each);
  if (chosen.length === 0) throw new RangeError(`--${option} ${given}: expected one of ${all.join(', ')}`);
  return chosen;
}

function tableOf(title: string, visits: readonly Visit[], sortedBy: string): ResultTable {
  const columns = Object.keys(visits[0]?.costs ?? {});
  const rows = visits
    .toSorted((a, b) => (b.costs[sortedBy] ?? 0) - (a.costs[sortedBy] ?? 0))
    .map(({ name, costs, remark = '' }) => [name, ...Object.values(costs).map(figure), remark]);
  return { title, columns: ['', ...columns, ''], rows };
}

await runBenchmark({
  name: 'survey',
  summary: 'Costs of every GET route, page and command. --filter selects those whose name contains TEXT.',
  option: ['minutes', 2],
  selectors: { part: 'routes|pages|commands|viewers', site: 'small|large', filter: 'TEXT' },
  async measure(minutes, _scope, report, { part, site, filter = '' }): Promise<BenchmarkResults> {
    const parts = choose('part', ['routes', 'pages', 'commands', 'viewers'], part);
    const isSelected = (name: string): boolean => name.includes(filter);
    const results: Required<BenchmarkResults> = { tables: [], budgets: [], notes: [] };
    for (const size of choose('site', ['small', 'large'], site))
      await inScope(async (scope) => {
        const progress = (text: string): void => report(`${size} site: ${text}`);
        const target = await startTarget(scope, size, progress);
        for (const name of parts) {
          progress(name);
          const { visitAll, sortedBy } = PARTS[name];
          const all = await Array.fromAsync(visitAll({ scope, target, minutes, isSelected, progress }));
          if (all.length === 0) continue;
          const visits = all.filter((each) => 'costs' in each);
          const omissions = all.filter((each) => 'reason' in each);
          const failures = omissions.filter(({ isFailure }) => isFailure).length;
          if (visits.length > 0) results.tables.push(tableOf(`${size} site: ${name}`, visits, sortedBy));
          results.budgets.push(
            {
              metric: `${size} site: ${name} that failed`,
              budget: 'none',
              measured: String(failures),
              met: failures === 0,
            },
            ...(size === 'large' ? visits.flatMap(budgetsOf) : []),
          );
          results.notes.push(
            ...omissions.map((each) => `Not measured on the ${size} site: ${each.name}: ${each.reason}`),
          );
        }
      });
    if (results.budgets.length === 0) throw new RangeError(`--filter ${filter}: no name contains this text`);
    return results;
  },
});
