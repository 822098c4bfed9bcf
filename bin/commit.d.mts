export type Commit = {
  /** The abbreviated hash, followed by `.dirty` if tracked files have changed. */
  id: string;
  atMs: number;
  /** The number of commits up to this one. A shallow clone has fewer. */
  count: number;
};

export function readCommit(root: string): Commit | null;
