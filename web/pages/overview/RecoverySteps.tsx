import { Link } from 'react-router';
import { isDown } from '~domain/down.ts';
import { isEvacuationIncomplete } from '~domain/maintenance.ts';
import { reportedStatusOf } from '~domain/member-status.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Quorum } from '~wire/verdict.ts';
import { DownInstances } from '../../components/DownInstances.tsx';
import { commandsOf } from '../../lib/cli.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import { QuorumHelp } from './QuorumHelp.tsx';

/** Larger outages usually have a common cause, so listing every member would not help. */
const MAX_LISTED_MEMBERS = 3;

type RecoveryStepsProps = { snapshot: ClusterSnapshot; quorum: Quorum; nowMs: number };

/** Shows the impact and next steps when quorum is lost, a member is down, or an evacuation is incomplete. */
export function RecoverySteps({ snapshot, quorum, nowMs }: RecoveryStepsProps) {
  const paths = usePaths();
  const { cluster, members } = snapshot;
  const down = members.filter((member) => isDown(member, snapshot, nowMs));
  const isLost = quorum.state === 'lost';
  const incomplete = members.filter(
    (member) =>
      isEvacuationIncomplete(member) &&
      !reportedStatusOf(member, snapshot, nowMs).stale &&
      !down.includes(member),
  );
  if (!isLost && down.length === 0 && incomplete.length === 0) return null;
  return (
    <section aria-label="What to do" className="rounded-md border border-line bg-surface px-5 py-3">
      {isLost && <QuorumHelp cluster={cluster} quorum={quorum} />}
      {down.slice(0, MAX_LISTED_MEMBERS).map((member) => (
        <p key={member.server_name}>
          <DownInstances
            cluster={cluster.key}
            member={member}
            memberLabel={
              <Link
                to={paths.member(cluster.key, member.server_name)}
                className="font-semibold underline underline-offset-3"
              >
                <UntrustedText text={member.server_name} />
              </Link>
            }
          />
        </p>
      ))}
      {down.length > MAX_LISTED_MEMBERS && <p>{down.length - MAX_LISTED_MEMBERS} more members are down.</p>}
      {down.length > 0 && (
        <p>
          Check that the machine is up. Then run on it:{' '}
          <code className="font-mono text-sm">
            {commandsOf(cluster.product, cluster.serverVersion).daemonStatus()}
          </code>
        </p>
      )}
      {incomplete.slice(0, MAX_LISTED_MEMBERS).map(({ server_name: name, maintenance }) => (
        <p key={name} className="break-words">
          Retry the evacuation of{' '}
          <Link to={paths.member(cluster.key, name)} className="font-semibold underline underline-offset-3">
            <UntrustedText text={name} />
          </Link>
          , or restore the member to bring its instances back.
          <UntrustedText text={maintenance?.error ?? null} prefix=" The server reported: " />
        </p>
      ))}
    </section>
  );
}
