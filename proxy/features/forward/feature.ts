import type { Feature } from '../../http/feature.ts';
import { createEventsDoor } from './event-routes.ts';
import { registerForward } from './routes.ts';

export const forwardFeature: Feature = (app, { config, clusters, access, acceptUpgrades, now }) => {
  const events = createEventsDoor({ clusters, hosts: new Set(config.hosts), access });
  acceptUpgrades(events.opensFor);
  registerForward(app, { clusters, events, now });
  return { stop: events.close };
};
