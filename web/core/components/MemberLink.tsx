import { useParams } from 'react-router';
import { TextLink, type LinkLook } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePaths } from '../url/paths.ts';

/** `cluster` defaults to the cluster of the current page. */
type MemberLinkProps = { name: string; cluster?: string | undefined; className?: string } & LinkLook;

export function MemberLink({ name, cluster, look = 'name', className }: MemberLinkProps) {
  const { cluster: own = '' } = useParams();
  const path = usePaths().member(cluster ?? own, name);
  return (
    <TextLink to={path} look={look} className={className}>
      <UntrustedText text={name} />
    </TextLink>
  );
}
