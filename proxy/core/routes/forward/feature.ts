import type { Feature } from '#core/http/feature.ts';
import { createEventsEndpoint } from './event-routes.ts';
import { registerForward } from './routes.ts';

export const forwardFeature: Feature = (app, { config, clusters, access, acceptUpgrades, now }) => {
  const events = createEventsEndpoint({ clusters, hosts: new Set(config.hosts), access });
  acceptUpgrades(events.shouldUpgrade);
  registerForward(app, { clusters, events, now });
  return { stop: events.close };
};
