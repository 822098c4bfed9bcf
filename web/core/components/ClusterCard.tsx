import { Link } from 'react-router';
import { describeRunPosition, describeRunStep, runWarning } from '~domain/maintenance/maintenance-run.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { LEVEL_STYLES } from '../../lib/status/levels.ts';
import { STATE_LABELS, memberCounts } from '../../lib/status/member-counts.ts';
import { keepUnits } from '../../lib/text/keep-units.ts';
import { formatCount } from '../../lib/text/units.ts';
import { TextLink } from '../../ui/TextLink.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../url/paths.ts';
import { StatusShape, TONES } from './StatusShape.tsx';
import { RelativeTime } from './time/RelativeTime.tsx';

type ClusterCardProps = { summary: ClusterSummary; nowMs: number; heading: 'h2' | 'h3' };

export function ClusterCard({ summary, nowMs, heading: Heading }: ClusterCardProps) {
  const paths = usePaths();
  const look = LEVEL_STYLES[summary.level];
  const { maintenanceRun: run } = summary;
  const statesQuorum = summary.leadingReason?.code === 'quorum-lost';
  return (
    <article
      className={`${TONES[look.shape]} tint-tone relative flex min-w-0 flex-1 flex-col gap-2 rounded-md border border-line border-l-4 border-l-(--glow) px-4 py-3.5 hover:border-edge hover:border-l-(--glow) ${summary.level === 'unknown' ? 'hatched' : ''}`}
    >
      <header className="flex items-center gap-2.5">
        <StatusShape shape={look.shape} className="size-4" />
        <Heading className="one-line min-w-0 flex-1 text-lg font-semibold">
          <Link to={paths.cluster(summary.key)} className="after:absolute after:inset-0">
            <UntrustedText text={summary.name} />
          </Link>
        </Heading>
        <span className="text-sm font-medium text-tone">{look.label}</span>
      </header>
      <p className="line-clamp-4 text-lg leading-snug">
        <UntrustedText text={keepUnits(summary.sentence)} full />
      </p>
      {!statesQuorum && <p className="line-clamp-2 text-soft">{summary.quorumSentence}</p>}
      {run !== undefined && (
        <p className="flex items-center gap-1.5 font-medium">
          <StatusShape shape={runWarning(run) === null ? 'evacuated' : 'attention'} className="size-3" />
          <TextLink
            to={paths.maintenance(summary.key, run.id)}
            look="name"
            className="relative min-w-0 wrap-anywhere"
          >
            <UntrustedText text={`${describeRunPosition(run)} · ${describeRunStep(run)}`} />
          </TextLink>
        </p>
      )}
      <CardMembers summary={summary} />
      <footer className="flex flex-wrap items-center gap-x-4 gap-y-1 border-t border-line pt-2 text-sm text-soft">
        {memberCounts(summary).map(({ label, shape }) => (
          <span key={label} className="flex max-w-full min-w-0 items-center gap-1.5">
            <StatusShape shape={shape} className="size-3" />
            <UntrustedText text={label} className="one-line" />
          </span>
        ))}
        <span className="ml-auto text-faint">
          {summary.demo && 'simulated · '}
          {summary.product !== null &&
            `${summary.product === 'lxd' ? 'LXD' : 'Incus'} ${summary.serverVersion ?? ''} · `}
          {summary.observedAtMs === null ? (
            'no data yet'
          ) : (
            // Positioned above the card's overlay link, so that it receives pointer events.
            <span className="relative">
              <RelativeTime atMs={summary.observedAtMs} nowMs={Math.max(nowMs, summary.observedAtMs)} />
            </span>
          )}
        </span>
      </footer>
    </article>
  );
}

/** Names the members, worst first. Without current data, their last known states are not shown. */
function CardMembers({ summary: { members = [], memberCount, level } }: { summary: ClusterSummary }) {
  const unlisted = members.length === 0 ? 0 : memberCount - members.length;
  return (
    <p className="mt-auto flex flex-wrap gap-x-3 gap-y-1 pt-2 text-sm text-soft">
      {members.map(({ name, state: reported }) => {
        const state = level === 'unknown' ? 'unknown' : reported;
        return (
          <span key={name} className="flex max-w-full min-w-0 items-center gap-1.5">
            <StatusShape shape={state} className="size-3" />
            <UntrustedText text={name} className="one-line" />
            <span className="sr-only"> {STATE_LABELS[state]}, </span>
          </span>
        );
      })}
      {unlisted > 0 && <span>and {formatCount(unlisted)} more</span>}
    </p>
  );
}
