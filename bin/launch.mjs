import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureBuilds } from './build.mjs';
import { startNode, superviseAll, superviseInSequence } from './child.mjs';
import { ensureDependencies } from './dependencies.mjs';
import { ensureNode } from './node-runtime.mjs';
import { report } from './progress.mjs';

export const ROOT = dirname(dirname(fileURLToPath(import.meta.url)));

/**
 * Installs Node and the dependencies if necessary, builds, and runs the programs.
 *
 * @param {object} plan
 * @param {'production' | 'full'} plan.dependencies
 * @param {boolean} [plan.builds] whether to build the web app and the proxy first
 * @param {boolean} [plan.bundlesNode] whether the programs copy their Node into a release
 * @param {string[][]} plan.programs the Node arguments of each program
 * @param {boolean} [plan.inSequence] whether the programs run one after another instead of concurrently
 * @param {string[]} [plan.ownNodeFlags] further Node arguments if the programs run on the Node in `.node/`
 * @param {boolean} [plan.input] whether the programs read stdin
 * @param {string} [plan.cwd] defaults to the package directory
 * @returns {Promise<number>} the exit code
 */
export async function launch({
  dependencies,
  builds = false,
  bundlesNode = false,
  programs,
  inSequence = false,
  ownNodeFlags = [],
  input = false,
  cwd = ROOT,
}) {
  try {
    const { node, env } = await ensureNode(ROOT, bundlesNode);
    await ensureDependencies(ROOT, dependencies, env);
    if (builds) await ensureBuilds(ROOT, { node, env });
    if (programs.length === 0) return 0;
    const flags = node.startsWith(join(ROOT, '.node', sep)) ? ownNodeFlags : [];
    const start = (args) => startNode(node, [...flags, ...args], { cwd, env, input });
    return await (inSequence ? superviseInSequence(programs, start) : superviseAll(programs.map(start)));
  } catch (error) {
    return report(error);
  }
}
