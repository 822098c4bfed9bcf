/** IPC messages of the viewers process. */
import { z } from 'zod';

export const ViewersTask = z.object({
  /** Rollcall's base URL. */
  url: z.string(),
  key: z.string(),
  count: z.number(),
});
export type ViewersTask = z.infer<typeof ViewersTask>;

export const ViewersTotals = z.object({
  streamBytes: z.number(),
  /** The number of streams that closed. */
  failures: z.number(),
});
export type ViewersTotals = z.infer<typeof ViewersTotals>;
