import { isDatabaseFailing } from '~domain/database/reachability.ts';
import { splitAtNames } from '~domain/text/split-at-names.ts';
import { Band } from '#web/core/components/band/Band.tsx';
import { BandOutlook, HeaderNote, HeaderTools } from '#web/core/components/slots.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { memberBriefing } from './member-briefing.ts';
import { useMember } from './member-context.tsx';
import { NeighborLinks } from './NeighborLinks.tsx';
import { StatusSources } from './StatusSources.tsx';

/** Shows the band with the member's state, problems and actions. */
export function MemberHeader() {
  const board = useMember();
  const { cluster, member, view } = board;
  const name = member.server_name;
  const { level, items } = memberBriefing(member, board);
  const isNamed = splitAtNames(items[0]?.title ?? '', [name]).some((part) => part.name);
  const isInService = level === 'ok' && member.status === 'Online' && items[0]?.problems.length === 0;
  // The member is still listed as online in the first seconds without quorum.
  const isPredictable = !isDatabaseFailing(view.snapshot, board.nowMs);
  const outlook = isInService && isPredictable && <BandOutlook cluster={cluster} member={name} />;
  const tools = (
    <>
      <NeighborLinks members={view.snapshot.members} current={name} cluster={cluster} />
      <HeaderTools cluster={cluster} member={name} />
    </>
  );
  return (
    <>
      {/* A problem of the whole cluster can be the headline. */}
      <h1 className={isNamed ? 'sr-only' : 'line-clamp-3 text-xl font-semibold'}>
        <UntrustedText text={name} />
      </h1>
      <Band {...{ board, level, items, tools, outlook }} member={name} evidence={<StatusSources />} />
      <HeaderNote cluster={cluster} member={name} />
    </>
  );
}
