import type { Feature } from '#core/http/feature.ts';
import type { Actions } from '../actions/actions.ts';
import { conflictWithRun } from './conflicts.ts';
import { createDriver } from './driver.ts';
import { createLatestRuns } from './latest-runs.ts';
import { createMaintenance } from './maintenance.ts';
import { createRevisionMarks } from './revision-marks.ts';
import { registerMaintenance } from './routes.ts';
import { createRollingStore } from './store.ts';

export const maintenanceFeature: Feature<{ actions: Actions }> = (app, deps) => {
  const store = createRollingStore(deps);
  const runs = createLatestRuns({ ...deps, store, marks: createRevisionMarks(deps) });
  deps.actions.setMaintenanceCheck((cluster, action) => conflictWithRun(runs.get(cluster).run, action));
  registerMaintenance(app, { ...deps, maintenance: createMaintenance({ ...deps, store, runs }) });
  return createDriver({ ...deps, runs });
};
