import type { ClusterIdentity } from '~wire/snapshot.ts';
import type { Quorum } from '~wire/verdict.ts';
import { productName } from '~domain/member-status.ts';

const MANUALS = {
  lxd: 'https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/',
  incus: 'https://linuxcontainers.org/incus/docs/main/howto/cluster_recover/',
} as const;

type QuorumHelpProps = { cluster: ClusterIdentity; quorum: Quorum };

/**
 * Explains how to restore quorum. For permanently lost voters it only links to the manual, because the
 * recovery commands depend on how many voters remain and are harmful while the others are running.
 */
export function QuorumHelp({ cluster, quorum: { voters, needed } }: QuorumHelpProps) {
  return (
    <>
      <p>
        <strong className="font-semibold">Start the members that are down.</strong> The database recovers
        automatically once {needed} of {voters} voters are up.
      </p>
      <p className="text-soft">
        Only if they are permanently lost, see{' '}
        <a
          href={MANUALS[cluster.product ?? 'lxd']}
          target="_blank"
          rel="noreferrer"
          className="text-accent underline underline-offset-3"
        >
          How to recover a cluster
        </a>{' '}
        in the {productName(cluster)} documentation.
      </p>
    </>
  );
}
