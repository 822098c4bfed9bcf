import type { Feature } from '#core/http/feature.ts';
import { registerNotes } from './routes.ts';

export const notesFeature: Feature = (app, deps) => {
  registerNotes(app, deps);
};
