import type { Grant } from '~wire/grant.ts';
import { useInvocation } from '../../api/installation.ts';
import { describeGrant } from '../../lib/access/certificate-labels.ts';
import { type GrantServer, explainGrant } from '../../lib/access/explain-grant.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { DocLink } from '../../ui/DocLink.tsx';
import { StatusShape } from '../StatusShape.tsx';

/** Describes the permissions of Rollcall's certificate, with a warning icon if they need attention. */
export function GrantNote({ grant, server }: { grant: Grant | null; server: GrantServer }) {
  const { label, needsAttention } = describeGrant(grant, server.allowWriteAccess);
  const rollcall = useInvocation();
  return (
    <p className="flex items-baseline gap-2">
      {needsAttention && <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />}
      <span className="min-w-0 break-words">
        <UntrustedText text={label} className="font-medium" />.{' '}
        <span className="text-soft">{explainGrant(grant, server, rollcall)}</span>{' '}
        <DocLink page="enrollment#which-token">Compare permissions</DocLink>
      </span>
    </p>
  );
}
