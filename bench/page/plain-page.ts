import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Scope } from '../harness/scope.ts';

/**
 * Serves a static member table without scripts or styles, as a baseline for the browser's own load time.
 * Returns its URL.
 */
export async function servePlainPage(scope: Scope, members: number): Promise<string> {
  const page = plainPage(members);
  const server = createServer((_request, response) =>
    response
      .writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' })
      .end(page),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  scope.own({
    async close() {
      server.closeAllConnections();
      server.close();
    },
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no TCP port');
  return `http://127.0.0.1:${address.port}/`;
}

function plainPage(members: number): string {
  const rows = Array.from(
    { length: members },
    (_, index) =>
      `<tr><td><a href="/members/node-${index + 1}">node-${index + 1}</a></td><td>Online</td><td>Fully operational</td>` +
      `<td>database</td><td>https://127.0.0.1:${8443 + index}</td><td>x86_64</td></tr>`,
  );
  const names = ['Name', 'Status', 'Message', 'Roles', 'URL', 'Architecture'];
  const head = names.map((name) => `<th>${name}</th>`).join('');
  return (
    `<!doctype html><html lang="en"><meta charset="utf-8"><title>${members} members</title>` +
    `<table><thead><tr>${head}</tr></thead><tbody>${rows.join('\n')}</tbody></table></html>`
  );
}
