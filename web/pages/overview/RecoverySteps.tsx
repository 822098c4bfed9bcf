import { Fragment } from 'react';
import { Link } from 'react-router';
import { isDown } from '~domain/down.ts';
import { isEvacuationIncomplete } from '~domain/maintenance.ts';
import { reportedStatusOf } from '~domain/member-status.ts';
import { diagnoseUnreachable } from '~domain/unreachable.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';
import { LastKnownInstances } from '../../components/LastKnownInstances.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { daemonServices } from '../../lib/cli.ts';
import { formatCount } from '../../lib/units.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import { NextStepItem } from './NextStepItem.tsx';
import { QuorumHelp } from './QuorumHelp.tsx';
import { nextSteps } from './next-steps.ts';

/** Larger outages usually have a common cause, so listing every member or instance would not help. */
const MAX_LISTED = 3;

type RecoveryStepsProps = { snapshot: ClusterSnapshot; verdict: Verdict; nowMs: number };

/** Shows what is known about each problem's impact, and the next step. */
export function RecoverySteps({ snapshot, verdict: { quorum, reasons }, nowMs }: RecoveryStepsProps) {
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
  const { steps, more } = nextSteps(reasons, snapshot, MAX_LISTED);
  if (!isLost && down.length === 0 && incomplete.length === 0 && steps.length === 0) return null;
  return (
    <section
      aria-label="What to do"
      className="divide-y divide-line rounded-md border border-line bg-surface px-5"
    >
      {(isLost || down.length > 0) && (
        <div className="py-3">
          {isLost && <QuorumHelp cluster={cluster} quorum={quorum} />}
          {diagnoseUnreachable(down, snapshot, nowMs).map(({ cause, members: group, finding, advice }) => (
            <p key={cause}>
              <Sentence text={`${finding} ${advice}`} members={group.map(({ server_name }) => server_name)} />
            </p>
          ))}
          {down.slice(0, MAX_LISTED).map((member) => (
            <LastKnownInstances key={member.server_name} {...{ member, snapshot, nowMs }} />
          ))}
          {down.length > 0 && (
            <p className="text-soft">
              To check the daemon, run on the host:{' '}
              {daemonServices(cluster.product).map(({ status, installation }, index) => (
                <Fragment key={status}>
                  {index > 0 && ' or '}
                  <code className="font-mono text-sm text-ink">{status}</code>
                  {installation !== null && ` (${installation})`}
                </Fragment>
              ))}
            </p>
          )}
        </div>
      )}
      {incomplete.slice(0, MAX_LISTED).map(({ server_name: name, maintenance }) => (
        <p key={name} className="py-3 break-words">
          Retry the evacuation of{' '}
          <Link to={paths.member(cluster.key, name)} className="font-semibold underline underline-offset-3">
            <UntrustedText text={name} />
          </Link>
          , or restore the member to bring its instances back.
          <UntrustedText text={maintenance?.error ?? null} prefix=" The server reported: " />
        </p>
      ))}
      {steps.map((step) => (
        <NextStepItem key={step.key} cluster={cluster.key} step={step} />
      ))}
      {more > 0 && (
        <p className="py-3 text-soft">
          {formatCount(more)} more {more === 1 ? 'problem is' : 'problems are'} not shown here.
        </p>
      )}
    </section>
  );
}
