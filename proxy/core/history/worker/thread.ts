/**
 * The worker thread that owns the store, so that disk I/O never blocks the dashboard. Started by
 * `../worker.ts`.
 */

import { parentPort, workerData } from 'node:worker_threads';
import { allowDistantServers } from '#core/util/connection-attempts.ts';
import type { Result } from '#core/util/result.ts';
import type { ConversionOptions } from '../migration/convert.ts';
import type { SqlStore } from '../sql/store.ts';
import { openSqlite } from '../sqlite.ts';
import type { StoreFailure } from '../store.ts';
import { onDamagedRow } from '../upkeep/damaged-rows.ts';
import type { Args, Call, Method, ThreadData } from './calls.ts';
import { createPostgresHandle, createStoreHandle } from './store-handle.ts';

allowDistantServers();
const { location, clusters }: ThreadData = workerData;
const conversion: ConversionOptions = {
  clusters,
  attempts: {},
  log: (level, message) => parentPort?.postMessage({ progress: { level, message } }),
};
const handle =
  typeof location === 'string'
    ? createStoreHandle(location, (path, options) => openSqlite(path, { ...options, conversion }))
    : createPostgresHandle((await import('../postgres.ts')).openPostgres(location), conversion);
parentPort?.postMessage({ isLoaded: true });

async function handleCall(call: Call): Promise<Result<unknown, StoreFailure>> {
  if (call.method === 'close') {
    await handle.close();
    return { ok: true, value: undefined };
  }
  const { method, args } = call;
  return handle.use(method, (store) => run(store, method, args));
}

function run<M extends Method>(
  store: { [Each in Method]: (...args: Args[Each]) => ReturnType<SqlStore[Each]> },
  method: M,
  args: Args[M],
): Promise<Result<unknown, StoreFailure>> {
  return store[method](...args);
}

onDamagedRow((damaged) => parentPort?.postMessage({ damaged }));

parentPort?.on('message', (call: Call) => {
  void handleCall(call).then((result) => {
    parentPort?.postMessage({ id: call.id, result });
    if (call.method === 'close') parentPort?.close();
  });
});
