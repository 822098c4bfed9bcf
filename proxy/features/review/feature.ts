import type { Feature } from '../../core/http/feature.ts';
import { registerExport } from './routes.ts';

export const exportFeature: Feature = (app, { clusters, store, access, config, log, now }) => {
  registerExport(app, { clusters, store, root: access.root, timeZone: config.timeZone, log, now });
};
