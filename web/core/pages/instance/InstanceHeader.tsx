import type { ReactNode } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { instanceId } from '~domain/instances/instance.ts';
import { unreachableSinceMs } from '~domain/instances/unknown-instances.ts';
import { type StatusShapeKind, productName } from '~domain/members/member-status.ts';
import { clauseOf, predicateOf } from '~domain/problems/describe.ts';
import { KINDS } from '~domain/problems/registry.ts';
import { abridge } from '~domain/text/abridge.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { type InstanceRow, shownStatus } from '#web/core/components/instances/instance-rows.ts';
import { InstanceShape } from '#web/core/components/instances/InstanceStatus.tsx';
import { quietFailuresOf } from '#web/core/components/instances/quiet-failures.ts';
import { WatchMenu } from '#web/core/components/instances/WatchMenu.tsx';
import { isDownWithMember } from '#web/core/components/outage-problems.ts';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { HeaderNote, HeaderTools } from '#web/core/components/slots.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { serverUiInstanceUrl } from '#web/core/url/instance-paths.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { ButtonAnchor } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { InstanceState } from './InstanceState.tsx';
import { DismissButton, OpenProblem } from './OpenProblem.tsx';

type InstanceHeaderProps = {
  history: InstanceHistory;
  row: InstanceRow | undefined;
  /** The instance list is not current. */
  stale: boolean;
  usage: InstanceUsage | undefined;
  dashboard: ClusterDashboard;
};

const STATUS_TONES: ReadonlyMap<string, StatusShapeKind> = new Map([
  ['Running', 'online'],
  ['Error', 'offline'],
  ['Down', 'offline'],
]);

function describeStatus(status: string): string {
  if (status === 'Unknown') return 'has an unknown state';
  return status === 'Error' ? 'is in Error' : `is ${status.toLowerCase()}`;
}

/** Shows the instance's name, state, open problem and actions. */
export function InstanceHeader({ history, row, stale, usage, dashboard }: InstanceHeaderProps) {
  const { project, name, value, part } = history;
  const { view, nowMs } = dashboard;
  const { cluster, instanceProblems, problems, incident } = view.snapshot;
  const paths = usePaths();
  const live = useAt() === 'live';
  const isOperator = useIsOperator();
  const problem = instanceProblems?.find((each) => each.project === project && each.name === name);
  const quiet = quietFailuresOf(problems).get(instanceId(history)) ?? [];
  const isDegraded = problem?.watched === true || quiet.some(({ level }) => level !== 'notice');
  const status = row === undefined ? 'Unknown' : shownStatus(row);
  const isAway =
    !dashboard.stale &&
    view.snapshot.members.some(
      (each) => each.server_name === value?.location && unreachableSinceMs(each) !== null,
    );
  const own = STATUS_TONES.get(status) ?? 'unknown';
  return (
    <section
      aria-label="State"
      className={`${TONES[isDegraded && own !== 'offline' ? 'attention' : own]} flex flex-col gap-1.5 rounded-md border border-line border-l-4 border-l-(--glow) bg-surface py-3.5 pr-5 pl-4`}
    >
      <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-2">
        <div className="min-w-0 flex-[1_1_28rem]">
          <div className="flex flex-wrap items-center gap-x-2 text-verdict font-medium tracking-[-0.012em]">
            {value !== null && <InstanceShape status={status} className="size-6" />}
            <h1 className="line-clamp-3 min-w-0">
              <UntrustedText text={qualifiedName(history)} />
            </h1>{' '}
            <UntrustedText text={value && describeStatus(status)} />
          </div>
          <div className="text-pretty text-soft md:text-lg">
            {problem !== undefined && row !== undefined && row.status !== 'Unknown' ? (
              <OpenProblem problem={problem} records={problems} nowMs={nowMs} />
            ) : (
              <InstanceState history={history} row={row} usage={usage} isAway={isAway} nowMs={nowMs} />
            )}
          </div>
        </div>
        <div className="flex flex-wrap items-center gap-2">
          {incident !== undefined && (isDegraded || isDownWithMember(status, problem)) && (
            <TextLink to={paths.incident(incident.id)} className="order-first mr-1">
              View incident
            </TextLink>
          )}
          {cluster.uiUrl !== undefined && (value !== null || usage !== undefined) && (
            <ButtonAnchor
              look="tool"
              href={serverUiInstanceUrl(cluster.uiUrl, history)}
              target="_blank"
              rel="noreferrer"
            >
              Open in the {productName(cluster)} UI
            </ButtonAnchor>
          )}
          {live && problem !== undefined && (
            <DismissButton
              key={`${problem.kind} ${problem.since.atMs}`}
              cluster={cluster.key}
              problem={problem}
              isOperator={isOperator}
            />
          )}
          {live && value !== null && <WatchMenu cluster={cluster.key} instances={[history]} />}
          <HeaderTools cluster={cluster.key} instance={{ project, name }} value={value} stale={stale} />
        </div>
      </div>
      <PollStatusNote topic="instances" part={part} cluster={cluster} nowMs={nowMs} />
      {quiet.map((each) => (
        <QuietFailure key={each.key} problem={each} stale={stale} nowMs={nowMs}>
          {live && each.code === 'backup-failed' && (
            <DismissButton
              key={each.params.operation}
              cluster={cluster.key}
              problem={history}
              what="backupFailure"
              isOperator={isOperator}
            />
          )}
        </QuietFailure>
      ))}
      <HeaderNote cluster={cluster.key} member={value?.location ?? null} instance={{ project, name }} />
    </section>
  );
}

type QuietFailureProps = { problem: ProblemRecord; stale: boolean; nowMs: number; children: ReactNode };

function QuietFailure({ problem, stale, nowMs, children }: QuietFailureProps) {
  const { code, level, state, since, params } = problem;
  const isPresent = state === 'present' && !stale;
  return (
    <div className="mt-1.5 flex flex-wrap items-start gap-2.5 border-t border-line pt-3">
      <StatusShape shape="attention" past={level === 'notice' || !isPresent} className="mt-[3px] size-3.5" />
      <p className="min-w-0 flex-[1_1_14rem]">
        <span className="font-medium">
          <UntrustedText text={clauseOf([problem], predicateOf(problem, isPresent ? 'present' : 'past'))} />
          {!isPresent && ' when last observed'}.
        </span>
        <UntrustedText text={abridge(params.error ?? '')} className="block text-sm wrap-anywhere" />
        <span className="block text-sm text-soft">
          Since <Timestamp atMs={since.atMs} nowMs={nowMs} />
          {!since.witnessed && ' or earlier'}. <UntrustedText text={KINDS[code].nextStep?.(problem) ?? ''} />
        </span>
      </p>
      {children}
    </div>
  );
}
