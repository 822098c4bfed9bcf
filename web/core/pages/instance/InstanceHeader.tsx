import { areInstancesLive } from '~domain/freshness.ts';
import { instanceId } from '~domain/instances/instance.ts';
import { type StatusShapeKind, productName } from '~domain/members/member-status.ts';
import { clauseOf, predicateOf } from '~domain/problems/describe.ts';
import { KINDS } from '~domain/problems/registry.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import { useViewer } from '../../api/live-context.tsx';
import { InstanceShape } from '../../components/instances/InstanceStatus.tsx';
import { WatchMenu } from '../../components/instances/WatchMenu.tsx';
import { quietFailuresOf } from '../../components/instances/quiet-failures.ts';
import { PollStatusNote } from '../../components/PollStatusNote.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { SubjectHeader } from '../../components/SubjectHeader.tsx';
import { Timestamp } from '../../components/time/Timestamp.tsx';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { useAt } from '../../url/at.tsx';
import { serverUiInstanceUrl } from '../../url/instance-paths.ts';
import { usePaths } from '../../url/paths.ts';
import { InstanceState } from './InstanceState.tsx';
import { OpenProblem } from './OpenProblem.tsx';
import { shownStatus } from '../../components/instances/instance-rows.ts';
import { HeaderNote, HeaderTools } from '../../components/slots.tsx';
import { Link } from 'react-router';

type InstanceHeaderProps = {
  history: InstanceHistory;
  usage: InstanceUsage | undefined;
  dashboard: ClusterDashboard;
};

const STATUS_TONES: ReadonlyMap<string, StatusShapeKind> = new Map([
  ['Running', 'online'],
  ['Error', 'offline'],
  ['Down', 'offline'],
]);

function describeStatus(status: string, hasProblem: boolean): string {
  if (status === 'Unknown') return 'has an unknown state';
  if (status === 'Error') return 'is in Error';
  return status === 'Stopped' && hasProblem ? 'is down' : `is ${status.toLowerCase()}`;
}

/** Shows the instance's name, state, open problem and actions. */
export function InstanceHeader({ history, usage, dashboard }: InstanceHeaderProps) {
  const { project, name, value, part } = history;
  const { view, nowMs } = dashboard;
  const { cluster, rings: slowPolls, instanceProblems, problems, incident } = view.snapshot;
  const paths = usePaths();
  const live = useAt() === 'live';
  const isOperator = useViewer()?.role !== 'viewer';
  const problem = instanceProblems?.find((each) => each.project === project && each.name === name);
  const quiet = quietFailuresOf(problems).get(instanceId(history)) ?? [];
  const isDegraded = problem?.watched === true || quiet.some(({ level }) => level !== 'notice');
  const stale =
    dashboard.stale || !areInstancesLive({ ...slowPolls.instances, observedAtMs: part.observedAtMs }, nowMs);
  const status = value === null || stale ? 'Unknown' : shownStatus(value);
  const tone = isDegraded && status !== 'Error' ? 'attention' : (STATUS_TONES.get(status) ?? 'unknown');
  return (
    <SubjectHeader
      label="State"
      shape={tone}
      back={{
        to: paths.instances(cluster.key),
        label: (
          <>
            <UntrustedText text={cluster.name} />, all instances
          </>
        ),
      }}
      links={
        cluster.uiUrl !== undefined &&
        (value !== null || usage !== undefined) && (
          <a
            href={serverUiInstanceUrl(cluster.uiUrl, history)}
            target="_blank"
            rel="noreferrer"
            className="text-accent underline underline-offset-3"
          >
            Open in the {productName(cluster)} UI
          </a>
        )
      }
      title={
        <>
          {value !== null && <InstanceShape status={status} className="size-6" />}
          <span className="line-clamp-3 min-w-0">
            {project !== 'default' && (
              <span className="font-normal text-soft">
                <UntrustedText text={project} />/
              </span>
            )}
            <UntrustedText text={name} />
          </span>
        </>
      }
      state={value === null ? null : describeStatus(status, problem !== undefined)}
      actions={
        <>
          {incident !== undefined && (isDegraded || status === 'Down') && (
            <Link to={paths.incident(incident.id)} className="order-first text-accent hover:underline">
              View incident
            </Link>
          )}
          <CopyButton text={name} label="Copy name" caption="Name" />
          {live && value !== null && <WatchMenu cluster={cluster.key} instances={[history]} />}
          <HeaderTools cluster={cluster.key} instance={{ project, name }} value={value} stale={stale} />
        </>
      }
    >
      <p className="text-lg text-pretty">
        <InstanceState history={history} usage={usage} stale={stale} nowMs={nowMs} />
      </p>
      <PollStatusNote topic="instances" part={part} cluster={cluster} nowMs={nowMs} />
      {problem !== undefined && (
        <OpenProblem
          key={`${problem.kind} ${problem.since.atMs}`}
          cluster={cluster.key}
          problem={problem}
          records={problems}
          isOperator={isOperator}
          nowMs={nowMs}
        />
      )}
      {quiet.map((each) => (
        <QuietFailure key={each.key} problem={each} stale={stale} nowMs={nowMs} />
      ))}
      <HeaderNote cluster={cluster.key} member={value?.location ?? null} instance={{ project, name }} />
    </SubjectHeader>
  );
}

type QuietFailureProps = { problem: ProblemRecord; stale: boolean; nowMs: number };

function QuietFailure({ problem, stale, nowMs }: QuietFailureProps) {
  const { code, level, state, since } = problem;
  const isPresent = state === 'present' && !stale;
  return (
    <div className="mt-1.5 flex gap-2.5 border-t border-line pt-3">
      <StatusShape shape="attention" past={level === 'notice' || !isPresent} className="mt-[3px] size-3.5" />
      <p className="min-w-0">
        <span className="font-medium">
          <UntrustedText text={clauseOf([problem], predicateOf(problem, isPresent ? 'present' : 'past'))} />
          {!isPresent && ' when last observed'}.
        </span>
        <span className="block text-sm text-soft">
          Since <Timestamp atMs={since.atMs} nowMs={nowMs} />
          {!since.witnessed && ' or earlier'}. <UntrustedText text={KINDS[code].nextStep?.(problem) ?? ''} />
        </span>
      </p>
    </div>
  );
}
