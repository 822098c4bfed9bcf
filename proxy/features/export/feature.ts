import type { Feature } from '../../http/feature.ts';
import { registerExport } from './routes.ts';

export const exportFeature: Feature = (app, { clusters, store, access, log, now }) => {
  registerExport(app, { clusters, store, root: access.root, log, now });
};
