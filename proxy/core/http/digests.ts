import type { Cluster } from '../cluster/cluster.ts';
import type { StoreResult } from '../history/store.ts';
import type { Digest } from '../wire/digest.ts';

export type DigestRequest = {
  clusters: readonly Cluster[];
  lengthMs: number;
  /** The end of the range, which must not be in the future. With null, it is now, and links open the live pages. */
  toMs: number | null;
  /** Keeps only what concerns the instances of these projects. */
  projects?: readonly string[] | null;
  /** Finds reached limits and overloads on every day of the range, not only the last. Each day is a costly read. */
  coversAllDays?: boolean;
};

/** The overview, reports and the periodic message all get their digest here. */
export type Digests = (request: DigestRequest) => StoreResult<Digest>;
