import type { Feature } from '#core/http/feature.ts';
import { enrollmentObstacle } from '#core/http/installation.ts';
import { registerEnrollment } from './routes.ts';

export const enrollFeature: Feature = (app, deps) => {
  const obstacle = enrollmentObstacle(deps);
  registerEnrollment(app, {
    enroller: obstacle === null ? deps.enroller : null,
    obstacle,
    audit: deps.audit,
  });
};
