import { useParams } from 'react-router';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useCluster } from '../useCluster.tsx';

/** `cluster` defaults to the cluster of the current page. */
type InstanceLinkProps = {
  instance: InstanceRef | null;
  label: string;
  cluster?: string | undefined;
  className?: string;
};

/** Links to an instance's page. The label is plain text if `instance` is null. */
export function InstanceLink({ instance, label, cluster, className = '' }: InstanceLinkProps) {
  const current = useCluster();
  const { cluster: own = current ?? '' } = useParams();
  const paths = usePaths();
  if (instance === null) return <UntrustedText text={label} className={className} />;
  return (
    <TextLink
      to={paths.instance(cluster ?? own, instance.project, instance.name)}
      look="name"
      className={className}
    >
      <UntrustedText text={label} />
    </TextLink>
  );
}
