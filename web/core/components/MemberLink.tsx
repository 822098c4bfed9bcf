import { Link, useParams } from 'react-router';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../url/paths.ts';

/** `cluster` defaults to the cluster of the current page. */
type MemberLinkProps = { name: string; cluster?: string | undefined; className?: string };

export function MemberLink({ name, cluster, className = '' }: MemberLinkProps) {
  const { cluster: own = '' } = useParams();
  const path = usePaths().member(cluster ?? own, name);
  return (
    <Link to={path} className={`hover:text-accent hover:underline ${className}`}>
      <UntrustedText text={name} />
    </Link>
  );
}
