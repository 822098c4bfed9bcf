/** `npm run check`: static checks. Started by bin/npm-scripts.mjs. */

import { spawn } from 'node:child_process';
import { dependencyBin, ROOT, SKIPPED, untilInterrupted } from '../program.ts';

type Step = readonly [title: string, program: string, args: readonly string[]];

/** The steps run in parallel. A failure does not stop other steps. */
const STEPS: readonly Step[] = [
  ['types', dependencyBin('tsc'), ['-b', '--checkers', '1']],
  ['lint and import boundaries', dependencyBin('oxlint'), []],
  ['format', dependencyBin('oxfmt'), ['--check']],
  ['unused files, exports and dependencies', dependencyBin('knip'), []],
  ['dependency licenses', process.execPath, [`${ROOT}/bin/check/licenses.ts`]],
  ['known advisories', process.execPath, [`${ROOT}/bin/check/advisories.ts`]],
  ['bill of materials', process.execPath, [`${ROOT}/packaging/sbom.ts`, `${ROOT}/.cache/sbom`]],
  ['build', process.execPath, [`${ROOT}/bin/npm-scripts.mjs`, 'build']],
];

const signal = untilInterrupted();
const results = await Promise.all(STEPS.map(runStep));
const titlesWith = (outcome: CheckStatus): string[] =>
  results.flatMap((result) => (result.outcome === outcome ? [result.title] : []));
const failed = titlesWith('FAILED');

if (failed.length > 0) process.stdout.write(`\nFAILED: ${failed.join('; ')}\n`);
const [passed, skipped] = [titlesWith('passed'), titlesWith('skipped')];
process.stdout.write(`\n${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped\n`);
process.exitCode = failed.length > 0 ? 1 : 0;

type CheckStatus = 'passed' | 'skipped' | 'FAILED';
type Result = { title: string; outcome: CheckStatus };

/** Buffers the output so that parallel steps do not interleave. */
async function runStep([title, program, args]: Step): Promise<Result> {
  const startedMs = performance.now();
  // Limit the linter to one thread, like tsc's --checkers: each extra thread checks the shared types again.
  const env = { ...process.env, GOMAXPROCS: '1' };
  const child = spawn(program, args, { cwd: ROOT, env, signal, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const exitCode = await new Promise<number | null>((resolve) => {
    child.on('error', (error) => (output += `${program}: ${error.message}\n`));
    child.on('close', resolve);
  });
  const outcome = exitCode === 0 ? 'passed' : exitCode === SKIPPED ? 'skipped' : 'FAILED';
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
  process.stdout.write(`\n=== ${title}\n${output}--- ${title}: ${outcome} (${seconds} s)\n`);
  return { title, outcome };
}
