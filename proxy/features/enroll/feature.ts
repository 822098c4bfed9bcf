import type { Feature } from '../../http/feature.ts';
import { enrollmentObstacle } from '../../http/installation.ts';
import { registerEnrollment } from './routes.ts';

export const enrollFeature: Feature = (app, deps) => {
  const obstacle = enrollmentObstacle(deps);
  registerEnrollment(app, {
    enroller: obstacle === null ? deps.enroller : null,
    obstacle,
    audit: deps.audit,
  });
};
