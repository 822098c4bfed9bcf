import type { Grant } from '~wire/grant.ts';
import { grantTold } from '../lib/certificate-words.ts';
import { type Server, grantMeans } from '../lib/grant-means.ts';
import { Foreign } from '../ui/Foreign.tsx';
import { StatusShape } from './StatusShape.tsx';

/** Describes the permissions of Rollcall's certificate, with a warning icon if they need attention. */
export function GrantNote({ grant, server }: { grant: Grant | null; server: Server }) {
  const { word, asks } = grantTold(grant);
  return (
    <p className="flex items-baseline gap-2">
      {asks && <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />}
      <span className="min-w-0 break-words">
        <Foreign text={word} className="font-medium" />.{' '}
        <span className="text-soft">{grantMeans(grant, server)}</span>
      </span>
    </p>
  );
}
