import { type ReactNode, useState } from 'react';
import { isFresh } from '~domain/freshness.ts';
import { situationOf } from '~domain/problems/situation.ts';
import { levelSince } from '~domain/verdict/assess.ts';
import type { ClusterIdentity, ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { HostCommands } from '../../components/HostCommands.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { SinceWhen } from '../../components/Timestamp.tsx';
import { headlineOf } from '../../lib/headline.ts';
import { formatInstant } from '../../lib/instant.ts';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { Button } from '../../ui/Button.tsx';
import { DocLink } from '../../ui/DocLink.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { useZone } from '../../url/display.tsx';
import type { ProblemAction } from './problem-actions.ts';
import { problemRows } from './problem-rows.ts';

/** Further rows are collapsed, to keep the members in view. */
const MAX_URGENT = 4;
const MAX_NOTICES = 2;

type ProblemListProps = { snapshot: ClusterSnapshot; verdict: Verdict; nowMs: number; isPast?: boolean };

/** Lists each problem with its start, its impact and, unless it is in the past, one action. */
export function ProblemList({ snapshot, verdict, nowMs, isPast = false }: ProblemListProps) {
  const [showsAll, setShowsAll] = useState(false);
  const zone = useZone();
  const situation = situationOf(snapshot, nowMs, (atMs) => formatInstant(atMs, zone, nowMs));
  const rows = problemRows(situation, headlineOf(verdict, situation));
  // A browser that has lost the proxy must not blame the cluster.
  if (rows.length === 0 || !isFresh(snapshot, snapshot, nowMs)) return null;
  const faults = rows.filter(({ level }) => level !== 'notice').length;
  const urgent = rows.filter(({ level, isPlanned }) => level !== 'notice' || isPlanned).length;
  const kept = urgent === 0 ? MAX_NOTICES : Math.min(urgent, MAX_URGENT);
  const more = rows.length - kept;
  const { state, needed, voters } = verdict.quorum;
  return (
    <section
      aria-label="Problems"
      className={`panel min-w-0 rounded-md border border-line bg-surface px-5 py-1 ${faults > 0 ? 'xl:flex-[1.3]' : 'xl:flex-[0.7]'}`}
    >
      <h2 className="sr-only">Problems</h2>
      <ol className="divide-y divide-line">
        {rows.slice(0, showsAll ? undefined : kept).map((row, index) => (
          <li key={row.key} className="grid grid-cols-[1.5rem_minmax(0,1fr)] py-2 *:not-first:col-start-2">
            {row.level === 'notice' ? (
              <span className="mt-2 ml-1 size-1.5 rounded-full bg-faint" />
            ) : (
              <StatusShape shape={LEVEL_STYLES[row.level].shape} className="mt-[3px] size-3.5" />
            )}
            <div className="flex justify-between gap-x-4 max-md:flex-col md:items-baseline">
              <p className="line-clamp-4 min-w-0">
                <Sentence
                  text={row.text}
                  members={row.members}
                  subjects={row.subjects}
                  cluster={snapshot.cluster.key}
                />
              </p>
              <p className="shrink-0 text-sm text-soft empty:hidden">
                {/* The verdict band, or the incident's log, already shows when the status began. */}
                {!isSameSecond(row.sinceMs, levelSince(verdict).sinceMs) && (
                  <SinceWhen of={row} nowMs={nowMs} />
                )}
              </p>
            </div>
            {row.impact !== null && (
              <p className="text-sm/6 text-soft">
                <Sentence {...row.impact} members={[]} cluster={snapshot.cluster.key} />
              </p>
            )}
            {row.action !== null && !isPast && (
              <Action
                {...row.action}
                cluster={snapshot.cluster}
                isOpen={index === 0 && faults > 0}
                isUrgent={row.level !== 'notice'}
              >
                {index === 0 && state === 'lost' && (
                  <p className="w-full text-sm text-soft">
                    Quorum returns once {needed} of {voters} voters are up. Only if they are permanently lost,{' '}
                    {/* Only linked, because the commands are harmful while the missing voters can still return. */}
                    <DocLink page="problems#recover-from-quorum-loss">recover the cluster</DocLink>.
                  </p>
                )}
              </Action>
            )}
          </li>
        ))}
      </ol>
      {more > 0 && (
        <Button
          look="link"
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
          className="-mt-1.5 ml-6 block min-h-6 text-sm"
        >
          {showsAll
            ? 'Show fewer'
            : `Show ${more} more ${faults > kept ? 'problem' : 'notice'}${more === 1 ? '' : 's'}`}
        </Button>
      )}
    </section>
  );
}

type ActionProps = ProblemAction & {
  cluster: ClusterIdentity;
  isOpen: boolean;
  isUrgent: boolean;
  children: ReactNode;
};

function Action({
  text,
  serverError = null,
  commands = [],
  host,
  cluster,
  isOpen,
  isUrgent,
  children,
}: ActionProps) {
  const label = <UntrustedText text={text} className={isUrgent ? 'font-semibold' : 'text-sm font-medium'} />;
  if (commands.length === 0 && serverError === null && !children) return <p className="pt-0.5">{label}</p>;
  const lines = commands.map((each) => <CommandLine key={each.description} {...each} />);
  return (
    <details open={isOpen}>
      <summary className="cursor-pointer py-0.5 marker:text-faint">{label}</summary>
      <div className="flex flex-wrap gap-x-6 gap-y-1 *:max-w-full">
        <p className="w-full text-sm text-soft empty:hidden">
          <UntrustedText text={serverError} prefix="The server reported: " />
        </p>
        {host === undefined ? (
          lines
        ) : (
          <HostCommands cluster={cluster} member={host}>
            {lines}
          </HostCommands>
        )}
        {children}
      </div>
    </details>
  );
}

const isSameSecond = (aMs: number | null, bMs: number | null): boolean =>
  Math.abs((aMs ?? 0) - (bMs ?? 0)) < 1000;
