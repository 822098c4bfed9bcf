import { remedyFor } from '#core/history/remedy.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import type { ApiError } from '#core/wire/api.ts';

export const CSRF_NOTE =
  ' Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.';

/** `subject` starts the sentence, as in "The silence". */
export const saveFailed = (subject: string, failure: StoreFailure): ApiError =>
  apiError('history-unavailable', `${subject} could not be saved: ${failure.message}`, remedyFor(failure));
