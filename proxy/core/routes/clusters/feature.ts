import type { Feature } from '#core/http/feature.ts';
import { registerBreakdowns } from './breakdown-routes.ts';
import { registerDetails } from './detail-routes.ts';
import { registerHealth } from './health-routes.ts';
import { registerInstanceDetails } from './instance-detail-routes.ts';
import { registerInstances } from './instance-routes.ts';
import { registerInstanceSpans } from './instance-span-routes.ts';
import { registerMembers } from './member-routes.ts';
import { registerClusters } from './routes.ts';

export const clustersFeature: Feature = (app, deps) => {
  registerClusters(app, deps);
  registerDetails(app, deps);
  registerMembers(app, deps);
  registerBreakdowns(app, deps);
  registerInstances(app, deps);
  registerInstanceDetails(app, deps);
  registerInstanceSpans(app, deps);
  registerHealth(app, deps);
};
