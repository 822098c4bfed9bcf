import type { Feature } from '../../http/feature.ts';
import { registerExport } from './routes.ts';

export const exportFeature: Feature = (app, { clusters, store, access, now }) => {
  registerExport(app, { clusters, store, root: access.root, now });
};
