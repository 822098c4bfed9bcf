import { assessMember } from '~domain/verdict/member-verdict.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { MemberActions } from '../../components/actions/MemberActions.tsx';
import { SilenceButton } from '../../components/incidents/SilenceButton.tsx';
import { SilenceNote } from '../../components/incidents/SilenceNote.tsx';
import { Reasons } from '../../components/Reasons.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { SubjectHeader } from '../../components/SubjectHeader.tsx';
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
  const verdict = assessMember(member, snapshot, nowMs);
  // If the cluster's status is unknown, so is the member's. Show the cluster's status sentence, which also
  // states for how long.
  const { sentence, stated } =
    missing !== null && clusterVerdict.level === 'unknown' ? { ...clusterVerdict, stated: [] } : verdict;
  const lxd = reportedStatusOf(member, snapshot, nowMs);
  const shape =
    lxd.shape === 'online' || isStandalone(snapshot) ? LEVEL_STYLES[verdict.level].shape : lxd.shape;
  const otherReasons = verdict.reasons.filter((reason) => !stated.some((each) => each === reason));
  return (
    <SubjectHeader
      label="Verdict"
      shape={shape}
      back={{
        to: paths.cluster(cluster),
        label: (
          <>
            <UntrustedText text={snapshot.cluster.name} />, all members
          </>
        ),
      }}
      links={<NeighborLinks members={snapshot.members} current={member.server_name} cluster={cluster} />}
      title={
        <>
          <StatusShape shape={lxd.shape} className="size-6" />
          <UntrustedText text={member.server_name} className="line-clamp-3 min-w-0" />
        </>
      }
      actions={
        <>
          <CopyButton text={member.server_name} label="Copy name" caption="Name" />
          <CopyButton text={member.url} label="Copy URL" caption="URL" />
          <SilenceButton cluster={cluster} member={member.server_name} look="tool" />
          <MemberActions member={member.server_name} />
        </>
      }
    >
      <p className="text-lg text-pretty">
        <Sentence text={sentence} members={[member.server_name]} unlinked />
      </p>
      <Reasons reasons={otherReasons} nowMs={nowMs} />
      <SilenceNote cluster={cluster} member={member.server_name} />
    </SubjectHeader>
  );
}
