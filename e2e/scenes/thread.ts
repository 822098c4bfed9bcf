/**
 * The worker thread that plays one scene for the page transcripts, and then serves Rollcall's API. Every request
 * arrives at the same virtual time, so one page's requests cannot change another page.
 */

import { parentPort, workerData } from 'node:worker_threads';
import type { InjectOptions } from 'fastify';
import { installVirtualEnvironment } from '../simulation/virtual/install.ts';

const virtual = installVirtualEnvironment();
const { LAB_SCENES } = await import('./lab.ts');
const { site } = await import('./site.ts');
const { SMALL_SCENES } = await import('./small.ts');
const { wait } = await import('./stage.ts');
// The product loads this on demand, and virtual time would pass while its files are read.
await import('undici');

/** Polls start on whole seconds or at random. One that is cut off would hold its connection forever. */
const STOP_AT_MS = 500;
/** Lets the connections of a forwarded request become idle. */
const DRAIN_MS = 10;

const play = new Map(Object.entries({ ...LAB_SCENES, ...SMALL_SCENES, site })).get(workerData);
if (play === undefined) throw new Error(`there is no scene "${workerData}"`);

const { rollcall, cookie } = await virtual.run(1, async () => {
  const stage = await play();
  await wait(1 + (STOP_AT_MS - (Date.now() % 1000)) / 1000);
  return stage;
});

async function respond(request: InjectOptions): Promise<object> {
  const { statusCode, body } = await rollcall.inject({ ...request, headers: { cookie, ...request.headers } });
  await wait(DRAIN_MS / 1000);
  return { status: statusCode, text: body };
}

parentPort?.on('message', (request: InjectOptions) => {
  void virtual.revisit(() => respond(request)).then((response) => parentPort?.postMessage(response, []));
});
