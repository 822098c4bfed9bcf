import type { Feature } from '../../http/feature.ts';
import { createActions } from './actions.ts';
import { conflictWithRun } from './maintenance/conflicts.ts';
import { createDriver } from './maintenance/driver.ts';
import { createLatestRuns } from './maintenance/latest-runs.ts';
import { createMaintenance } from './maintenance/maintenance.ts';
import { createRevisionMarks } from './maintenance/revision-marks.ts';
import { registerMaintenance } from './maintenance/routes.ts';
import { createRollingStore } from './maintenance/store.ts';
import { registerActions } from './routes.ts';

export const actionsFeature: Feature = (app, deps) => {
  const store = createRollingStore(deps);
  const runs = createLatestRuns({ ...deps, store, marks: createRevisionMarks(deps) });
  const actions = createActions({
    ...deps,
    maintenanceConflict: (cluster, action) => conflictWithRun(runs.get(cluster).run, action),
  });
  const driver = createDriver({ ...deps, runs, actions });
  registerActions(app, { ...deps, actions });
  registerMaintenance(app, { ...deps, maintenance: createMaintenance({ ...deps, store, runs }) });
  return {
    async start() {
      await actions.startTracking();
      await driver.start();
    },
    stop() {
      driver.stop();
      actions.stop();
    },
  };
};
