/**
 * A server in a worker thread, so that it can respond while the test thread is blocked. The shared `step`
 * value controls it. 0: respond immediately. 1: hold the next response and post a message. 2: send it. 3:
 * sent.
 */

import { createServer } from 'node:https';
import { parentPort, workerData } from 'node:worker_threads';

const { certPem, keyPem, step }: { certPem: string; keyPem: string; step: Int32Array } = workerData;

const server = createServer({ cert: certPem, key: keyPem }, (_request, response) => {
  const isHeld = Atomics.load(step, 0) === 1;
  if (isHeld) {
    parentPort?.postMessage('asked');
    Atomics.wait(step, 0, 1);
  }
  response.end('{}', () => {
    if (!isHeld) return;
    Atomics.store(step, 0, 3);
    Atomics.notify(step, 0);
  });
});
server.listen(0, '127.0.0.1', () => parentPort?.postMessage(server.address()));
