import * as z from 'zod/mini';
import { withoutRejectedValues } from '#core/wire/rejected-values.ts';

/** An error from the server. Releases up to 1.7 stored the values that it quotes. */
export const serverError = (): z.ZodMiniString<string> =>
  z.string().check(z.overwrite(withoutRejectedValues));
