/** Drives WebKitGTK's MiniBrowser under Xvfb through classic WebDriver: https://www.w3.org/TR/webdriver2/ */

import { vi } from 'vitest';
import { z } from 'zod';
import { whyMissing } from '../packages/needs.ts';
import { freePort } from '../proxy-process.ts';
import { type Driver, type Engine, type Launch, startProgram, WAIT, WINDOW } from './driver.ts';
import { startRecordingProxy, TAKE_RECORDED_ERRORS } from './recording-proxy.ts';

export const webkit: Engine = {
  name: 'WebKitGTK',
  whyNot: whyMissing('webkit'),
  launch,
};

async function launch(options: Launch): Promise<Driver> {
  const screen = `${WINDOW.width}x${WINDOW.height}x24`;
  const xvfb = startProgram(options, ['Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', screen]);
  const display = await xvfb.printed(/^(\d+)\n/m);
  const port = await freePort();
  startProgram(options, ['WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`], {
    DISPLAY: `:${display}`,
    // Without a GPU, OpenGL is emulated, which is slower than painting directly.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
  });

  async function send(method: string, path: string, body?: object): Promise<unknown> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const { value } = z.object({ value: z.unknown() }).parse(await response.json());
    if (!response.ok) throw new Error(`${method} ${path}: ${JSON.stringify(value)}`);
    return value;
  }

  await vi.waitFor(() => send('GET', '/status'), WAIT);
  const recorder = await startRecordingProxy(options.defer);
  const proxy = `127.0.0.1:${recorder.port}`;
  const alwaysMatch = { proxy: { proxyType: 'manual', httpProxy: proxy, sslProxy: proxy } };
  const created = await send('POST', '/session', { capabilities: { alwaysMatch } });
  const session = `/session/${z.object({ sessionId: z.string() }).parse(created).sessionId}`;
  options.defer(() => send('DELETE', session));
  await send('POST', `${session}/window/rect`, WINDOW);

  const evaluate: Driver['evaluate'] = (expression) =>
    send('POST', `${session}/execute/sync`, { script: `return (${expression});`, args: [] });
  return {
    evaluate,
    async open(url) {
      // Closing the last tab would end the session.
      const tab = await send('POST', `${session}/window/new`, { type: 'tab' });
      await send('DELETE', `${session}/window`);
      await send('POST', `${session}/window`, z.object({ handle: z.string() }).parse(tab));
      recorder.origins.add(new URL(url).origin);
      await send('POST', `${session}/url`, { url });
    },
    perform: async (source) => {
      await send('POST', `${session}/actions`, { actions: [source] });
    },
    pendingRequests: () => [...recorder.pending].map(String),
    async takeErrors() {
      const recorded = z.array(z.string()).parse(await evaluate(TAKE_RECORDED_ERRORS));
      return [...recorder.failedResponses.splice(0), ...recorded];
    },
  };
}
