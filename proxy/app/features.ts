import type { Digests } from '../core/http/digests.ts';
import type { Feature } from '../core/http/feature.ts';
import { activityFeature } from '../core/routes/activity/feature.ts';
import { authFeature } from '../core/routes/auth/feature.ts';
import { clustersFeature } from '../core/routes/clusters/feature.ts';
import { forwardFeature } from '../core/routes/forward/feature.ts';
import { historyFeature } from '../core/routes/history/feature.ts';
import { installationFeature } from '../core/routes/installation/feature.ts';
import { instanceProblemsFeature } from '../core/routes/instance-problems/feature.ts';
import { instanceWatchFeature } from '../core/routes/instance-watch/feature.ts';
import { streamFeature } from '../core/routes/stream/feature.ts';
import type { Actions } from '../features/actions/actions.ts';
import { actionsFeature } from '../features/actions/feature.ts';
import { alertsFeature } from '../features/alerts/feature.ts';
import { auditFeature } from '../features/audit/feature.ts';
import { digestFeature } from '../features/digest/feature.ts';
import { maintenanceFeature } from '../features/maintenance/feature.ts';
import { metricsFeature } from '../features/metrics/feature.ts';
import { notesFeature } from '../features/notes/feature.ts';
import { resilienceFeature } from '../features/resilience/feature.ts';
import { exportFeature } from '../features/review/feature.ts';
import { searchFeature } from '../features/search/feature.ts';
import { servicesFeature } from '../features/services/feature.ts';
import { settingsFeature } from '../features/settings/feature.ts';
import { enrollFeature } from '../features/setup/enroll/feature.ts';

/** Features are registered, started and stopped in this order. It is also the order of the OpenAPI document. */
export const FEATURES: readonly Feature<{ actions: Actions; digests: Digests }>[] = [
  clustersFeature,
  searchFeature,
  servicesFeature,
  resilienceFeature,
  historyFeature,
  activityFeature,
  notesFeature,
  instanceProblemsFeature,
  instanceWatchFeature,
  authFeature,
  actionsFeature,
  // A resumed run looks up its action, so the stored actions must be loaded first.
  maintenanceFeature,
  alertsFeature,
  enrollFeature,
  auditFeature,
  settingsFeature,
  installationFeature,
  exportFeature,
  digestFeature,
  streamFeature,
  metricsFeature,
  forwardFeature,
];
