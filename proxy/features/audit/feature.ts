import type { Feature } from '#core/http/feature.ts';
import { registerAudit } from './routes.ts';

export const auditFeature: Feature = (app, deps) => {
  registerAudit(app, deps);
};
