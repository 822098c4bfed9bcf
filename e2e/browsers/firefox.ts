/** Drives Firefox through WebDriver BiDi: https://www.w3.org/TR/webdriver-bidi/ */

import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { z } from 'zod';
import { whyMissing } from '../packages/needs.ts';
import {
  type Driver,
  type Engine,
  failedResponse,
  type Launch,
  listen,
  startProgram,
  WINDOW,
} from './driver.ts';

const Message = z.discriminatedUnion('type', [
  z.object({ type: z.literal('success'), id: z.number(), result: z.unknown() }),
  z.object({ type: z.literal('error'), id: z.number(), error: z.string(), message: z.string() }),
  z.object({ type: z.literal('event'), method: z.string(), params: z.unknown() }),
]);
const Tab = z.object({ context: z.string() });
const LogEntry = z.object({ level: z.string(), text: z.string().nullable() });
const NetworkEvent = z.object({
  context: z.string().nullable(),
  request: z.object({ request: z.string(), url: z.string() }),
  response: z.object({ status: z.number() }).optional(),
});
const Evaluated = z.discriminatedUnion('type', [
  z.object({ type: z.literal('success'), result: z.object({ value: z.string() }) }),
  z.object({ type: z.literal('exception'), exceptionDetails: z.object({ text: z.string() }) }),
]);

/** Remote control turns off most background services. The proxy catches the rest. */
const preferences = (proxyPort: number): Record<string, string | number | boolean> => ({
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': proxyPort,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': proxyPort,
  // Firefox would connect directly when the proxy fails.
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
  // Name lookups do not use the proxy.
  'network.dns.forceResolve': '127.0.0.1',
  'network.dns.native_https_query': false,
  'network.trr.mode': 5,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'extensions.update.enabled': false,
  // Animations use a lot of CPU without a GPU.
  'ui.prefersReducedMotion': 1,
});

export const firefox: Engine = {
  name: 'Firefox',
  whyNot: whyMissing('firefox'),
  launch,
};

async function launch(options: Launch): Promise<Driver> {
  // A proxy that forwards nothing. Firefox does not use it for loopback addresses.
  const proxy = createServer((_request, response) => response.writeHead(403).end());
  const lines = Object.entries(preferences(await listen(proxy, options.defer))).map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
  );
  await writeFile(join(options.home, 'user.js'), lines.join(''));
  const program = startProgram(
    options,
    ['firefox-esr', '--headless', '--no-remote', '--profile', options.home, '--remote-debugging-port=0'],
    { MOZ_CRASHREPORTER_DISABLE: '1' },
  );
  const address = await program.printed(/WebDriver BiDi listening on (ws:\S+)\n/);

  let tab: z.infer<typeof Tab> | undefined;
  const errors: string[] = [];
  const requests = new Map<string, { context: string | null; url: string }>();
  const send = await connect(`${address}/session`, (method, params) => {
    if (method === 'log.entryAdded') {
      const { level, text } = LogEntry.parse(params);
      if (level === 'error') errors.push(text ?? 'an error without text');
    } else {
      const { context, request, response } = NetworkEvent.parse(params);
      if (method === 'network.beforeRequestSent')
        requests.set(request.request, { context, url: request.url });
      else requests.delete(request.request);
      if (response !== undefined && response.status >= 400)
        errors.push(failedResponse(request.url, response.status));
    }
  });
  await send('session.new', { capabilities: {} });
  await send('session.subscribe', {
    events: [
      'log.entryAdded',
      'network.beforeRequestSent',
      'network.responseCompleted',
      'network.fetchError',
    ],
  });

  const evaluate: Driver['evaluate'] = async (source) => {
    const expression = `JSON.stringify((${source}) ?? null)`;
    const reply = Evaluated.parse(
      await send('script.evaluate', { expression, target: tab, awaitPromise: false }),
    );
    if (reply.type === 'exception') throw new Error(reply.exceptionDetails.text);
    return JSON.parse(reply.result.value);
  };
  return {
    evaluate,
    async open(url) {
      if (tab !== undefined) await send('browsingContext.close', tab);
      tab = Tab.parse(await send('browsingContext.create', { type: 'tab' }));
      await send('browsingContext.setViewport', { ...tab, viewport: WINDOW });
      await send('browsingContext.navigate', { ...tab, url, wait: 'complete' });
    },
    perform: async (source) => {
      await send('input.performActions', { ...tab, actions: [source] });
    },
    pendingRequests: () =>
      [...requests.values()].filter(({ context }) => context === tab?.context).map(({ url }) => url),
    async takeErrors() {
      // The reply follows the events that the page has already sent.
      await evaluate('null');
      return errors.splice(0);
    },
  };
}

async function connect(
  url: string,
  onEvent: (method: string, params: unknown) => void,
): Promise<(method: string, params: object) => Promise<unknown>> {
  const socket = new WebSocket(url);
  await once(socket, 'open');
  const pending = new Map<number, PromiseWithResolvers<unknown>>();
  socket.on('message', (data: Buffer) => {
    const message = Message.parse(JSON.parse(data.toString()));
    if (message.type === 'event') onEvent(message.method, message.params);
    else if (message.type === 'success') pending.get(message.id)?.resolve(message.result);
    else pending.get(message.id)?.reject(new Error(`${message.error}: ${message.message}`));
  });
  socket.on('close', () => {
    for (const reply of pending.values()) reply.reject(new Error('Firefox closed the connection.'));
  });
  let lastId = 0;
  return (method, params) => {
    const id = ++lastId;
    const reply = Promise.withResolvers<unknown>();
    pending.set(id, reply);
    socket.send(JSON.stringify({ id, method, params }), (error) => error && reply.reject(error));
    return reply.promise.finally(() => pending.delete(id));
  };
}
