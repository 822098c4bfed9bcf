import { Link } from 'react-router';
import { Band } from '../../components/band/Band.tsx';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import { NeighborLinks } from './NeighborLinks.tsx';
import { StatusSources } from './StatusSources.tsx';
import { memberBriefing } from './member-briefing.ts';
import { useMember } from './member-context.tsx';
import { HeaderNote, HeaderTools } from '../../components/slots.tsx';

/** Shows the member's name and actions, and the band with its problems. */
export function MemberHeader() {
  const board = useMember();
  const { cluster, member, view } = board;
  const { server_name: name, url } = member;
  return (
    <>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <Link to={usePaths().cluster(cluster)} className="text-soft hover:text-accent">
          Members
        </Link>
        <span aria-hidden="true" className="text-faint">
          /
        </span>
        <h1 className="line-clamp-3 min-w-0 text-xl font-semibold">
          <UntrustedText text={name} />
        </h1>
        <div className="mr-auto text-sm text-soft">
          <NeighborLinks members={view.snapshot.members} current={name} cluster={cluster} />
        </div>
        <div className="flex flex-wrap items-center gap-2">
          <CopyButton text={name} label="Copy name" caption="Name" />
          <CopyButton text={url} label="Copy URL" caption="URL" />
          <HeaderTools cluster={cluster} member={name} />
        </div>
      </div>
      <Band board={board} {...memberBriefing(member, board)} member={name} evidence={<StatusSources />} />
      <HeaderNote cluster={cluster} member={name} />
    </>
  );
}
