/** Lists all routes of an app with URLs that can be requested. */

import type { FastifyInstance } from 'fastify';

export type Route = { method: string; url: string };

/** Sample values for route parameters. */
const SAMPLE_PARAMS: Readonly<Record<string, string>> = {
  ':cluster': 'prod',
  ':member': 'node-1',
  ':id': '1',
  '*': 'x',
};

/** Parses the router's printed tree, so that new routes are included automatically. */
export function routesOf(app: FastifyInstance): Route[] {
  const routes: Route[] = [];
  const branch: string[] = [];
  for (const line of app.printRoutes({ commonPrefix: true }).split('\n')) {
    const [, indent = '', piece, methods = ''] =
      /^((?:│ {3}| {4})*)(?:├|└)── (\S+)(?: \(([A-Z, -]+)\))?$/.exec(line) ?? [];
    if (piece === undefined) continue;
    branch.splice(indent.length / 4, Infinity, piece);
    const url = branch.join('').replaceAll(/:\w+|\*/g, (name) => SAMPLE_PARAMS[name] ?? name);
    for (const method of methods.split(', ').filter((name) => name !== '')) routes.push({ method, url });
  }
  return routes;
}
