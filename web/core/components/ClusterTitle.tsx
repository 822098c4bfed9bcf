import { Link, useParams } from 'react-router';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../url/paths.ts';

/** A page heading with a link back to the cluster overview. `cluster` is the display name. */
export function ClusterTitle({ cluster, title }: { cluster: string; title: string }) {
  const { cluster: key = '' } = useParams();
  return (
    <div className="min-w-0">
      <p className="one-line text-sm text-soft">
        <Link to={usePaths().cluster(key)} className="hover:text-accent hover:underline">
          <UntrustedText text={cluster} />
        </Link>
      </p>
      <h1 className="text-verdict font-medium tracking-[-0.012em]">{title}</h1>
    </div>
  );
}
