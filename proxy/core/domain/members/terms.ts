/** The nouns that differ between a cluster and a standalone server, which is both the whole and its only part. */

export type Terms = Readonly<Record<'cluster' | 'Cluster' | 'member' | 'Member' | 'service', string>>;

const CLUSTER: Terms = {
  cluster: 'cluster',
  Cluster: 'Cluster',
  member: 'member',
  Member: 'Member',
  // What availability measures.
  service: 'database',
};
const SERVER: Terms = {
  cluster: 'server',
  Cluster: 'Server',
  member: 'server',
  Member: 'Server',
  service: 'server',
};

export const termsOf = (isStandalone: boolean): Terms => (isStandalone ? SERVER : CLUSTER);
