import { DISPLAY, USER } from '#core/domain/access/audience.ts';
import type { Feature } from '#core/http/feature.ts';
import { readBuildId } from '#core/http/plugins/static.ts';
import { createQuota } from '#core/http/quota.ts';
import { createHub } from './hub.ts';
import { trackOpenRequests } from './open-requests.ts';
import { registerStream } from './routes.ts';

const MAX_STREAMS = 2000;
const MAX_STREAMS_PER_ADDRESS = 100;

export const streamFeature: Feature = (app, deps) => {
  const { config, clusters, store, access, staticDir, run, version, reloadProblem, now } = deps;
  const beatMs = config.rollCallIntervalMs;
  const requests = trackOpenRequests(app, store);
  const shared = {
    clusters,
    run,
    version,
    build: readBuildId(staticDir),
    beatMs,
    reloadProblemAtMs: () => reloadProblem()?.atMs,
    working: requests.ids,
    now,
  };
  const hubs = {
    user: createHub({ ...shared, audience: USER }),
    display: createHub({ ...shared, audience: DISPLAY }),
  };
  const quota = createQuota(MAX_STREAMS_PER_ADDRESS);
  registerStream(app, { clusters, hubs, access, maxReaders: MAX_STREAMS, quota });
  return {
    stop() {
      requests.stop();
      for (const hub of Object.values(hubs)) hub.close();
    },
  };
};
