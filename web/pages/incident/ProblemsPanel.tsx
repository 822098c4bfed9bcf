import { Link } from 'react-router';
import { LEVEL_RANK } from '~domain/problems/record.ts';
import { formatSpan } from '~domain/summary/incident-span.ts';
import type { Incident, Problem } from '~wire/incident.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { Panel } from '../../ui/Panel.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { useDisplay } from '../../url/display.tsx';
import { pagePaths } from '../../url/paths.ts';
import { Rows } from './Rows.tsx';

/** Lists the open problems first, by severity, so that a long list never hides one behind those that have ended. */
export function ProblemsPanel({ incident, nowMs }: { incident: Incident; nowMs: number }) {
  const { cluster, problems, omittedProblems = 0 } = incident;
  const open = problems
    .filter(({ endedAtMs }) => endedAtMs === null)
    .toSorted((a, b) => LEVEL_RANK[b.severity] - LEVEL_RANK[a.severity]);
  const total = problems.length + omittedProblems;
  return (
    <Panel title="Problems" count={open.length === 0 ? String(total) : `${open.length} of ${total} open`}>
      <Rows label="Problems" items={[...open, ...problems.filter(({ endedAtMs }) => endedAtMs !== null)]}>
        {(problem) => <ProblemRow cluster={cluster} problem={problem} nowMs={nowMs} />}
      </Rows>
      {omittedProblems > 0 && (
        <p className="border-t border-line px-5 py-2 text-sm text-soft">
          Ended and not stored: {omittedProblems}
        </p>
      )}
    </Panel>
  );
}

function ProblemRow({ cluster, problem, nowMs }: { cluster: string; problem: Problem; nowMs: number }) {
  const {
    subject,
    text,
    pastText = text,
    severity,
    startedAtMs,
    endedAtMs,
    endedAfterMs,
    witnessed,
    flaps,
  } = problem;
  const { shape, label } = LEVEL_STYLES[severity];
  const isOpen = endedAtMs === null;
  // An ended problem links to the middle of its period, when every source had noticed it.
  const paths = pagePaths(
    useDisplay(),
    isOpen ? 'live' : Math.round((startedAtMs + (endedAfterMs ?? endedAtMs)) / 2),
  );
  const { kind, name, member, project = 'default' } = subject;
  const ownPath = member === null ? paths.cluster(cluster) : paths.member(cluster, member);
  return (
    <div className="grid grid-cols-[auto_minmax(0,1fr)_auto] items-baseline gap-x-2.5">
      <StatusShape shape={shape} past={!isOpen} className="size-3.5 translate-y-0.5" />
      <Link
        to={kind === 'instance' && name !== null ? paths.instance(cluster, project, name) : ownPath}
        className="w-fit font-medium hover:text-accent hover:underline"
      >
        <UntrustedText text={isOpen ? text : pastText} />
      </Link>
      <span className="whitespace-nowrap">{formatSpan(problem, nowMs)}</span>
      <p className="col-span-2 col-start-2 text-sm text-soft">
        {label}
        {flaps !== undefined && ', flapping'}
        {problem.silenced && ', silenced'} · {isOpen && 'since '}
        <Timestamp atMs={startedAtMs} nowMs={nowMs} />
        {!witnessed && ' or earlier'}
        {!isOpen && (
          <>
            {endedAfterMs === undefined ? (
              ' to '
            ) : (
              <>
                , ended unobserved between <Timestamp atMs={endedAfterMs} nowMs={nowMs} /> and{' '}
              </>
            )}
            <Timestamp atMs={endedAtMs} nowMs={nowMs} />
          </>
        )}
      </p>
    </div>
  );
}
