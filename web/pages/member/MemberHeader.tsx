import { Link } from 'react-router';
import { assessMember } from '~domain/member-verdict.ts';
import { reportedStatusOf } from '~domain/member-status.ts';
import { isStandalone } from '~domain/standalone.ts';
import { MemberActions } from '../../components/actions/MemberActions.tsx';
import { SilenceButton } from '../../components/incidents/SilenceButton.tsx';
import { SilenceNote } from '../../components/incidents/SilenceNote.tsx';
import { Reasons } from '../../components/Reasons.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import { NeighborLinks } from './NeighborLinks.tsx';
import { useMember } from './member-context.tsx';

/** Shows the member's name and a one-sentence status. */
export function MemberHeader() {
  const { cluster, member, view, verdict: clusterVerdict, nowMs, missing } = useMember();
  const { snapshot } = view;
  const paths = usePaths();
  const verdict = assessMember(member, snapshot, clusterVerdict.quorum, nowMs);
  // If the cluster's status is unknown, so is the member's. Show the cluster's status sentence, which also
  // states for how long.
  const sentence =
    missing !== null && clusterVerdict.level === 'unknown' ? clusterVerdict.sentence : verdict.sentence;
  const lxd = reportedStatusOf(member, snapshot, nowMs);
  const shape =
    lxd.shape === 'online' || isStandalone(snapshot) ? LEVEL_STYLES[verdict.level].shape : lxd.shape;
  const otherReasons = verdict.reasons.filter(({ text }) => !sentence.includes(text.replace(/\.$/, '')));
  return (
    <section
      aria-label="Verdict"
      className={`${TONES[shape]} tint-tone flex flex-col gap-1.5 rounded-md border border-line border-l-[6px] border-l-(--glow) py-3.5 pr-5 pl-[0.9375rem] [--tint:5%]`}
    >
      <div className="flex flex-wrap items-start justify-between gap-x-6 gap-y-2">
        <p className="min-w-0 pt-1 text-sm text-soft">
          <Link to={paths.cluster(cluster)} className="hover:text-accent hover:underline">
            <UntrustedText text={snapshot.cluster.name} />, all members
          </Link>
        </p>
        <NeighborLinks members={snapshot.members} current={member.server_name} cluster={cluster} />
      </div>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1">
        <h1 className="flex min-w-0 items-center gap-3 text-verdict font-medium tracking-[-0.012em]">
          <StatusShape shape={lxd.shape} className="size-6" />
          <UntrustedText text={member.server_name} className="line-clamp-3 min-w-0" />
        </h1>
        <div className="flex flex-wrap gap-2">
          <CopyButton text={member.server_name} label="Copy name" caption="Name" />
          <CopyButton text={member.url} label="Copy URL" caption="URL" />
          <SilenceButton cluster={cluster} member={member.server_name} look="small" />
          <MemberActions member={member.server_name} />
        </div>
      </div>
      <p className="text-lg text-pretty">
        <Sentence text={sentence} members={[member.server_name]} unlinked />
      </p>
      <Reasons reasons={otherReasons} nowMs={nowMs} ofMember className="gap-1" />
      <SilenceNote cluster={cluster} member={member.server_name} />
    </section>
  );
}
