import { withoutListedNotices } from '~domain/briefing/notices.ts';
import { Band } from '#web/core/components/band/Band.tsx';
import { BandLookCount } from '#web/core/components/band/BandLookCount.tsx';
import { HeaderNote, HeaderTools } from '#web/core/components/slots.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CertificateNotice } from '../overview/CertificateNotice.tsx';
import { useMember } from './member-context.tsx';
import { describeServer, hasServerSummary } from './server-summary.ts';
import { StatusSources } from './StatusSources.tsx';

/** The band of a standalone server. Unlike a member's, it has every fault, because there is no page above it. */
export function ServerHeader() {
  const board = useMember();
  const { cluster, member, verdict, briefing } = board;
  const name = member.server_name;
  const separator = briefing[0]?.detail === '' ? ' · ' : ' ';
  return (
    <>
      <Band
        board={board}
        level={verdict.level}
        items={withoutListedNotices(briefing, board.view.snapshot)}
        unlinked={name}
        tools={<HeaderTools cluster={cluster} member={name} />}
        outlook={
          <>
            {hasServerSummary(board) && <UntrustedText prefix={separator} text={describeServer(board)} />}
            <BandLookCount board={board} followsSentence={hasServerSummary(board) || separator === ' '} />
          </>
        }
        evidence={<StatusSources />}
      />
      <HeaderNote cluster={cluster} member={name} />
      <CertificateNotice board={board} />
    </>
  );
}
