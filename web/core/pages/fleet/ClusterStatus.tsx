import type { ReactNode } from 'react';
import { NO_SPARE_VOTER } from '~domain/account/spare-voters.ts';
import { describeRunPosition, describeRunStep, runWarning } from '~domain/maintenance/maintenance-run.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { styleOfCluster } from '#web/lib/status/cluster-style.ts';
import { describeHandling } from '#web/lib/status/handling.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Message } from '#web/ui/Message.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** The row counts the other problems, and the cluster's page has their steps. */
const MAX_STEPS = 3;

type ClusterStatusProps = {
  cluster: ClusterSummary;
  /** Omits the first problem, because the page's headline states it. */
  isInHeadline?: boolean;
  /** Omits only the next step of the first problem. Defaults to `isInHeadline`. */
  isStepInHeadline?: boolean;
  /** Lets the notes continue the line, for a row of a steady height. */
  isCompact?: boolean;
  /** False if the row already shows the status and its duration. */
  showsLevel?: boolean;
};

/** A cluster's level and first problem, with the next steps, who handles it and any maintenance. */
export function ClusterStatus({
  cluster,
  isInHeadline = false,
  isStepInHeadline = isInHeadline,
  isCompact = false,
  showsLevel = true,
}: ClusterStatusProps): ReactNode {
  const paths = usePaths();
  const { key, level, problems: [first] = [], incident, maintenanceRun: run } = cluster;
  const { shape, label } = styleOfCluster(cluster);
  const more = countProblems(cluster) - 1;
  const [handling] = first ? describeHandling(first, incident) : [];
  const isHandlingShown = isInHeadline && Boolean(incident?.acknowledgment ?? incident?.silence);
  const notes = [quorumNoteOf(cluster), isHandlingShown ? null : handling].flatMap((note) => note ?? []);
  return (
    <div className={`${TONES[shape]} flex items-baseline gap-2`}>
      <span className="flex h-lh w-3.5 shrink-0 items-center self-start">
        {showsLevel && <StatusShape shape={shape} className="size-3.5" />}
      </span>
      <div className={`min-w-0 wrap-anywhere ${isCompact ? 'flex flex-wrap items-baseline gap-x-3' : ''}`}>
        <p>
          {showsLevel && (
            <strong className={`mr-2 font-semibold ${level === 'ok' ? '' : 'text-tone'}`}>{label}</strong>
          )}{' '}
          {!isInHeadline && <Summary cluster={cluster} />}
          {!isInHeadline && showsLevel && first && <Duration problem={first} />}
          {more > 0 && (
            <span className="text-soft">{` · ${formatCount(more)} more ${more === 1 ? 'problem' : 'problems'}`}</span>
          )}
        </p>
        {nextSteps(cluster, isStepInHeadline).map((step) => (
          <p key={step} className="text-sm font-medium">
            <Message text={step} />
          </p>
        ))}
        {notes.map((note) => (
          <p key={note} className="text-sm text-soft">
            <UntrustedText text={note} />
          </p>
        ))}
        {run !== undefined && (
          <p className="flex items-center gap-1.5 text-sm">
            <StatusShape shape={runWarning(run) === null ? 'evacuated' : 'attention'} className="size-3" />
            <TextLink to={paths.maintenance(key, run.id)} className="min-w-0">
              <UntrustedText text={`${describeRunPosition(run)} · ${describeRunStep(run)}`} />
            </TextLink>
          </p>
        )}
      </div>
    </div>
  );
}

function Summary({ cluster }: { cluster: ClusterSummary }): ReactNode {
  const paths = usePaths();
  const { level, sentence, problems: [first] = [], incident } = cluster;
  const text = <UntrustedText text={keepUnits(first?.title ?? sentence)} full />;
  return first && incident ? (
    <TextLink look="subtle" to={paths.incident(incident.id)} className="relative">
      {text}
    </TextLink>
  ) : (
    <span className={level === 'ok' ? 'text-soft' : undefined}>{text}</span>
  );
}

function Duration({ problem: { sinceMs, witnessed } }: { problem: ProblemSummary }): ReactNode {
  const nowMs = useNow();
  if (sinceMs === null) return null;
  const length = `${witnessed === false ? 'at least ' : ''}${formatDuration(nowMs - sinceMs)}`;
  return <span className="text-soft">{` · for ${keepUnits(length)}`}</span>;
}

export const countProblems = ({ problems = [], omittedProblems = 0 }: ClusterSummary): number =>
  problems.length + omittedProblems;

/** Returns the next steps for servers that are out of service, except for the step that the headline gives. */
function nextSteps({ problems = [] }: ClusterSummary, isFirstInHeadline: boolean): string[] {
  const stated = isFirstInHeadline ? problems[0]?.advice : undefined;
  const steps = problems.flatMap(({ standing, advice }) => (standing.members > 0 && advice) || []);
  return [...new Set(steps)].filter((step) => step !== stated).slice(0, MAX_STEPS);
}

/** The state of the quorum, if a member is missing. The title of a whole cluster's outage already covers it. */
function quorumNoteOf({
  problems = [],
  quorumSentence,
  spareVoters,
  standalone,
}: ClusterSummary): string | null {
  const isMemberDown =
    problems.some(({ standing }) => standing.members > 0) &&
    problems.every(({ standing }) => standing.outage === undefined);
  if (isMemberDown && !standalone) return quorumSentence;
  return spareVoters === 0 ? NO_SPARE_VOTER : null;
}
