/**
 * A child process that polls the cluster in `WATCHED` (JSON) until it receives input. It prints one line per
 * step and exits when its event loop is empty. The last line is the idle time before exit, in ms.
 */

import { once } from 'node:events';
import { z } from 'zod';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { firstSnapshot } from '#core/cluster/state/snapshot.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { createCostlyRequests } from '#core/lxd/costly-requests.ts';
import { createEndpoints } from '#core/lxd/endpoints.ts';
import { systemClock } from '#core/util/clock.ts';
import { pollCluster } from '../poll-cluster.ts';

const Watched = z.object({
  identity: z.object({ clientCertPem: z.string(), clientKeyPem: z.string(), serverFingerprint: z.string() }),
  endpoints: z.array(z.string()),
});

const { identity, endpoints } = Watched.parse(JSON.parse(process.env['WATCHED'] ?? ''));
const say = (line: string): void => void process.stdout.write(`${line}\n`);
const costly = createCostlyRequests({ clock: systemClock });
const client = costly.limit(createLxdClient(identity));
const cluster = { key: 'test', name: 'test', demo: false, rollCallIntervalMs: 50, probeIntervalMs: 50 };
const first = firstSnapshot(cluster, Date.now());
const watcher = pollCluster({
  cluster,
  first,
  recording: () => first.recording,
  client,
  costly,
  endpoints: createEndpoints(endpoints),
  validity: () => ({ clientNotAfterMs: null, serverNotAfterMs: null }),
  publish: ({ members }) => say(members.map(({ probe }) => probe.state).join(' ')),
  details: createMemberDetails(),
  onFrame: () => {},
  onMismatch: () => {},
  clock: systemClock,
  // Minimizes the delay before the event socket connects.
  random: () => 0,
});
await once(process.stdin, 'data');
process.stdin.destroy();
watcher.stop();
await client.close();
const stopped = performance.eventLoopUtilization();
process.once('exit', () => say(`${performance.eventLoopUtilization(stopped).idle}`));
