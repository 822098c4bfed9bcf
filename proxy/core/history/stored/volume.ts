import * as z from 'zod/mini';

/** `member` is empty in a shared pool. */
const Volume = z.object({ pool: z.string(), project: z.string(), name: z.string(), member: z.string() });
export type Volume = z.infer<typeof Volume>;

/** A custom volume, or a pool whose volumes Rollcall may not read. Stored with kind `volume` and the name below. */
export const VolumeFact = z.union([Volume, z.object({ pool: z.string(), isDenied: z.literal(true) })]);
export type VolumeFact = z.infer<typeof VolumeFact>;

export const volumeFactName = (fact: VolumeFact): string =>
  'name' in fact ? `${fact.pool}/${fact.project}/${fact.name}@${fact.member}` : fact.pool;
