import type { Feature } from '#core/http/feature.ts';
import { registerAllChanges } from './all-changes-routes.ts';
import { registerChanges } from './changes-routes.ts';
import { registerEvents } from './events-routes.ts';
import { registerSamples } from './samples-routes.ts';
import { registerStatusHistory } from './status-history-routes.ts';
import { registerTrends } from './trends-routes.ts';
import { registerUptime } from './uptime-routes.ts';

export const historyFeature: Feature = (app, deps) => {
  registerStatusHistory(app, deps);
  registerTrends(app, deps);
  registerUptime(app, deps);
  registerChanges(app, deps);
  registerAllChanges(app, deps);
  registerEvents(app, deps);
  registerSamples(app, deps);
};
