/**
 * Worker thread started by `history.ts`. Reading the size of a large history on the main thread would distort
 * the timing checks.
 */

import { parentPort, workerData } from 'node:worker_threads';
import { readSize } from '#core/history/upkeep/size.ts';
import { allowDistantServers } from '#core/util/connection-attempts.ts';

allowDistantServers();
parentPort?.postMessage(await readSize(workerData));
