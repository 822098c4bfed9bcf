import { useParams } from 'react-router';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePaths } from '../url/paths.ts';

/** A page heading with a link back to the cluster overview. `cluster` is the display name. */
export function ClusterTitle({ cluster, title }: { cluster: string; title: string }) {
  const { cluster: key = '' } = useParams();
  return (
    <div className="min-w-0">
      <p className="one-line text-sm text-soft">
        <TextLink to={usePaths().cluster(key)} look="name">
          <UntrustedText text={cluster} />
        </TextLink>
      </p>
      <h1 className="text-verdict font-medium tracking-[-0.012em]">{title}</h1>
    </div>
  );
}
